// The competitions in which a team plays in a season, and its matches in all of them.
import { read } from '../components/data.js';
import { competitionEntries, hidesResults, isCup, pyramidOf, readCup } from './league_data.js';
import { isSuperseded } from './match_rules.js';
import { leaguePath } from './route.js';

/** @typedef {{league: string, season: string}} Where */

/**
 * A team's details, as `read` gives them.
 * @param {string} league The key of any of its league's competitions.
 * @param {string} team
 */
export const readTeam = (league, team) =>
  read(`/v1/leagues/${encodeURIComponent(league)}/teams/${encodeURIComponent(team)}`);

/**
 * @param {(Api.Standing | Api.TeamRef)[]} teams
 * @param {string} team
 */
export const hasTeam = (teams, team) => Boolean(teams?.some(x => x.team === team));

/**
 * The season's competitions in which a team's key means the same team.
 * @param {Where} where
 */
const siblingsOf = where =>
  competitionEntries(where)
    .filter(x => pyramidOf(x.league) === pyramidOf(where.league))
    .filter(x => x.seasons.includes(where.season))
    .map(x => ({ league: x.league, season: where.season, cup: x.cup }));

/**
 * The division of a team that is shown from `where`. Undefined for a guest, and while loading.
 * @param {Where} where
 * @param {string} team
 * @param {string} [current] The key of its present division, which is asked first.
 * @returns {Where | undefined}
 */
export function divisionOf(where, team, current) {
  if (!isCup(where)) return where;
  const divisions = siblingsOf(where).filter(x => !x.cup);
  const sourceOf = x => (hidesResults(x) ? read(`${leaguePath(x)}fixtures`) : read(`${leaguePath(x)}table`));
  const playsIn = x => {
    const { rows, teams } = /** @type {Partial<Api.LeagueTable & Api.FixtureList>} */ (sourceOf(x).data ?? {});
    return hasTeam(rows ?? teams ?? [], team);
  };
  const likely = divisions.find(x => x.league === current);
  if (likely && !sourceOf(likely).data && !sourceOf(likely).problem) return undefined;
  return likely && playsIn(likely) ? likely : divisions.filter(playsIn)[0];
}

/**
 * The cups that a team has entered, as cup.get gives them.
 * @param {Where} where
 * @param {string} team
 */
export function cupsOf(where, team) {
  const others = siblingsOf(where).filter(x => x.cup && x.league !== where.league);
  return [...(isCup(where) ? [where] : []), ...others].map(x => readCup(x).data).filter(x => hasTeam(x?.teams, team));
}

/**
 * A team's matches by date, with those that have none at the end.
 * @param {string} team
 * @param {Where | undefined} division
 * @param {Api.Cup[]} cups
 * @returns {{match: Api.Fixture, where: Where, list: Api.FixtureList, cup: Api.Cup | undefined}[]} `list` is the
 *   match's fixture list.
 */
export function matchesOf(team, division, cups) {
  /** @param {{match: Api.Fixture}} given */
  const startOf = ({ match }) => (match.date || '9') + match.time;
  return [...(division ? [division] : []), ...cups]
    .flatMap(where => {
      const list = read(`${leaguePath(where)}fixtures`).data;
      return (list?.fixtures ?? [])
        .filter(x => (x.home === team || x.away === team) && !isSuperseded(x))
        .map(match => ({ match, where, list, cup: where === division ? undefined : /** @type {Api.Cup} */ (where) }));
    })
    .sort((x, y) => startOf(x).localeCompare(startOf(y)) || x.match.number - y.match.number);
}
