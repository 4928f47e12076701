// Text that a secretary has written: paragraphs, with web and email addresses as links.
import { a, div, p } from '../components/elements.js';
import { loadStyle } from '../components/load_style.js';

loadStyle('/page/shared/site.css');

/** Punctuation that ends a sentence is not part of an address. */
const address = /((?:https?:\/\/|\bwww\.)[^\s<>"]*[^\s<>".,;:!?)\]'’”…]|\b[\w.+-]{1,64}@[\w-]+(?:\.[\w-]+)+)/iu;

/** @param {string} text */
function link(text) {
  const scheme = /^https?:\/\//iu.test(text) ? '' : /^www\./iu.test(text) ? 'https://' : 'mailto:';
  return a({ href: scheme + text, rel: 'nofollow noreferrer' }, text);
}

/** @param {string} text */
export const plainText = text =>
  div(
    { class: 'plain-text' },
    text.split(/\n\s*\n/u).map(paragraph =>
      p(
        {},
        paragraph.split(address).map((x, i) => (i % 2 ? link(x) : x))
      )
    )
  );
