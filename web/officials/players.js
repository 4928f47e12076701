// The players who can be chosen as scorers or given a card.
import { isRemovedName } from '../shared/removed_player.js';
import { squadOf } from '../signed_in/catalogue.js';

/**
 * @typedef {object} Players
 * @property {(Api.LinedPlayer | Api.Player)[]} listed The line-up, or the squad if there is no line-up.
 * @property {(Api.LinedPlayer | Api.Player)[]} others The rest of the squad.
 */

const folded = name => name.trim().replace(/\s+/gu, ' ').toLowerCase();

/** A name that was typed without a key also matches the squad's player of that name. */
export const isSamePlayer = (x, y) =>
  x.player && y.player ? x.player === y.player : folded(x.name) === folded(y.name);

/**
 * @param {Api.LinedPlayer[]} lineUp
 * @param {(Api.LinedPlayer | Api.Player)[]} squad
 * @returns {Players}
 */
export function playersFrom(lineUp, squad) {
  const listed = lineUp.filter(x => !isRemovedName(x.name));
  const others = squad.filter(x => !isRemovedName(x.name) && !listed.some(y => isSamePlayer(x, y)));
  return listed.length > 0 ? { listed, others } : { listed: others, others: [] };
}

/**
 * A team's players as the referee or the league sees them.
 * @param {{where: any, match: Api.Fixture, lineUps?: Api.LineUp[], squads?: Api.AccountMatches_Squad[]}} item
 * @param {string} team
 */
export function refereedPlayers({ where, match, lineUps = [], squads = [] }, team) {
  const lineUp = lineUps.find(x => x.number === match.number && x.team === team)?.players ?? [];
  // Only the referee's own copy of a squad has the players who are hidden from others.
  const squad = squads.find(x => x.team === team)?.players;
  return playersFrom(lineUp, squad ? [...squad].sort((x, y) => x.shirt_number - y.shirt_number) : squadOf(where, team));
}

/**
 * "12′ Ada".
 * @param {string} words
 * @param {{minute?: number}} incident
 */
export const withMinute = (words, { minute }) => (minute ? `${minute}′ ${words}` : words);

/**
 * The player of a typed name. If they are in the squad, they have their key and its spelling.
 * @param {Players} players
 * @param {string} name
 * @returns {{player: string, name: string}}
 */
export const playerNamed = ({ listed, others }, name) =>
  [...listed, ...others].find(x => isSamePlayer(x, { name })) ?? { player: '', name: name.trim() };

/** The longest name that the server takes. */
export const longestName = 100;
