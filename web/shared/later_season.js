// Tells a past season from the current one.
import { divisionEntries } from './league_data.js';

/** Whether the league has started a season after this one. */
export const hasLaterSeason = where =>
  divisionEntries(where).some(x => x.seasons.slice(0, -1).includes(where.season)) ||
  divisionEntries(where).some(x => x.former_keys?.includes(where.league) && x.seasons.length > 0);
