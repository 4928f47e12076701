// The main menu, and the bar at the bottom of a phone.
import { navLink } from '../components/address.js';
import { classes, nav, span } from '../components/elements.js';
import { texts } from '../components/language.js';
import { icon } from '../components/pieces.js';
import { hidesResults, isCup, readCup } from '../shared/league_data.js';
import { followedTeam, isFollowed } from '../shared/remembered.js';
import { to, toLeague } from '../shared/route.js';

/**
 * @typedef {object} Entry
 * @property {string} page
 * @property {string[]} drawing
 * @property {string} words
 * @property {string} [short] Replaces `words` in a phone's bar.
 * @property {string} [room] The class "wide-only" or "narrow-only".
 * @property {any} [badge] A count beside it.
 * @property {string} [href] By default the competition's page of that name.
 */

const barEntries = 5;
/** On a wide screen, a longer menu gets a row of its own. */
const topRowEntries = 7;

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
 * In a cup, the bracket is at the table's address.
 * @param {Entry} x
 * @param {Api.Cup | null} cup
 * @returns {Entry}
 */
function inCup(x, cup) {
  if (x.page === 'table') return { ...x, ...entry('bracket'), page: 'table', short: '' };
  return x.page === 'fixtures' && cup?.format.tournament ? { ...x, words: texts.frame.schedule } : x;
}

/**
 * @param {import('./scope.js').Scope} scope
 * @returns {Entry[]}
 */
function entriesOf(scope) {
  const { office, competition, pyramid, site, isAdmin } = scope;
  const hasBracket = Boolean(competition && isCup(competition));
  const cup = hasBracket && readCup(competition).data;
  const adapted = all => (hasBracket ? all.map(x => inCup(x, cup || null)) : all);
  const own = office?.ownEntries(pyramid) ?? [];
  if (isAdmin) return adapted(office.adminEntries(own[0]));
  const committee = office?.committeeEntries(pyramid, own[0]) ?? [];
  if (competition && committee.length > 0) return adapted(committee);
  if (!competition) return own.slice(0, 1);
  const followed = own.length === 0 && followedTeam();
  const hasResults = !hidesResults(competition);
  const all = [
    ...own,
    entry('home', to('league', pyramid)),
    followed && entry('myTeam', to('team', followed.pyramid, followed.team)),
    hasResults && entry('table'),
    hasResults && cup && cup.format.rounds.some(x => x.groups?.count > 0) && entry('groups'),
    entry('fixtures'),
    hasResults && !hasBracket && entry('positions'),
    hasResults && !site?.without_forecast && entry('forecast'),
    hasResults && entry('scorers')
  ].filter(x => x);
  const rank = x => (priority.includes(x.page) ? priority.indexOf(x.page) : priority.length);
  const inBar = [...all].sort((x, y) => rank(x) - rank(y)).slice(0, barEntries);
  return adapted(all.map(x => ({ ...x, room: inBar.includes(x) ? '' : 'wide-only' })));
}

/**
 * @param {import('./scope.js').Scope} scope
 * @param {Entry[]} entries
 * @param {boolean} isBar
 */
function currentPage({ where, office, isAdmin, pyramid }, entries, isBar) {
  if (where.area !== 'league') return where.area === 'notices' ? 'home' : where.area;
  if (isAdmin || office?.committeePages(pyramid).length) return office.adminEntryOf(where.page, entries, isBar);
  const own = where.page === 'team' && isFollowed({ pyramid, team: where.rest[0] }) ? 'myTeam' : where.page;
  return entries.some(x => x.page === own) ? own : parents[where.page];
}

/** @param {{scope: import('./scope.js').Scope, isBar?: boolean}} properties */
export function MainMenu({ scope, isBar = false }) {
  const { competition } = scope;
  const entries = entriesOf(scope);
  if (entries.length === 0) return null;
  const current = currentPage(scope, entries, isBar);
  return nav(
    {
      class: classes(isBar ? 'bottom' : 'menu', entries.length > topRowEntries && 'own-row'),
      'aria-label': isBar ? texts.frame.pagesBelow : texts.frame.pages
    },
    ...entries.map(({ page, href, room, drawing, words, short, badge }) =>
      navLink(
        { href: href ?? (competition ? toLeague(competition, page) : '#/office/new'), class: room },
        page === current,
        icon(...drawing),
        span({}, (isBar && short) || words),
        badge
      )
    )
  );
}
