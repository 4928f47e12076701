// The texts of a public page that is loaded on demand, so that they are not part of the first view.
import { texts } from '../components/language.js';

/**
 * Returns the texts in the page's current language. Call it in `FEATURE/texts/NAME.js`, and list the
 * German in `german/sections.js`.
 * @template {{}} T
 * @param {string} name
 * @param {T} english
 * @returns {T}
 */
export const section = (name, english) =>
  new Proxy(english, { get: (own, key) => (texts.sections?.[name] ?? own)[key] });
