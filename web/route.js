// Where one is. What everybody may look at has an address that can be shared: /league/en.1/2026-27.
// What only those need who are signed in stands behind #, and so do codes: no server sees them.
import { currentAddress, place } from './components/address.js';

/** {area, league, season, page, rest, query} */
export function current() {
  const { names, query } = currentAddress();
  const [first, ...more] = names;
  if (first === 'league')
    return {
      area: 'league',
      league: more[0] ?? '',
      season: more[1] ?? '',
      page: more[2] ?? 'table',
      rest: more.slice(3),
      query
    };
  if (first === 'cluster')
    return { area: 'cluster', page: more[0] ?? 'overview', rest: more.slice(1), query };
  if (first === 'account') return { area: 'account', page: 'account', rest: more, query };
  // What only the office knows. A code may have slashes of its own.
  if (first === 'office') return { area: first, page: more[0] ?? '', rest: more.slice(1), query };
  if (first === 'first' || first === 'invitation')
    return { area: first, page: '', rest: [more.join('/')], query };
  return { area: first ? 'nowhere' : 'start', page: '', rest: [], query };
}

/** An address for links; as location.hash it leads there too. */
export const to = (...names) =>
  (names[0] === 'league' ? '/' : '#/') + names.map(encodeURIComponent).join('/');

export const toLeague = (where, ...names) => to('league', where.league, where.season, ...names);

/** Where the front has a season. */
export const leaguePath = where =>
  `/v1/leagues/${encodeURIComponent(where.league)}/seasons/${encodeURIComponent(where.season)}/`;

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

/** Changes the address of the page that is shown, as for a filter. Nothing is left or scrolled. */
export function amend(address) {
  history.replaceState(null, '', address);
  dispatchEvent(new Event('touchline-amended'));
}

/** The address in the bar is the one that can be shared, however one came here. */
export function settle() {
  if (location.hash.length <= 1) return;
  const isOfLeague = /^#\/?league\//u.test(location.hash);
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
      to_.origin === location.origin && (to_.pathname === '/' || /^\/league\//u.test(to_.pathname));
    if (!isHere) return;
    event.preventDefault();
    go(to_.pathname + to_.search + to_.hash);
  });
}
