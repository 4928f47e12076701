// Reads the address bar, and makes links within the page.
import { a } from './elements.js';

const decoded = x => {
  try {
    return decodeURIComponent(x);
  } catch {
    return x;
  }
};

/** Old links have everything behind #, and lead where they did. */
export const place = () =>
  location.hash.length > 1 ? location.hash.replace(/^#\/?/, '/') : location.pathname + location.search;

/** The decoded segments of the current path, and its query. */
export function currentAddress() {
  const [path, search = ''] = place().split('?');
  return {
    names: path.split('/').filter(Boolean).map(decoded),
    query: new URLSearchParams(search)
  };
}

/**
 * A link that the server never sees, such as `#/cluster/flows`.
 * @param {string[]} names
 */
export const hashLink = (...names) => '#/' + names.map(encodeURIComponent).join('/');

/** A link that knows whether one is there. */
export const navLink = (to_, isHere, ...children) =>
  a(
    {
      ...(typeof to_ === 'string' ? { href: to_ } : to_),
      'aria-current': isHere ? 'page' : undefined
    },
    ...children
  );

/** Changes the address of the page that is shown, as for a filter. Nothing is left or scrolled. */
export function amend(address) {
  history.replaceState(null, '', address);
  dispatchEvent(new Event('touchline-amended'));
}
