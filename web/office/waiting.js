// What waits on this device, said on every page until it has gone.
import {
  a,
  button,
  details,
  div,
  el,
  li,
  p,
  span,
  strong,
  summary,
  ul
} from '../components/elements.js';
import { holder } from '../components/account.js';
import { Consequences } from './consequences.js';
import { confirmEntry, drop, lost, needsSignIn, open, retry } from './outbox.js';
import { texts } from './texts.js';

/**
 * Asks about an entry that would cancel later cup matches.
 * @param {import('./outbox.js').Entry} entry
 */
export const entryConsequences = (entry, isRevealed = true) =>
  el(Consequences, {
    sentence: entry.sentence,
    confirm: () => confirmEntry(entry),
    cancel: () => drop(entry),
    isRevealed
  });

/** Nothing while everything goes its way: a moment's wait is no news. */
export function Waiting() {
  const all = open();
  const waiting = all.filter(x => x.state === 'waiting');
  const refused = all.filter(x => x.state === 'refused');
  const isHeld = needsSignIn();
  if ((!waiting.length || !(lost() || isHeld)) && !refused.length) return null;
  return div(
    { class: 'banner waiting', role: 'status' },
    waiting.length > 0 &&
      (lost() || isHeld) &&
      details(
        {},
        summary(
          {},
          strong({}, texts.outbox.waits(waiting.length)),
          ' ',
          span({}, isHeld && !holder() ? texts.outbox.signIn : texts.outbox.goes)
        ),
        ul({}, ...waiting.map(x => li({ key: x.key }, x.label)))
      ),
    isHeld
      ? a({ class: 'button small', href: '#/account' }, texts.signIn)
      : waiting.length > 0 &&
          lost() &&
          button({ type: 'button', class: 'button small', onClick: retry }, texts.outbox.now),
    refused.length > 0 &&
      details(
        {},
        summary(
          {},
          strong(
            {},
            refused.every(x => x.needsConfirmation)
              ? texts.outbox.unconfirmed(refused.length)
              : texts.outbox.refused(refused.length)
          )
        ),
        ul(
          {},
          ...refused.map(x =>
            li(
              { key: x.key },
              strong({}, x.label),
              x.needsConfirmation
                ? entryConsequences(x, false)
                : [
                    p({}, x.sentence),
                    button(
                      { type: 'button', class: 'button small', onClick: () => drop(x) },
                      texts.dismiss
                    )
                  ]
            )
          )
        )
      )
  );
}
