// What a club's page shows first when it is opened with `?match=N` or `?show=…`.
import { confirmation } from '../components/controls.js';
import { el, p } from '../components/elements.js';
import { card, empty } from '../components/pieces.js';
import { pairOf } from '../signed_in/matches.js';
import { Offers, openOffers, readOffers } from '../money/transfers.js';
import { awaitsResult, needsLineUp, needsReply, requestsOf, resultStep, takesLineUp } from './due.js';
import { LineUpCard } from './line_up.js';
import { groundLine, matchLine } from './match_heading.js';
import { RequestsCard } from './requests.js';
import { ResultCard } from './result_card.js';
import { SuspensionsCard } from './suspensions.js';
import { texts } from './texts/club.js';

/** @param {import('./own_matches.js').TeamMatch} item */
function matchCards(item) {
  const { list, match, names } = item;
  const requests = requestsOf(item);
  const step = resultStep(item);
  const isDue = (step && step !== 'waiting') || requests.some(needsReply) || needsLineUp(item);
  const decided = list.requests.filter(x => x.number === match.number && x.state !== 'OPEN').at(-1);
  return [
    !isDue && confirmation(texts.linked.done),
    el(RequestsCard, { requests }),
    step || match.score || awaitsResult(item)
      ? el(ResultCard, { item })
      : requests.length === 0 &&
        card(
          pairOf(names, match),
          matchLine(item),
          groundLine(item),
          decided && p({}, texts.requests.decided[decided.state])
        ),
    takesLineUp(item) && el(LineUpCard, { item })
  ];
}

/**
 * The cards that the address asks for; null if it asks for none.
 * @param {URLSearchParams} query
 * @param {import('./own_matches.js').Team} own
 * @param {import('./own_matches.js').TeamMatch} [match]
 */
export function linkedCards(query, own, match) {
  const { where, team } = own;
  const words = texts.linked;
  if (query.has('match')) return match ? matchCards(match) : empty(words.noMatch, words.noMatchHelp);
  if (query.get('show') === 'suspensions') return el(SuspensionsCard, { own });
  if (query.get('show') !== 'transfers' || !readOffers(where).data) return null;
  return openOffers(where, team).length > 0 ? el(Offers, { where, team }) : confirmation(words.noOffers);
}
