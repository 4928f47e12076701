// Chooses a league's division and a season.
import { holder } from '../components/account.js';
import { div, el, label, option, select, unseen } from '../components/elements.js';
import { texts } from '../components/language.js';
import { divisionName } from '../shared/division_heading.js';
import { entriesOf, pyramidOfEntry, readFirstLeagues } from '../shared/league_data.js';
import { go, to } from '../shared/route.js';

/** Admin pages that show all divisions at once, so that only the league is chosen. */
const ofWholeLeague = [
  'weekend',
  'schedule',
  'office',
  'teams',
  'settings',
  'calendar',
  'rollover',
  'cups',
  'entries',
  'money',
  'discipline',
  'people',
  'history',
  'notices',
  'join',
  'appointments'
];

/** With more leagues than this, only the current one is listed, and the search finds the others. */
const mostLeagues = 12;
/** In a larger league those pages show one division and its neighbours. */
const mostShownAtOnce = 64;
const searchValue = '?';

/**
 * The entries of /v1/leagues as divisions. One that was a separate league also has the seasons that
 * are stored under its former keys: `keys` gives the key of each season, the oldest first.
 * @param {Api.LeagueEntry[]} entries
 */
function divisionsOf(entries) {
  const former = new Set(entries.flatMap(x => x.former_keys ?? []));
  const formerEntries = entries.filter(x => former.has(x.league));
  return entries
    .filter(x => !former.has(x.league))
    .map(x => {
      const own = [...formerEntries.filter(y => x.former_keys?.includes(y.league)), x];
      const keys = new Map(own.flatMap(y => y.seasons.map(season => [season, y.league])));
      return { ...x, pyramid: pyramidOfEntry(x), keys };
    });
}

/** `page` is the page that is kept when another division or season is chosen. */
export function Picker({ where, page }) {
  const first = readFirstLeagues().data;
  const own = entriesOf(where.league);
  // Leagues that merely share a server are offered only to those who run it.
  const isAlone = first?.hosted && (holder()?.account ?? '/').includes('/');
  const isSmall = first && !isAlone && !first.next && new Set(first.leagues.map(pyramidOfEntry)).size <= mostLeagues;
  const leagues = isSmall && own.every(x => first.leagues.some(y => y.league === x.league)) ? first.leagues : own;
  const nameOf = x => x.name || (x.league === where.league && divisionName(where)) || '…';
  /** @param {Api.LeagueEntry} x */
  const isShown = x => x.league === where.league || x.former_keys?.includes(where.league);
  const divisions = divisionsOf(
    leagues.some(isShown)
      ? leagues
      : [...leagues, /** @type {Api.LeagueEntry} */ ({ league: where.league, seasons: [where.season] })]
  );
  const [shown] = divisions.filter(isShown);
  const open = (division, season) => go(to('league', division.keys.get(season) ?? division.league, season, page));
  const choose = event => {
    if (event.currentTarget.value === searchValue) return go(to('search'));
    const [chosen] = divisions.filter(x => x.league === event.currentTarget.value);
    const keepsSeason = chosen.pyramid === shown.pyramid && chosen.keys.has(where.season);
    return open(chosen, keepsSeason ? where.season : ([...chosen.keys.keys()].at(-1) ?? ''));
  };
  const byLeague = new Map();
  for (const x of divisions) byLeague.set(x.pyramid, [...(byLeague.get(x.pyramid) ?? []), x]);
  const isShortened = Boolean(first) && !isSmall && !isAlone;
  const listed = [...byLeague].filter(([key]) => !first || isSmall || key === shown.pyramid);
  const options = listed.map(([key, all]) => {
    const name = all[0].pyramid_name || nameOf(all[0]);
    const one = (x, words) => option({ key: x.league, value: x.league }, words);
    if (
      (ofWholeLeague.includes(page) && all.length <= mostShownAtOnce) ||
      (all.length === 1 && name === nameOf(all[0]))
    )
      return one(all.includes(shown) ? shown : all[0], name);
    return el('optgroup', { key, label: name }, ...all.map(x => one(x, nameOf(x))));
  });
  const seasons = [...new Set([...shown.keys.keys(), where.season])];
  // The header has the league's name already.
  const hasChoice = isShortened || options.length > 1 || options[0].type === 'optgroup';
  return div(
    { class: 'picker' },
    hasChoice &&
      label(
        { class: 'field' },
        unseen(texts.frame.league),
        select(
          { value: shown.league, onChange: choose },
          ...options,
          isShortened && option({ value: searchValue }, texts.frame.search + '…')
        )
      ),
    (hasChoice || seasons.length > 1) &&
      label(
        { class: 'field season' },
        unseen(texts.frame.season),
        select(
          { value: where.season, onChange: event => open(shown, event.currentTarget.value) },
          ...seasons.map(x => option({ key: x, value: x }, x))
        )
      )
  );
}
