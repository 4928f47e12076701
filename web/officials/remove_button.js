// The cross that removes an item from a list.
import { button } from '../components/elements.js';
import { icon } from '../components/pieces.js';

/**
 * @param {string} words For screen readers.
 * @param {() => void} onClick
 */
export const removeButton = (words, onClick) =>
  button({ type: 'button', class: 'icon-button', 'aria-label': words, onClick }, icon('M6 6l12 12', 'M18 6L6 18'));
