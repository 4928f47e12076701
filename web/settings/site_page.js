// How the public pages of a league look, whom they show, and their legal texts.
import { read } from '../components/data.js';
import { div, el } from '../components/elements.js';
import { heading, instead } from '../components/pieces.js';
import { leagueOf } from '../signed_in/catalogue.js';
import { texts } from '../signed_in/texts/office.js';
import { pyramidOf } from '../shared/route.js';
import { tenantsOf } from '../accounts/invitations.js';
import { competitionsByTeam, readLeagueSeason } from '../signed_in/league_season.js';
import { LegalTexts } from '../notices/admin/legal_texts.js';
import { PublicSwitch } from '../joining/public_switch.js';
import { ChoicesCard } from '../publishing/choices_card.js';
import { SiteLook } from './site_look.js';
import { HiddenPeople, StruckTexts } from './site_privacy.js';

/**
 * @param {import('../signed_in/league_season.js').Where} where
 * @param {Api.Site} site
 * @param {Api.LeagueSeason} season
 */
function siteCards(where, site, season) {
  const own = pyramidOf(where.league);
  const tenants = tenantsOf(season.league);
  // Hiding all names or a text must cover the seasons that joined leagues played under their own keys.
  const joined = tenants.filter(x => x !== own);
  const teams = competitionsByTeam(season)
    .filter(x => pyramidOf(x.where.league) === own)
    .flatMap(x => x.teams);
  return div(
    { class: 'two' },
    div({}, el(PublicSwitch, { where }), el(ChoicesCard, { where, season }), el(SiteLook, { where, site })),
    div(
      {},
      el(HiddenPeople, { where, joined, site, teams }),
      el(StruckTexts, { where, joined }),
      el(LegalTexts, { tenants })
    )
  );
}

/** @param {{where: import('../signed_in/league_season.js').Where}} properties */
export function SitePage({ where }) {
  const site = read(`${leagueOf(where)}site`);
  const season = readLeagueSeason(where);
  const missing = instead(site.data ? season : site, texts.site.theSite, 6);
  return div({}, heading(texts.site.title), missing ?? siteCards(where, site.data, season.data));
}
