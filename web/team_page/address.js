// /team/LEAGUE/TEAM: a team's stable address, which leads to its current division and season.
import { div, el } from '../components/elements.js';
import { action, buttonRow } from '../components/controls.js';
import { read } from '../components/data.js';
import { empty, heading, instead, linkButton } from '../components/pieces.js';
import { loadingPage } from '../shared/lazy.js';
import { pyramidFor, pyramidOf, readLeague, teamId } from '../shared/league_data.js';
import { isFollowed } from '../shared/remembered.js';
import { leaguePath, replace, to, toLeague } from '../shared/route.js';
import { texts } from './texts/team.js';
import { keepFollowing, unfollowTeam } from './followed_teams.js';
import { hasTeam, readTeam } from '../shared/competitions.js';

/** @typedef {import('../shared/route.js').Competition} Competition */
/** @typedef {{pyramid: string, team?: string}} TeamId */

/**
 * The league and the id by which a team is followed.
 * @param {Competition} where
 * @param {string} team
 */
export function stableId(where, team) {
  const pyramid = pyramidFor(where);
  return { pyramid, team: teamId(pyramid, where.league, team) };
}

/**
 * @param {Competition} where
 * @param {string} key
 */
export const stableAddress = (where, key) => to('team', pyramidOf(where.league), key);

/**
 * The first of the competitions that has the team; null if none has, and undefined while loading.
 * @param {Competition[]} candidates
 * @param {string} team
 */
function firstWithTeam(candidates, team) {
  for (const where of candidates) {
    const { data, problem } = read(`${leaguePath(where)}fixtures`);
    if (!data && problem?.status !== 404) return undefined;
    if (hasTeam(data?.teams, team) && !data.rules?.moved?.includes(team)) return where;
  }
  return null;
}

/**
 * Where to look for a team: where it says it plays, and then in its league's latest seasons. A
 * cup's guest has no division, and a promoted team has no season in its new one yet.
 * @param {Api.LeagueEntry[]} entries Of /v1/leagues.
 * @param {string} tenant
 * @param {Api.TeamDetails} details
 * @returns {Competition[]}
 */
function candidatesFor(entries, tenant, details) {
  /** @param {Api.LeagueEntry} x */
  const newestOf = x => x.seasons.at(-1) ?? '';
  const latest = entries
    .filter(x => pyramidOf(x.league) === tenant && x.seasons.length > 0)
    .sort((x, y) => newestOf(y).localeCompare(newestOf(x)) || Number(x.cup) - Number(y.cup))
    .map(x => ({ league: x.league, season: newestOf(x) }));
  return details?.season ? [{ league: details.league, season: details.season }, ...latest] : latest;
}

/** @param {TeamId} properties `team` is the id in the address. */
export function TeamNotFound({ pyramid, team }) {
  const steps = buttonRow(
    linkButton(texts.toLeague, to('league', pyramid)),
    isFollowed({ pyramid, team }) && action(texts.unfollow, () => unfollowTeam({ pyramid, team }))
  );
  return div({}, heading(texts.title), empty(texts.notFound, texts.notFoundHelp, steps));
}

/**
 * Where a team plays now. `found` is as for `firstWithTeam`, and `moved` is its id in another league.
 * @param {Required<TeamId>} id
 */
export function locateTeam(id) {
  // The id of a team from a league that has joined this one is "LEAGUE/TEAM".
  const [key, tenant = id.pyramid] = id.team.split('/').reverse();
  const team = readTeam(tenant, key);
  const leagues = readLeague(tenant);
  const isUnknown = [404, 422].includes(team.problem?.status);
  const missing = (!isUnknown && instead(team, texts.theTeam)) || instead(leagues, texts.theTeam);
  const moved = team.data?.moved_to_team
    ? { pyramid: pyramidOf(team.data.moved_to_league), team: team.data.moved_to_team }
    : undefined;
  const found =
    missing || moved ? undefined : firstWithTeam(candidatesFor(leagues.data?.leagues ?? [], tenant, team.data), key);
  return { key, team, missing, moved, found };
}

/** @param {{where: import('../shared/route.js').Where}} properties */
export function TeamAddressPage({ where }) {
  const id = { pyramid: where.pyramid, team: where.rest.join('/') };
  const notFound = el(TeamNotFound, id);
  if (!id.team.split('/').at(-1)) return notFound;
  const { key, missing, moved, found } = locateTeam(id);
  if (missing) return div({}, heading(texts.title), missing);
  if (moved) {
    queueMicrotask(() => {
      replace(to('team', moved.pyramid, moved.team));
      keepFollowing(id, moved);
    });
    return loadingPage();
  }
  if (found)
    queueMicrotask(() => {
      replace(toLeague(found, 'team', key));
      keepFollowing(id, stableId(found, key));
    });
  return found === null ? notFound : loadingPage();
}
