// A team's suspended players.
import { row, rowList } from '../components/controls.js';
import { p } from '../components/elements.js';
import { phraseText } from '../components/phrases.js';
import { card } from '../components/pieces.js';
import { pairOf } from '../signed_in/matches.js';
import { suspensionsIn } from './due.js';
import { kickOffText } from './match_heading.js';
import { texts } from './texts/club.js';

const suspensionRow = x =>
  row({ title: x.name, detail: texts.suspensions.left(x.left, phraseText(x.phrase, x.reason)) });

/**
 * The players who miss a team's next match.
 * @param {{item: import('./own_matches.js').TeamMatch}} properties
 */
export const MissingPlayersCard = ({ item }) =>
  card(
    texts.suspensions.of(item.names.get(item.team)),
    p({ class: 'quiet' }, texts.suspensions.miss(pairOf(item.names, item.match), kickOffText(item.match))),
    rowList(suspensionsIn(item), suspensionRow)
  );

/**
 * The suspensions in all of a team's competitions, each once.
 * @param {import('./own_matches.js').Team} own
 */
export function suspensionsOf(own) {
  const desks = [own.desk, ...own.matches.map(x => x.desk)];
  /**
   * @param {Api.Desk} desk
   * @param {Api.Suspension} x
   */
  const idOf = (desk, x) => [x.league || desk.league, x.number, x.date, x.player, x.name].join('\n');
  return [...new Map(desks.flatMap(desk => desk.suspensions.map(x => [idOf(desk, x), x]))).values()];
}

/** @param {{own: import('./own_matches.js').Team}} properties */
export function SuspensionsCard({ own }) {
  const all = suspensionsOf(own);
  return card(texts.suspensions.title, all.length > 0 ? rowList(all, suspensionRow) : p({}, texts.suspensions.none));
}
