// The banner about entries that are waiting on this device, or were refused.
import { linkButton } from '../components/pieces.js';
import { details, div, el, li, p, span, strong, summary, ul } from '../components/elements.js';
import { holder } from '../components/account.js';
import { action } from '../components/controls.js';
import { isOffline } from '../components/data.js';
import { Consequences } from './consequences.js';
import { announceOutcome } from './last_change.js';
import { confirmEntry, discard, drop, held, isKept, lost, open, retry } from './outbox.js';
import { texts } from './texts/office.js';

/**
 * Asks about an entry that would cancel later cup matches.
 * @param {import('./outbox.js').Entry} entry
 */
export const entryConsequences = (entry, isRevealed = true) =>
  el(Consequences, {
    sentence: entry.sentence,
    confirm: async () => announceOutcome(await confirmEntry(entry), entry.done),
    cancel: () => drop(entry),
    isRevealed
  });

/** @typedef {import('./outbox.js').Entry} Entry */

const smallButton = (words, onClick) => action(words, onClick, 'small');

/** @param {Entry[]} entries */
const discardButton = entries =>
  smallButton(
    texts.outbox.discard(entries.length),
    () => confirm(texts.outbox.askDiscard(entries.length)) && discard(entries)
  );

/** @param {Entry[]} entries */
const countAnd = (entries, sentence) =>
  summary({}, strong({}, texts.outbox.waits(entries.length)), ' ', span({}, sentence));

/** @param {Entry[]} entries */
const waitingPart = entries => [
  details(
    {},
    countAnd(entries, isKept() ? texts.outbox.goes : texts.outbox.keepOpen),
    ul({}, ...entries.map(x => li({ key: x.key }, x.label))),
    discardButton(entries)
  ),
  // The offline banner has such a button too.
  !isOffline() && smallButton(texts.outbox.now, retry)
];

/**
 * Only the account that made these entries sees what they are.
 * @param {Entry[]} entries
 */
const heldPart = entries => [
  details({}, countAnd(entries, holder() ? texts.outbox.otherAccount : texts.outbox.signIn), discardButton(entries)),
  !holder() && linkButton(texts.signIn, '#/account', 'small')
];

/** @param {Entry[]} entries */
function refusedPart(entries) {
  const { unconfirmed, refused } = texts.outbox;
  const title = entries.every(x => x.needsConfirmation) ? unconfirmed : refused;
  const item = x =>
    li(
      { key: x.key },
      strong({}, x.label),
      x.needsConfirmation ? entryConsequences(x, false) : [p({}, x.sentence), smallButton(texts.dismiss, () => drop(x))]
    );
  return details({}, summary({}, strong({}, title(entries.length))), ul({}, ...entries.map(item)));
}

/** Shows nothing during the moment that an entry normally takes. */
export function Waiting() {
  const waiting = lost() ? open().filter(x => x.state === 'waiting') : [];
  const refused = open().filter(x => x.state === 'refused');
  const parts = [
    waiting.length > 0 && waitingPart(waiting),
    held().length > 0 && heldPart(held()),
    refused.length > 0 && refusedPart(refused)
  ];
  return parts.some(Boolean) ? div({ class: 'banner waiting', role: 'status' }, ...parts) : null;
}
