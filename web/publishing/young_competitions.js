// Finds a league's competitions for young children, by their names, age limits and teams.
import { competitionEntries } from '../shared/league_data.js';
import { deskOf } from '../signed_in/desk.js';
import { competitionsOf } from '../signed_in/league_season.js';
import { isForYoungChildren, isYoungAge } from './choice.js';

/**
 * A league's competitions, without the keys that its divisions had before they joined it.
 * @param {{league: string}} where
 */
export function presentCompetitions(where) {
  const all = competitionEntries(where);
  const former = new Set(all.flatMap(x => x.former_keys ?? []));
  return all.filter(x => !former.has(x.league));
}

/**
 * The keys of the competitions for young children. A cup is one if a team of such a division has entered.
 * @param {{league: string}} where
 * @param {Api.LeagueSeason} season
 */
export function youngCompetitions(where, season) {
  const keys = new Set(
    competitionEntries(where)
      .filter(isForYoungChildren)
      .map(x => x.league)
  );
  const playing = competitionsOf(season).filter(x => x.teams.length > 0);
  for (const x of playing)
    if (x.fixtures.length > 0 && isYoungAge(deskOf(x.where)?.rules?.age_limits?.under)) keys.add(x.where.league);
  const teams = new Set(
    playing.filter(x => !x.isCup && keys.has(x.where.league)).flatMap(x => x.teams.map(y => y.team))
  );
  for (const cup of playing.filter(x => x.isCup))
    if (cup.teams.some(x => teams.has(x.team))) keys.add(cup.where.league);
  return keys;
}
