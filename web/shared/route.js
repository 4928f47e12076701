// Where one is. What everybody may look at has an address that can be shared: /league/en.1/2026-27.
// What only those need who are signed in stands behind #, and so do codes: no server sees them.
import { currentAddress, place } from '../components/address.js';

/** @typedef {{league: string, season: string}} Competition A season of a division or cup. */

/**
 * @typedef {object} Where
 * @property {string} area "league" for a competition's pages, "home" for a league's home page,
 *   "start" for "/", "nowhere" for an unknown address, or else the address's first name.
 * @property {string} pyramid The league's key, if the page is about a whole league or a team of it.
 * @property {string} league The competition's key.
 * @property {string} season
 * @property {string} page
 * @property {string[]} rest
 * @property {URLSearchParams} query
 */

/** Areas whose second name is a league's key. */
export const leagueAreas = ['notices', 'privacy', 'legal', 'team'];
/** Areas that the server answers too. The others are behind "#". */
const publicAreas = ['league', 'search', ...leagueAreas];

/** The tenant of a division's key: "england" of "england.2". */
export const pyramidOf = league => league.replace(/(.)\.\d+$/u, '$1');

/** @returns {Where} */
export function current() {
  const { names, query } = currentAddress();
  const [first, second = '', ...more] = names;
  const at = (area, known = {}) => ({
    ...{ area, pyramid: '', league: '', season: '', page: '', rest: [], query },
    ...known
  });
  if (first === 'league') {
    const [season = '', page = 'table', ...rest] = more;
    const isHome = second && !season && pyramidOf(second) === second;
    return isHome ? at('home', { pyramid: second }) : at(first, { league: second, season, page, rest });
  }
  if ([...leagueAreas, 'enter'].includes(first) && second) return at(first, { pyramid: second, rest: more });
  if (first === 'cluster') return at(first, { page: second || 'overview', rest: more });
  if (first === 'office') return at(first, { page: second, rest: more });
  if (['account', 'search', 'due', 'sign-up', 'entry'].includes(first))
    return at(first, { page: first, rest: names.slice(1) });
  // A code may contain slashes.
  if (first === 'first' || first === 'invitation') return at(first, { rest: [names.slice(1).join('/')] });
  return at(first ? 'nowhere' : 'start');
}

/** An address for links; as location.hash it leads there too. */
export const to = (...names) =>
  (publicAreas.includes(names[0]) ? '/' : '#/') + names.map(encodeURIComponent).join('/');

/** @param {string} path */
const isPublicPath = path => publicAreas.includes(path.split(/[/?]/u)[1]);

export const toLeague = (where, ...names) => to('league', where.league, where.season, ...names);

/** Where the front has a season. */
export const leaguePath = where =>
  /** @type {const} */ (`/v1/leagues/${encodeURIComponent(where.league)}/seasons/${encodeURIComponent(where.season)}/`);

const moved = () => dispatchEvent(new Event('touchline-moved'));

/** Whether the current page may be left. */
export let mayLeave = () => true;

/** @param {() => boolean} guard Is asked before every change of page. */
export function guardLeaving(guard) {
  mayLeave = guard;
}

/** Goes to an address of the page without loading it again. */
export function go(address) {
  if (!mayLeave()) return;
  history.pushState(null, '', address);
  moved();
}

export function replace(address) {
  if (!mayLeave()) return;
  history.replaceState(null, '', address);
  moved();
}

/** The address in the bar is the one that can be shared, however one came here. */
export function settle() {
  if (location.hash.length <= 1) return;
  const isOfLeague = isPublicPath(place());
  const address = isOfLeague ? place() : '/' + location.hash;
  if (isOfLeague || location.pathname !== '/') history.replaceState(null, '', address);
}

/** A click on a link to a page of this program changes the page, and loads nothing again. */
export function followLinks() {
  document.addEventListener('click', event => {
    const link = event.target instanceof Element ? event.target.closest('a') : null;
    const isPlain =
      event.button === 0 && !(event.ctrlKey || event.metaKey || event.shiftKey || event.altKey);
    if (!link || !isPlain || event.defaultPrevented || link.target || link.hasAttribute('download'))
      return;
    const to_ = new URL(link.href, location.href);
    const isHere =
      to_.origin === location.origin && (to_.pathname === '/' || isPublicPath(to_.pathname));
    // A link in the server's HTML loads its page, because this one may be unable to read data.
    if (!isHere || link.closest('.served')) return;
    event.preventDefault();
    go(to_.pathname + to_.search + to_.hash);
  });
}
