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
 * @property {import('./outbox.js').Command | null} [undo]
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

/** @param {Promise<import('./outbox.js').Outcome>} sent */
async function undoLast(sent) {
  announce({ text: texts.lastChange.undoing });
  const { ok, body, confirm } = await sent;
  announce(
    ok
      ? { text: texts.lastChange.undone, warnings: body.warnings }
      : { text: body.detail ?? texts.form.failed, isRefusal: true, confirm: confirm && (() => undoLast(confirm())) }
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
    undo && button({ type: 'button', class: 'button', onClick: () => undoLast(send(undo)) }, texts.lastChange.undo),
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
