// The language of the page: the one that was chosen, else the first of the browser's languages that
// the page has texts for.
import { common } from './texts.js';

/** @type {Record<string, any>} */
let all = { en: common };
const key = 'touchline.language';

/** The languages there are: [['en', 'English'], …]. */
export const languages = () => Object.entries(all).map(([tag, x]) => [tag, x.name]);

const isKnown = tag => Object.hasOwn(all, tag);

function wanted() {
  const asked = new URLSearchParams(location.search).get('language');
  let chosen = null;
  try {
    chosen = localStorage.getItem(key);
  } catch {
    // Nothing was chosen.
  }
  const first = navigator.languages.map(x => x.slice(0, 2).toLowerCase()).find(isKnown);
  return [asked, chosen, first].find(x => x && isKnown(x)) ?? 'en';
}

/** "de". */
export let language = 'en';
/** The texts of the language: whoever uses them reads them anew each time. */
export let texts = all[language];

/** What the browser has of a language says how its region writes days: "de-AT". */
export const localeOf = () =>
  language === 'en'
    ? texts.locale
    : (navigator.languages.find(x => x.startsWith(language + '-')) ?? texts.locale);

/**
 * Replaces the common English texts. Call it before anything is drawn.
 * @param {Record<string, object>} translations By language tag; each has every name of `common`.
 */
export function offerLanguages(translations) {
  all = translations;
  language = wanted();
  texts = all[language];
  document.documentElement.lang = language;
}

/** Everything is said in another language from now on. */
export function speak(tag) {
  language = tag;
  texts = all[tag];
  document.documentElement.lang = tag;
  try {
    localStorage.setItem(key, tag);
  } catch {
    // Then it lasts until the page is loaded again.
  }
  dispatchEvent(new Event('touchline-language'));
}
