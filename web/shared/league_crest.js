// The crest that a league has uploaded.
import { redraw } from '../components/data.js';
import { el } from '../components/elements.js';

/** Crests that could not be loaded: an image request carries no token, so private ones fail. */
const missingCrests = new Set();

/** @param {{pyramid: string, site?: Api.Site}} league Gives false if it has none. */
export function crestImage({ pyramid, site }) {
  const src = /** @type {const} */ (`/v1/leagues/${encodeURIComponent(pyramid)}/crest/image?v=${site?.crest}`);
  const onError = () => {
    missingCrests.add(src);
    redraw();
  };
  return Boolean(site?.crest) && !missingCrests.has(src) && el('img', { src, alt: '', onError });
}
