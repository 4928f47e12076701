// Which settings are folded away under Advanced: the rare ones, unless the league uses or needs them.
import { read } from '../components/data.js';
import { readRetention } from '../people/retention.js';
import { leaguePath } from '../shared/route.js';
import { competitionsOf, divisionsOf } from '../signed_in/league_season.js';
import { readWebhookLists } from '../webhooks/webhooks_page.js';

/** @import { Where } from '../signed_in/league_season.js' */

/** A league with more divisions and cups than this is large. */
const mostSmallCompetitions = 6;

/** Even a large league needs these less than once a season. */
const rarest = ['join', 'new', 'remove'];

/**
 * The names of the settings to fold away. Undefined while the league's use of them is being read.
 * @param {Where} where
 * @param {Api.LeagueSeason} season
 * @returns {string[] | undefined}
 */
export function advancedSettings(where, season) {
  const competitions = competitionsOf(season);
  if (competitions.length + season.omitted_competitions > mostSmallCompetitions) return rarest;
  const desks = competitions.filter(x => x.fixtures.length > 0).map(x => read(`${leaguePath(x.where)}desk`));
  const squads = read(`/v1/leagues/${encodeURIComponent(where.league)}/rules`);
  const retention = readRetention(where);
  const webhooks = readWebhookLists(where);
  if ([...desks, squads, retention, ...webhooks].some(x => !x.data && !x.problem)) return undefined;
  const rules = desks.flatMap(x => x.data?.rules ?? []);
  const isUsed = {
    divisions: divisionsOf(season).length > 1,
    ages:
      competitions.some(x => x.entry.division.age_group) || rules.some(x => x.age_limits?.under || x.age_limits?.over),
    suspensions: rules.some(x => x.cards || x.conceded_walkovers_serve),
    webhooks: webhooks.some(x => x.data?.webhooks.length),
    reports: rules.some(x => x.cards || x.line_ups || x.referees || x.registration),
    squads: squads.data?.squad_min || squads.data?.squad_max || squads.data?.windows.length,
    retention: retention.data?.months,
    merge: false,
    close: false
  };
  return [...rarest, ...Object.keys(isUsed).filter(x => !isUsed[x])];
}
