// A whole league, as the admin pages read it: its competitions, clubs, grounds and calendar.
import { read } from '../components/data.js';
import { leagueEntry, pyramidFor, pyramidPath, readLeague, teamId } from '../shared/league_data.js';

export { pyramidFor, pyramidPath, teamId };

/** @typedef {{league: string, season: string}} Where A division and a season. */

/**
 * One division or cup in one season.
 * @typedef {object} DivisionView
 * @property {Where} where For calls about the division.
 * @property {string} name
 * @property {boolean} isCup
 * @property {Api.LeagueSeason_Entry} entry
 * @property {Api.TeamRef[]} teams Without those that have moved to another division.
 * @property {Api.Fixture[]} fixtures
 * @property {Map<string, string>} names Its teams' names, by key.
 */

/**
 * "/v1/pyramids/P/seasons/S", without a slash at the end.
 * @param {Where} where
 */
export const seasonPath = where =>
  /** @type {const} */ (`${pyramidPath(where)}seasons/${encodeURIComponent(where.season)}`);

/** The paths of seasons that the server gives only in part, because their league is large. */
const partialSeasons = new Set();

/** @param {Where} where */
export const isPartial = where => partialSeasons.has(seasonPath(where));

/**
 * The LeagueSeason of the league that a division belongs to, as `read` gives it. In a large league
 * it has only that division and those that share its teams or grounds.
 * @param {Where} where
 * @param {boolean} [listsAll] Its `league` must list every division, as it is about to be changed.
 * @returns {{data: Api.LeagueSeason, problem: any}}
 */
export function readLeagueSeason(where, listsAll = false) {
  const leagues = readLeague(where.league);
  // Only the list says whether the division has joined another league.
  if (!leagues.data && !leagues.problem) return /** @type {any} */ (leagues);
  const path = seasonPath(where);
  if (!partialSeasons.has(path)) {
    const whole = read(path);
    if (!whole.data?.omitted_competitions) return whole;
    partialSeasons.add(path);
  }
  const part = read(`${path}?league=${encodeURIComponent(where.league)}${listsAll ? '&all_divisions=true' : ''}`);
  if (part.data) Object.assign(part.data, { focus: where.league });
  return part;
}

/**
 * The divisions of a LeagueSeason in the league's order, and then its cups.
 * @param {Api.LeagueSeason} season
 * @returns {DivisionView[]}
 */
export const competitionsOf = season =>
  season.divisions.map(entry => {
    const { league, name } = entry.division;
    const teams = entry.list?.teams ?? [];
    // A cup's list keeps the teams that were taken out of it.
    const entrants = entry.list?.cup?.format?.rounds.flatMap(x => x.entrants);
    return {
      where: { league: entry.list?.league || league, season: season.season },
      name: name || leagueEntry(league)?.name || league,
      isCup: Boolean(entry.division.cup),
      entry,
      teams: teams.filter(x => entrants?.includes(x.team) ?? !entry.list.rules?.moved?.includes(x.team)),
      fixtures: entry.list?.fixtures ?? [],
      names: new Map(teams.map(x => [x.team, x.name]))
    };
  });

/** @param {Api.LeagueSeason} season */
export const divisionsOf = season => competitionsOf(season).filter(x => !x.isCup);

/** @param {Api.LeagueSeason} season */
export const cupsOf = season => competitionsOf(season).filter(x => x.isCup);

/**
 * The competitions with each team only once: the divisions, and then the cups with their guests.
 * @param {Api.LeagueSeason} season
 * @returns {DivisionView[]}
 */
export function competitionsByTeam(season) {
  const seen = new Set();
  return competitionsOf(season).map(competition => {
    /** @param {Api.TeamRef} x */
    const idOf = x => teamId(season.league.pyramid, competition.where.league, x.team);
    const teams = competition.teams.filter(x => !competition.isCup || !seen.has(idOf(x)));
    for (const x of teams) seen.add(idOf(x));
    return { ...competition, teams };
  });
}
