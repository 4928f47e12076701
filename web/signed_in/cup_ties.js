// What a result form asks about a cup tie. The server decides the tie, and refuses what cannot be right.
import { isVoid } from '../shared/match_rules.js';
import { allowsShootout } from '../shared/result_rules.js';

/** @typedef {import('../shared/match_rules.js').Score} Score */

/**
 * Whether a match belongs to a knock-out round of a cup.
 * @param {Api.Fixture} match
 */
export const isCupTie = match => match.tie > 0;

/**
 * @param {Api.FixtureList} list
 * @param {Api.Fixture} match
 */
const rulesOfTie = (list, match) => list.cup.format.rounds[match.stage - 1].rules;

/**
 * @param {Api.FixtureList} list
 * @param {Api.Fixture} match
 */
const otherLeg = (list, match) =>
  list.fixtures.find(x => x.stage === match.stage && x.tie === match.tie && x.leg !== match.leg && !isVoid(x));

/**
 * Whether a cup tie is level after its last match, if this match ends with these goals.
 * @param {Api.FixtureList} list The cup's FixtureList.
 * @param {Api.Fixture} match
 * @param {Score} goals
 */
function endsLevel(list, match, { home, away }) {
  const rules = rulesOfTie(list, match);
  if (rules.format === 'REPLAY') return home === away && match.leg > (rules.replays || 1);
  const other = rules.format === 'TWO_LEGS' && otherLeg(list, match);
  if (!other) return home === away;
  if (match.leg === 1 || !other.score) return false;
  const isLevel = home + other.score.away === away + other.score.home;
  return isLevel && (!rules.away_goals || away === other.score.away);
}

/**
 * Whether a match cannot end with these goals unless it has a shoot-out.
 * @param {Api.FixtureList} list The FixtureList of the match's competition.
 * @param {Api.Fixture} match
 * @param {Score} goals
 */
export const needsShootout = (list, match, goals) =>
  isCupTie(match) ? endsLevel(list, match, goals) : Boolean(match.decider) && goals.home === goals.away;

/**
 * Whether a result form offers a shoot-out. The parameters are those of `needsShootout`.
 * @param {Api.FixtureList} list
 * @param {Api.Fixture} match
 */
export const offersShootout = (list, match, goals) =>
  isCupTie(match) ? endsLevel(list, match, goals) : goals.home === goals.away && allowsShootout(match, list.rules);

/**
 * Whether a match can go to extra time. A first leg cannot.
 * @param {Api.FixtureList} list
 * @param {Api.Fixture} match
 */
export function allowsExtraTime(list, match) {
  if (!isCupTie(match)) return false;
  const rules = rulesOfTie(list, match);
  const isFirstLeg = rules.format === 'TWO_LEGS' && match.leg === 1 && otherLeg(list, match);
  return Boolean(rules.extra_time) && !isFirstLeg;
}

/**
 * Whether a match can be made void. A tie needs a match that decides it.
 * @param {Api.FixtureList} list
 * @param {Api.Fixture} match
 */
export const allowsVoid = (list, match) =>
  !isCupTie(match) || (rulesOfTie(list, match).format === 'TWO_LEGS' && Boolean(otherLeg(list, match)));

/**
 * The team that has beaten `team` in the tie that they reached by winning this match's.
 * @param {Api.Cup} cup
 * @param {Api.Fixture} match
 * @param {string} team
 * @returns {Api.CupSide | undefined}
 */
export function nextConqueror(cup, match, team) {
  /** @param {Api.CupSide} x */
  const isTeam = x => x.team === team && x.source === 'WINNER_OF_TIE' && x.from_stage === match.stage;
  const tie = cup.stages.flatMap(x => x.ties).find(x => isTeam(x.home) || isTeam(x.away));
  return tie?.winner && tie.winner !== team ? [tie.home, tie.away].find(x => x.team === tie.winner) : undefined;
}
