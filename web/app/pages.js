// Which page belongs to an address. Pages that the first view does not need are loaded on demand.
import { a, div, el } from '../components/elements.js';
import { read } from '../components/data.js';
import { texts } from '../components/language.js';
import { loadStyle } from '../components/load_style.js';
import { empty, heading } from '../components/pieces.js';
import { lacksSeason } from '../shared/division_heading.js';
import { adminPart, later, loadingPage } from '../shared/lazy.js';
import { hidesResults, isCup, leagueEntry } from '../shared/league_data.js';
import { go, leaguePath, replace, to, toLeague } from '../shared/route.js';
import { StartPage, afterSignIn } from '../shared/start.js';
import { TablePage } from '../tables/table_page.js';

const LegalPage = later(() => import('../notices/legal_page.js').then(x => x.LegalPage));

/** Pages outside a competition, by `where.area`. They get `where` and `site`. */
export const areaPages = {
  start: StartPage,
  // It is often the first view, and needs none of the later pages' shared styles and texts.
  home: later(
    () => import('../home/home_page.js').then(x => x.HomePage),
    false,
    load => Promise.all([load(), loadStyle('/page/shared/site.css')]).then(([x]) => x)
  ),
  search: later(() => import('../home/search_page.js').then(x => x.SearchPage)),
  notices: later(() => import('../notices/notices_page.js').then(x => x.NoticesPage)),
  'sign-up': later(() => import('../sign_up/sign_up_page.js').then(x => x.SignUpPage)),
  enter: later(() => import('../entries/public_pages.js').then(x => x.EnterPage)),
  entry: later(() => import('../entries/public_pages.js').then(x => x.ApplicationPage)),
  privacy: LegalPage,
  legal: LegalPage,
  team: later(() => import('../team_page/address.js').then(x => x.TeamAddressPage)),
  cluster: later(async () => {
    const style = loadStyle('/page/operator/cluster.css');
    const [pages] = await Promise.all([import('../operator/cluster_pages.js'), style]);
    return pages.ClusterPage;
  })
};

/** A competition's public pages, by the name in the address. */
export const competitionPages = {
  table: TablePage,
  fixtures: later(() => import('../fixtures/fixtures_page.js').then(x => x.FixturesPage)),
  match: later(() => import('../results/match_page.js').then(x => x.MatchPage)),
  positions: later(() => import('../tables/positions_page.js').then(x => x.PositionsPage)),
  forecast: later(() => import('../forecast/forecast_page.js').then(x => x.ForecastPage)),
  scorers: later(() => import('../tables/scorers_page.js').then(x => x.ScorersPage)),
  team: later(() => import('../team_page/page.js').then(x => x.TeamPage)),
  player: later(() => import('../team_page/player_page.js').then(x => x.PlayerPage)),
  seasons: later(() => import('../tables/seasons_page.js').then(x => x.SeasonsPage))
};

/** The pages that are the same for a cup as for a division. */
export const sharedPages = ['match', 'scorers', 'team', 'player', 'seasons'];

/** The administrators' pages, by the name in the address. admin/pages.js has their components. */
export const adminPages = [
  ...['weekend', 'schedule', 'teams', 'people', 'discipline', 'money', 'settings', 'history'],
  ...['office', 'calendar', 'rollover', 'rules', 'join', 'site', 'accounts', 'mend', 'cups', 'notices'],
  'entries',
  'pitches',
  'appointments'
];

/** The pages of clubs and referees, and the generated forms. */
export const officialsPages = ['club', 'referee', 'statement', 'do'];

const CupPage = later(() => import('../cups/pages.js').then(x => x.CupPage));
const AccountPage = later(() => import('../accounts/account_page.js').then(x => x.AccountPage));
const NoSeasonPage = later(() => import('./no_season_page.js').then(x => x.NoSeasonPage));
const AdminPage = adminPart('AdminPage');

/**
 * Whether a page is part of the code for people who are signed in.
 * @param {import('../shared/route.js').Where} where
 */
export const isSignedInPage = where =>
  ['office', 'first', 'invitation', 'due'].includes(where.area) ||
  (where.area === 'league' && [...adminPages, ...officialsPages].includes(where.page));

function NotFound() {
  const words = texts.frame;
  const next = a({ class: 'button', href: '/' }, words.toStart);
  return div({}, heading(words.nothing), empty(words.nowhere, words.nowhereHelp, next));
}

/**
 * The page at a competition's address; undefined until it is known whether that is a cup.
 * @param {import('../shared/route.js').Where} where
 */
function competitionPage(where) {
  if (hidesResults(where) && !['fixtures', 'match', 'team', 'screen', 'poster'].includes(where.page)) {
    queueMicrotask(() => replace(toLeague(where, 'fixtures')));
    return undefined;
  }
  if (lacksSeason(where) && isCup(where) === false) return NoSeasonPage;
  const own = Object.hasOwn(competitionPages, where.page) ? competitionPages[where.page] : null;
  if (sharedPages.includes(where.page)) return own;
  const cup = isCup(where);
  if (cup !== undefined) return cup ? CupPage : (own ?? NotFound);
  // A division's table does not wait for the list of leagues. All of a cup's rows have a group.
  const rows = read(`${leaguePath(where)}table`).data?.rows;
  return rows?.some(x => !x.group) ? (own ?? NotFound) : undefined;
}

/** @param {{where: import('../shared/route.js').Where, office: any}} properties */
function OfficePage({ where, office }) {
  if (!office) return loadingPage();
  const code = where.rest[0] ?? '';
  if (where.area === 'first') return el(office.FirstAccountPage, { code, entered: () => go('#/office/new') });
  if (where.area === 'invitation') return el(office.InvitationPage, { code, entered: () => go('/') });
  if (where.area === 'office' && where.page === 'next') {
    queueMicrotask(() => replace(to('league', where.rest[0], where.rest[1], 'rollover')));
    return loadingPage();
  }
  const isAdmin = where.area === 'office' || adminPages.includes(where.page);
  return el(isAdmin ? AdminPage : office.OfficeRoom, {
    where,
    key: [where.league, where.season, where.page].join('/')
  });
}

/** @param {{where: import('../shared/route.js').Where, office: any, site?: Api.Site}} properties */
export function Page({ where, office, site }) {
  if (leagueEntry(where.league)?.seasons.includes(where.season) === false)
    import('./joined_address.js').then(x => x.followSeason());
  if (isSignedInPage(where)) return el(OfficePage, { where, office });
  if (where.area === 'account') return el(AccountPage, { entered: afterSignIn });
  if (where.area === 'league' && where.season) {
    const key = [where.league, where.season, where.page, where.page === 'team' && where.rest[0]];
    return el(competitionPage(where) ?? loadingPage, { where, site, key: key.join('/') });
  }
  const page = areaPages[where.area === 'league' ? 'start' : where.area] ?? NotFound;
  return el(page, { where, site, office, key: where.pyramid });
}
