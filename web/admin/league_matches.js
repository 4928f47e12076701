// The matches of all of a league's competitions, and how the admin pages describe them.
import { groundOf, venueText } from '../grounds.js';
import { countsInTable, isByGoals, isSuperseded, isVoid } from '../match_rules.js';
import { expected, pairOf, roundInCup, stateText } from '../office/matches.js';
import { texts as office } from '../office/texts.js';
import { dayOfSeason, scoreText } from '../words.js';
import { texts } from './texts/matches.js';

/**
 * A match of one of a league's divisions or cups.
 * @typedef {object} LeagueMatch
 * @property {string} key Unique in the league.
 * @property {import('./league_season.js').DivisionView} division
 * @property {any} match As it is once everything that was entered on this device has arrived.
 * @property {any} stored As the server has it.
 */

export const matchKey = (league, number) => `${league}/${number}`;

/**
 * @param {import('./league_season.js').DivisionView[]} divisions
 * @returns {LeagueMatch[]}
 */
export const matchesOf = divisions =>
  divisions.flatMap(division =>
    division.fixtures
      .filter(x => !isSuperseded(x))
      .map(stored => ({
        key: matchKey(division.where.league, stored.number),
        division,
        match: expected(division.where, stored),
        stored
      }))
  );

/** @param {{division: any, match: any}} x */
export const titleOf = ({ division, match }) => pairOf(division.names, match);

/** A team's home ground in a LeagueSeason, if it has one. */
export const homeGroundOf = (season, division, team) =>
  season.grounds.find(x => x.ground_id === division.entry.home_grounds?.[team]);

export const groundOfMatch = (season, { division, match }) =>
  groundOf(season.grounds, match, homeGroundOf(season, division, match.home));

/** @param {{division: any, match: any}} x */
export const venueOf = (season, x) => venueText(x.match, groundOfMatch(season, x));

/** @param {{division: any, match: any}} x */
export const refereeOf = ({ division, match }) =>
  division.entry.referees.find(x => x.number === match.number && x.account);

/** The keys of the matches that are part of a clash. */
export const clashingKeys = season =>
  new Set(season.clashes.flatMap(x => x.matches.map(y => matchKey(y.league, y.number))));

/**
 * Why a match does not count in the table, such as "Decider"; empty when it does. For a cup
 * match, its round.
 * @param {{division: any, match: any}} x
 */
export function kindOf({ division, match }) {
  if (division.isCup) return roundInCup(division.where, match);
  if (isVoid(match) || countsInTable(match, division.entry.list.rules)) return '';
  return match.decider ? texts.decider : match.play_off ? texts.playOff : texts.notCounted;
}

/**
 * A match's result, or why it has none; empty for one that is simply to be played.
 * @param {{division: any, match: any}} x
 */
export function outcomeOf({ division: { names }, match }) {
  if (!match.score) return match.state === 'SCHEDULED' ? '' : stateText(match);
  if (isByGoals(match.score)) return scoreText(match.score);
  return office.match.awarded(match.score.award, names.get(match.home), names.get(match.away));
}

/** "Sun 17 Jan, 10:30". */
export const whenOf = match =>
  match.date ? [dayOfSeason(match.date), match.time].filter(Boolean).join(', ') : texts.noDate;

/** The parts that are not empty, on one line. */
export const line = (...parts) => parts.filter(Boolean).join(' · ');

/**
 * Items by a key, in the order in which the keys first occur.
 * @template T
 * @param {T[]} items
 * @param {(item: T) => any} keyOf
 * @returns {[any, T[]][]}
 */
export function grouped(items, keyOf) {
  const groups = new Map();
  for (const x of items) {
    if (!groups.has(keyOf(x))) groups.set(keyOf(x), []);
    groups.get(keyOf(x)).push(x);
  }
  return [...groups];
}
