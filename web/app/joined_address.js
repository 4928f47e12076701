// A division's key changes after its league has joined another, so its seasons have two addresses.
import { entriesOf } from '../shared/league_data.js';
import { current, replace, toLeague } from '../shared/route.js';

/** Opens the same page under the division's other key, if that one has the season. */
export function followSeason() {
  const where = current();
  const entries = entriesOf(where.league);
  const keys = entries
    .map(x => [x.league, ...(x.former_keys ?? [])])
    .find(x => x.length > 1 && x.includes(where.league));
  const holders = entries.filter(x => keys?.includes(x.league) && x.seasons.includes(where.season)).map(x => x.league);
  if (holders.length > 0 && !holders.includes(where.league))
    replace(toLeague({ ...where, league: holders[0] }, where.page, ...where.rest) + location.search);
}
