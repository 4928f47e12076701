// The main menu: a grouped sidebar on a desktop, and a bar at the bottom of a phone.
import { navLink } from '../components/address.js';
import { nav, p, span } from '../components/elements.js';
import { texts } from '../components/language.js';
import { icon } from '../components/pieces.js';
import { isSignedInPage } from '../app/pages.js';
import { divisionName } from '../shared/division_heading.js';
import { competitionEntries, hidesResults, isCup, readCup } from '../shared/league_data.js';
import { followedTeam, isFollowed } from '../shared/remembered.js';
import { to, toLeague } from '../shared/route.js';
import { withoutSeason } from '../shared/words.js';

/**
 * @typedef {object} Entry
 * @property {string} page
 * @property {string[]} drawing
 * @property {string} words
 * @property {string} [group] The heading above it in the sidebar.
 * @property {string} [short] Replaces `words` in a phone's bar.
 * @property {string} [room] "wide-only" for the sidebar alone, or "narrow-only" for the bar alone.
 * @property {any} [badge] A count beside it.
 * @property {string} [href] By default the competition's page of that name.
 */

const barEntries = 5;
/** A league with more competitions lists them only in the header's picker. */
const maxMenuCompetitions = 12;

/** Which entries stay in a phone's bar, the most important first. */
const priority = ['due', 'club', 'referee', 'table', 'fixtures', 'groups', 'home', 'myTeam', 'scorers'];

/** The entry that is marked on a page that has none of its own. */
const parents = { team: 'table', seasons: 'table', match: 'fixtures', player: 'scorers' };

const rows = ['M4 6h16', 'M4 12h16', 'M4 18h10'];
const drawings = {
  home: ['M4 11l8-7 8 7', 'M6 10v10h12V10'],
  myTeam: ['M12 4l2.5 5.2 5.5.8-4 4 1 5.5-5-2.7-5 2.7 1-5.5-4-4 5.5-.8z'],
  table: rows,
  groups: rows,
  bracket: ['M3 5h5v6H3', 'M8 8h5v8H8', 'M3 13h5v6H3', 'M13 12h8'],
  fixtures: ['M5 5h14v15H5z', 'M9 3v4', 'M15 3v4', 'M5 10h14'],
  forecast: ['M4 19h16', 'M6 16c3 0 3-9 6-9s3 9 6 9'],
  positions: ['M4 19V5', 'M4 19h16', 'M7 15l4-5 4 3 5-7'],
  scorers: ['M8 4h8v6a4 4 0 0 1-8 0z', 'M12 14v4', 'M8 20h8', 'M8 6H4c0 3 1.5 5 4 5', 'M16 6h4c0 3-1.5 5-4 5']
};

/**
 * @param {string} page
 * @param {string} [href]
 * @returns {Entry}
 */
const entry = (page, href) => ({ page, href, drawing: drawings[page], words: texts.frame[page] });

/**
 * A competition's public pages. A cup's bracket is at the table's address.
 * @param {import('../shared/route.js').Competition} where
 * @param {Api.Site} [site]
 * @returns {Entry[]}
 */
function publicEntries(where, site) {
  const hasBracket = isCup(where);
  const format = hasBracket ? readCup(where).data?.format : undefined;
  const all = [
    { ...entry(hasBracket ? 'bracket' : 'table'), page: 'table' },
    format?.rounds.some(x => x.groups?.count > 0) && entry('groups'),
    { ...entry('fixtures'), ...(format?.tournament && { words: texts.frame.schedule }) },
    !hasBracket && entry('positions'),
    !site?.without_forecast && entry('forecast'),
    entry('scorers')
  ];
  return all.flatMap(x =>
    x && (x.page === 'fixtures' || !hidesResults(where))
      ? { ...x, href: toLeague(where, x.page), group: divisionName(where) }
      : []
  );
}

/**
 * @param {import('./scope.js').Scope} scope
 * @returns {Entry[]}
 */
function entriesOf({ where, office, competition, division, pyramid, site, isAdmin }) {
  const own = office?.ownEntries(pyramid) ?? [];
  const jobs = isAdmin ? office.adminEntries(own[0]) : competition && office?.committeeEntries(pyramid, own[0]);
  if (jobs?.length) return office.withPublicLinks(jobs, division);
  if (!competition || !division) return own.slice(0, 1);
  const followed = own.length === 0 && followedTeam();
  // A cup has the menu only while one of its own pages is open.
  const shown = isSignedInPage(where) ? division : competition;
  const all = [
    ...own,
    entry('home', to('league', pyramid)),
    followed && entry('myTeam', to('team', followed.pyramid, followed.team)),
    ...publicEntries(shown, site)
  ].filter(x => x);
  const rank = x => (priority.includes(x.page) ? priority.indexOf(x.page) : priority.length);
  const inBar = [...all].sort((x, y) => rank(x) - rank(y)).slice(0, barEntries);
  const others = competitionEntries(shown)
    .filter(x => x.league !== shown.league && x.seasons.includes(shown.season))
    .map(({ league, cup, name }) => ({
      ...entry(cup ? 'bracket' : 'table', to('league', league, shown.season, 'table')),
      page: '/' + league,
      words: withoutSeason(name || league),
      group: texts.frame.otherCompetitions
    }));
  return [...all, ...(others.length < maxMenuCompetitions ? others : [])].map(x => ({
    ...x,
    room: inBar.includes(x) ? '' : 'wide-only'
  }));
}

/**
 * @param {import('./scope.js').Scope} scope
 * @param {Entry[]} entries
 * @param {boolean} isBar
 */
function currentPage({ where, office, isAdmin, pyramid }, entries, isBar) {
  if (where.area !== 'league') return where.area === 'notices' ? 'home' : where.area;
  if (isAdmin || office?.committeePages(pyramid).length) return office.adminEntryOf(where, entries, isBar);
  const own = where.page === 'team' && isFollowed({ pyramid, team: where.rest[0] }) ? 'myTeam' : where.page;
  return entries.some(x => x.page === own) ? own : parents[where.page];
}

/** @param {{scope: import('./scope.js').Scope, isBar?: boolean}} properties */
export function MainMenu({ scope, isBar = false }) {
  const { competition } = scope;
  const entries = entriesOf(scope);
  if (entries.length === 0) return null;
  const current = currentPage(scope, entries, isBar);
  const shown = entries.filter(x => x.room !== (isBar ? 'wide-only' : 'narrow-only'));
  const links = shown.map(({ page, href, group, drawing, words, short, badge }, i) => [
    !isBar && group && group !== shown[i - 1]?.group && p({}, group),
    navLink(
      { href: href ?? (competition ? toLeague(competition, page) : '#/office/new') },
      page === current,
      icon(...drawing),
      span({}, (isBar && short) || words),
      badge
    )
  ]);
  return isBar
    ? nav({ class: 'bottom', 'aria-label': texts.frame.pagesBelow }, links)
    : nav({ class: 'menu', 'aria-label': texts.frame.pages }, links);
}
