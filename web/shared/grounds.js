// Where a match is played.
import { read } from '../components/data.js';
import { leagueEntry, pyramidFor, pyramidPath, teamId } from './league_data.js';

/**
 * The ground of a match, among a league's grounds; undefined when it is at none of them.
 * @param {Api.Ground[]} grounds
 * @param {Api.Fixture} match
 * @param {Api.Ground | undefined} homeGround The home team's.
 */
export const groundOf = (grounds, match, homeGround) =>
  grounds.find(x => match.ground_id && x.ground_id === match.ground_id) ??
  (match.ground ? grounds.find(x => x.name === match.ground) : homeGround);

/**
 * "Northgate Park, Pitch 2"; empty when nothing is known.
 * @param {Api.Fixture} match
 * @param {Partial<Api.Ground> | undefined} ground
 */
export const venueText = (match, ground) => [ground?.name ?? match.ground, match.pitch].filter(Boolean).join(', ');

/** For the public pages: gives a function from a division's match to its ground. */
export function readGrounds(where) {
  const known = leagueEntry(where.league) && read(`${pyramidPath(where)}grounds`).data;
  const grounds = known?.grounds ?? [];
  const pyramid = pyramidFor(where);
  const homeOf = team => grounds.find(x => x.teams.includes(teamId(pyramid, where.league, team)));
  return match => groundOf(grounds, match, homeOf(match.home));
}
