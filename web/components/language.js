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
  language === 'en' ? texts.locale : (navigator.languages.find(x => x.startsWith(language + '-')) ?? texts.locale);

/** @param {string} tag If its texts cannot be loaded, the language stays as it is. */
async function use(tag) {
  const loaded = all[tag].load ? await all[tag].load().catch(() => null) : all[tag];
  if (!loaded) return;
  language = tag;
  texts = loaded;
  document.documentElement.lang = tag;
}

/**
 * Replaces the common English texts. Wait for it before anything is drawn.
 * @param {Record<string, object>} translations By language tag. Each has every name of `common`, or
 *   only `name` and a function `load` that fetches them.
 */
export function offerLanguages(translations) {
  all = translations;
  texts = all[language];
  return use(wanted());
}

/** @type {Record<string, any> | null} The texts of code that is loaded later, by part. */
let parts = null;

/**
 * Loads the texts of the code that is about to be imported, which then calls `translated`.
 * @param {Record<string, () => Promise<{parts: object}>>} loaders By language tag; none for English.
 */
export async function loadParts(loaders) {
  parts ??= (await loaders[language]?.())?.parts ?? {};
}

/**
 * A part's texts in the language of the page.
 * @template T
 * @param {string} part
 * @param {T} english
 * @returns {T}
 */
export const translated = (part, english) => parts?.[part] ?? english;

/** Everything is said in another language from now on. */
export async function speak(tag) {
  await use(tag);
  try {
    localStorage.setItem(key, tag);
  } catch {
    // Then it lasts until the page is loaded again.
  }
  // Modules that called `translated` keep their texts until they are loaded again.
  if (parts) {
    const address = new URL(location.href);
    address.searchParams.delete('language');
    history.replaceState(history.state, '', address);
    location.reload();
  }
  dispatchEvent(new Event('touchline-language'));
}
