// What several pages are made of.
import {
  classes,
  div,
  el,
  h1,
  h2,
  nav,
  p,
  path,
  section,
  span,
  strong,
  svg,
  unseen,
  button,
  a
} from './elements.js';
import { holder } from './account.js';
import { navLink } from './address.js';
import { texts } from './language.js';

/** A drawing of 24 by 24, of lines. */
export const icon = (...lines) =>
  svg(
    { class: 'icon', viewBox: '0 0 24 24', 'aria-hidden': 'true' },
    ...lines.map(d => path({ d }))
  );

/** The heading that a page begins with; gets the focus when one goes there. */
export const heading = (words, ...beside) =>
  div({ class: 'heading' }, h1({ tabindex: '-1', id: 'heading' }, words), ...beside);

export const card = (name, ...children) =>
  section({ class: 'card', 'aria-label': name }, h2({}, name), ...children);

/**
 * A short label for a state.
 * @param {any} words
 * @param {string} [kind] "good", "bad" or "under-way".
 */
export const badge = (words, kind) => span({ class: classes('tag', kind) }, words);

/**
 * A link that looks like a button.
 * @param {any} words
 * @param {string} href
 * @param {string} [kind] "main", "small", or both.
 */
export const linkButton = (words, href, kind) => a({ class: classes('button', kind), href }, words);

/**
 * Links to the parts of a page.
 * @param {string} name For screen readers.
 * @param {{words: any, href: string, isCurrent: boolean}[]} links
 */
export const tabs = (name, links) =>
  nav(
    { class: 'tabs', 'aria-label': name },
    ...links.map(({ words, href, isCurrent }) => navLink({ href }, isCurrent, words))
  );

// -- loading, failing, empty ----------------------------------------------------------------------

export const notice = (kind, title, sentence, ...more) =>
  div(
    { class: classes('notice', kind), role: kind === 'bad' ? 'alert' : undefined },
    strong({}, title),
    p({}, sentence),
    ...more
  );

/** An empty state. `more` is the next step, for whoever can take it: usually a `linkButton`. */
export const empty = (title, sentence, ...more) => notice('empty', title, sentence, ...more);

const bars = count =>
  div(
    { class: 'bars', 'aria-hidden': 'true' },
    ...Array.from({ length: count }, (_, i) => div({ class: 'bar', key: i }))
  );

/** In place of what is not there: why, or that it is coming. Null when there is data. */
export function instead(source, what, rows = 8) {
  if (source.data) return null;
  const why = source.problem;
  const words = texts.missing;
  if (!why)
    return div({ class: 'loading', role: 'status' }, unseen(words.loading(what)), bars(rows));
  if (why.status === 401)
    return notice(
      'sign',
      words.signIn,
      holder() || why.body.phrase?.code?.endsWith('-not-published') ? why.sentence : words.whoAreYou(what),
      a({ class: 'button', href: '#/account' }, texts.frame.signIn)
    );
  if (why.status === 403)
    return notice(
      'bad',
      words.notForYou,
      why.sentence,
      a({ class: 'button', href: '#/account' }, words.another)
    );
  if (why.status === 404) return notice('empty', words.nothing, why.sentence);
  return notice('bad', words.notNow(what), why.sentence + words.again);
}

export const again = (words, act) =>
  button({ type: 'button', class: 'button', onClick: act }, words);

export { el };
