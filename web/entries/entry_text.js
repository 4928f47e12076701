// Text that a league or an applicant typed.
import { p } from '../components/elements.js';
import { loadStyle } from '../components/load_style.js';

loadStyle('/page/entries/entries.css');

/** The server's limit, in characters. */
export const longestText = 1000;

/** @param {string | undefined} text */
export const entryText = text => text && p({ class: 'entry-text', dir: 'auto' }, text);
