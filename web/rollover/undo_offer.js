// Offers to undo the start of the next season, wherever a closed season would refuse a correction.
import { hint } from '../components/controls.js';
import { a } from '../components/elements.js';
import { linkButton, notice } from '../components/pieces.js';
import { divisionEntries } from '../shared/league_data.js';
import { toLeague } from '../shared/route.js';
import { divisionsOf, readLeagueSeason } from '../signed_in/league_season.js';
import { administers } from '../signed_in/committee.js';
import { texts } from './texts/rollover.js';

/**
 * Whether a season was started by hand and none of its divisions has a result. False while loading.
 * @param {import('../signed_in/league_season.js').Where} where
 */
export function mayUndoStart(where) {
  const season = readLeagueSeason(where).data;
  if (!season || season.league.automatic_rollover) return false;
  return divisionsOf(season).every(x => x.fixtures.every(y => !y.score));
}

/** The league's latest season before this one; undefined if it has none. */
export const seasonBefore = where =>
  divisionEntries(where)
    .flatMap(x => x.seasons.filter(y => y < where.season))
    .sort()
    .at(-1);

/**
 * The address of the undo page.
 * @param {import('../signed_in/league_season.js').Where} where The season that would be current again.
 * @param {number} [match] The match whose page opens afterwards.
 */
export const undoAddress = (where, match) => toLeague(where, 'rollover', 'undo') + (match ? `?match=${match}` : '');

/**
 * The button, as long as the next season has no results.
 * @param {import('../signed_in/league_season.js').Where} where
 * @param {string} next
 * @param {number} [match]
 */
export const undoButton = (where, next, match) =>
  mayUndoStart({ ...where, season: next }) && linkButton(texts.undo.submit(next), undoAddress(where, match));

/**
 * Says that a competition's season is closed, if it is.
 * @param {import('../signed_in/league_season.js').DivisionView} competition
 * @param {number} [match]
 */
export function closedNotice({ where, entry }, match) {
  const next = entry.list?.next_season;
  if (!next) return null;
  const button = administers(where) && undoButton(where, next, match);
  const { closed, closedHelp, closedForGood } = texts.undo;
  return notice('warn', closed(where.season), button ? closedHelp(next) : closedForGood(next), button);
}

/** For the form that removes one division's season: the better way, if there is one. */
export function undoInstead(where) {
  const season = seasonBefore(where);
  if (!season || !mayUndoStart(where)) return null;
  const href = undoAddress({ league: where.league, season });
  return hint(texts.undo.insteadOfRemoving, ' ', a({ href }, texts.undo.submit(where.season)));
}
