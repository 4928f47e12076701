// What was just saved, with the server's warnings and a way to undo it. It stays in view because
// the match that it is about may have left the page.
import { button, div, el, p } from '../components/elements.js';
import { redraw } from '../components/data.js';
import { icon } from '../components/pieces.js';
import { Warnings } from './warnings.js';
import { Consequences } from './consequences.js';
import { send } from './outbox.js';
import { texts } from './texts/office.js';

/**
 * @typedef {object} Change
 * @property {string} text
 * @property {Api.Clash[]} [warnings]
 * @property {(() => Promise<import('./outbox.js').Outcome | null>) | null} [undo] As for `runUndo`.
 * @property {boolean} [isRefusal]
 * @property {() => void} [confirm] Accepts the consequences that `text` lists.
 */

/** @type {Change | null} */
let last = null;

/** @param {Change | null} change */
export function announce(change) {
  last = change;
  redraw();
}

/**
 * Sends a command, and announces it if its answer has warnings.
 * @param {import('./outbox.js').Command} command
 * @param {string} [text]
 */
export async function sendAndWarn(command, text = command.label) {
  const outcome = await send(command);
  if (outcome.ok && outcome.body.warnings?.length) announce({ text, warnings: outcome.body.warnings });
  return outcome;
}

/**
 * Announces `text`, if there is one, after a success.
 * @param {import('./outbox.js').Outcome | undefined} outcome
 * @param {string | undefined} text
 */
export function announceOutcome(outcome, text) {
  if (outcome?.ok && text) announce({ text, warnings: outcome.body.warnings });
}

/**
 * Undoes a change, and announces how that went.
 * @param {() => Promise<import('./outbox.js').Outcome | null>} undo Gives null if the user declines.
 */
export async function runUndo(undo) {
  announce({ text: texts.lastChange.undoing });
  const outcome = await undo();
  if (!outcome) {
    announce(null);
    return;
  }
  const { ok, body, confirm } = outcome;
  announce(
    ok
      ? { text: texts.lastChange.undone, warnings: body.warnings }
      : { text: body.detail ?? texts.form.failed, isRefusal: true, confirm: confirm && (() => runUndo(confirm)) }
  );
}

/** Belongs at the end of a page, where it sticks to the bottom of the screen. */
export function LastChange() {
  if (!last) return null;
  const { text, warnings, undo, isRefusal, confirm } = last;
  if (confirm)
    return div({ class: 'last-change' }, el(Consequences, { sentence: text, confirm, cancel: () => announce(null) }));
  return div(
    { class: 'confirmation last-change', role: isRefusal ? 'alert' : 'status' },
    p({ class: isRefusal ? 'bad-words' : '' }, text),
    undo && button({ type: 'button', class: 'button', onClick: () => runUndo(undo) }, texts.lastChange.undo),
    button(
      {
        type: 'button',
        class: 'icon-button',
        'aria-label': texts.dismiss,
        onClick: () => announce(null)
      },
      icon('M6 6l12 12', 'M18 6L6 18')
    ),
    el(Warnings, { clashes: warnings })
  );
}

for (const event of ['touchline-moved', 'popstate']) addEventListener(event, () => (last = null));
