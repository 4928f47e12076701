// Corrects a past table's promotion and relegation marks by where the teams played next.
import { read } from '../components/data.js';
import { divisionEntries, leagueEntry } from '../shared/league_data.js';
import { leaguePath } from '../shared/route.js';

/** The keys of a division's teams in a season; empty while they are loading. */
const teamsIn = (league, season) => (read(`${leaguePath({ league, season })}table`).data?.rows ?? []).map(x => x.team);

/**
 * A promotion can pass to another team, and the secretary can place any team elsewhere.
 * @param {{league: string, season: string}} where
 * @param {Map<string, string | undefined>} zones What each team's position leads to, by its key.
 * @returns {{zones: Map<string, string | undefined>, stayed: string[]}} `stayed` has the teams that
 *   their position would have moved.
 */
export function actualMoves(where, zones) {
  const entry = leagueEntry(where.league);
  const at = entry?.seasons.indexOf(where.season) ?? -1;
  const next = at >= 0 && entry?.seasons[at + 1];
  const due = [...zones.keys()].filter(x => ['promoted', 'relegated'].includes(zones.get(x) ?? ''));
  const stayed = next && due.length ? due.filter(x => teamsIn(where.league, next).includes(x)) : [];
  if (!entry || !next || !stayed.length) return { zones, stayed };
  const above = divisionEntries(where)
    .filter(x => x.tier === entry.tier - 1 && x.seasons.includes(next))
    .flatMap(x => teamsIn(x.league, next));
  const zoneOf = (team, zone) => (stayed.includes(team) ? undefined : above.includes(team) ? 'promoted' : zone);
  return { zones: new Map([...zones].map(([team, zone]) => [team, zoneOf(team, zone)])), stayed };
}
