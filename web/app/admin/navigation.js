// The administrator's navigation, by job.
import { texts } from '../../signed_in/texts/office.js';
import { committeePages } from '../../signed_in/committee.js';
import { texts as frameTexts } from '../../components/language.js';
import { isCup, pyramidFor } from '../../shared/league_data.js';
import { to, toLeague } from '../../shared/route.js';

const calendar = ['M5 5h14v15H5z', 'M9 3v4', 'M15 3v4'];

/**
 * By the page's name in the address. A phone's bar has room for five entries, so `office` lists
 * those that are "wide-only".
 * @type {Record<string, {room: string, drawing: string[]}>}
 */
const jobs = {
  weekend: { room: '', drawing: [...calendar, 'M8.5 13l2.5 2.5 4.5-5'] },
  schedule: { room: '', drawing: [...calendar, 'M5 10h14'] },
  teams: { room: '', drawing: ['M5 4h14v9c0 4-3 6-7 8-4-2-7-4-7-8z'] },
  cups: {
    room: 'wide-only',
    drawing: ['M3 5h5v6H3', 'M8 8h5v8H8', 'M3 13h5v6H3', 'M13 12h8']
  },
  entries: { room: 'wide-only', drawing: ['M6 3h12v18H6z', 'M9 8h6', 'M9 14l2 2 4-4'] },
  people: {
    room: 'wide-only',
    drawing: ['M9 5a3.5 3.5 0 1 0 .01 0', 'M3 20c0-4 2.5-6 6-6s6 2 6 6', 'M17 8v6', 'M14 11h6']
  },
  notices: { room: 'wide-only', drawing: ['M4 5h16v11H10l-4 4v-4H4z', 'M8 9h8', 'M8 12h5'] },
  discipline: {
    room: 'wide-only',
    drawing: ['M3 11h18v4h-7.5a5.5 5.5 0 1 1-5.5-4', 'M8 16.5h.01', 'M13 7V4', 'M8.5 7.5L7 5', 'M17.5 7.5L19 5']
  },
  money: { room: 'wide-only', drawing: ['M3 7h18v10H3z', 'M12 10a2 2 0 1 0 .01 0'] },
  settings: { room: 'wide-only', drawing: ['M4 7h16', 'M4 17h16', 'M9 4v6', 'M15 14v6'] },
  history: { room: 'wide-only', drawing: ['M4 12a8 8 0 1 0 3-6.2', 'M4 4v4h4', 'M12 8v5l3 2'] },
  home: { room: 'wide-only', drawing: ['M4 11l8-7 8 7', 'M6 10v10h12V10'] },
  table: { room: '', drawing: ['M4 6h16', 'M4 12h16', 'M4 18h10'] },
  scorers: { room: 'wide-only', drawing: ['M8 4h8v6a4 4 0 0 1-8 0z', 'M12 14v4', 'M8 20h8'] },
  office: { room: 'narrow-only', drawing: ['M4 4h6v6H4z', 'M14 4h6v6h-6z', 'M4 14h6v6H4z', 'M14 14h6v6h-6z'] }
};

/** The sidebar's groups, which the More page has too. */
const groups = {
  matches: ['weekend', 'schedule', 'cups', 'discipline'],
  clubs: ['teams', 'people', 'entries', 'money'],
  site: ['home', 'table', 'scorers', 'notices'],
  league: ['settings', 'history', 'office']
};

/**
 * The entries in their order; `short` is for a phone's bar.
 * @param {any} [due] The entry of the to-do list, for an administrator who runs a team or referees.
 *   In a phone's bar it takes the room of the table.
 */
export const adminEntries = due => [
  ...(due ? [due] : []),
  ...Object.entries(groups).flatMap(([group, pages]) =>
    pages.map(page => ({
      page,
      ...jobs[page],
      ...(due && page === 'table' && { room: 'wide-only' }),
      group: texts.navigation.groups[group],
      words: texts.navigation[page],
      short: texts.navigation.short[page]
    }))
  )
];

/**
 * Gives the public pages their addresses. Table leads to a division, even from a cup's pages.
 * @param {any[]} entries
 * @param {import('../../shared/route.js').Competition} [division] A cup, if the league has no division.
 *   Cups then takes the place of Teams in a phone's bar.
 */
export function withPublicLinks(entries, division) {
  if (!division) return entries;
  const links = {
    home: { href: to('league', pyramidFor(division)) },
    table: { href: toLeague(division, 'table'), ...(isCup(division) && { words: frameTexts.frame.bracket }) },
    ...(isCup(division) && { cups: { room: '' }, teams: { room: 'wide-only' } })
  };
  return entries.map(x => ({ ...x, ...links[x.page] }));
}

/**
 * The entries of a treasurer or a competition secretary; none for anyone else.
 * @param {string} league
 * @param {any} [due] As for `adminEntries`.
 */
export function committeeEntries(league, due) {
  const pages = committeePages(league);
  if (pages.length === 0) return [];
  const entries = adminEntries(due).filter(x => x === due || pages.includes(x.page));
  // A treasurer's few entries all fit in a phone's bar.
  return pages[0] === 'money' ? entries.filter(x => x.page !== 'office').map(x => ({ ...x, room: '' })) : entries;
}

/** The entry of each page that has none of its own. */
const parents = {
  appointments: 'weekend',
  pitches: 'cups',
  poster: 'cups',
  fixtures: 'schedule',
  match: 'schedule',
  mend: 'schedule',
  calendar: 'schedule',
  accounts: 'people',
  statement: 'money',
  player: 'scorers',
  ...Object.fromEntries(['rules', 'rollover', 'join', 'site', 'do'].map(x => [x, 'settings']))
};

/**
 * The entry that is marked on a page.
 * @param {import('../../shared/route.js').Where} where
 * @param {{page: string, room?: string, href?: string}[]} entries
 * @param {boolean} isNarrow In a phone's bar.
 */
export function adminEntryOf(where, entries, isNarrow) {
  const { page } = where;
  if (['club', 'referee'].includes(page) && entries[0].page === 'due') return 'due';
  const own = parents[page] ?? (Object.hasOwn(jobs, page) ? page : 'table');
  const entry = own === 'table' && !entries.some(x => x.href === toLeague(where, own)) ? 'cups' : own;
  return isNarrow && entries.some(x => x.page === entry && x.room === 'wide-only') ? 'office' : entry;
}
