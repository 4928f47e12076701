// The language of the page, and its texts. docs/developer/web.md describes the files.
import { formatPhrase } from './phrase_format.js';
import common from './texts/common.json' with { type: 'json' };

/** @typedef {import('./phrase_format.js').Kinds} Kinds */
/** @typedef {Record<string, {name: string, folder?: string}>} Languages By tag. */

const storageKey = 'touchline.language';

/** @type {Languages} */
const all = { en: common };
/** @type {Record<string, any>} What has been loaded of the language: its parts, and "@and". */
let translation = {};
/** @type {(() => void)[]} Each writes one part's texts in the current language. */
const updates = [];
/** @type {Promise<void> | undefined} */
let signedInParts;
/** @type {Promise<void> | undefined} Undefined while only the first view's parts are there. */
let publicParts;

/** A tag, such as "de". */
export let language = 'en';

/** The texts that all pages share. */
export const texts = /** @type {SharedTexts} */ ({});

/**
 * Writes texts to `target`. A key such as "sent(name, count)" becomes a function.
 * @param {object} english
 * @param {object | undefined} own The same keys, or some of them, in the page's language.
 * @param {Kinds} kinds
 */
function fill(target, english, own, kinds) {
  for (const [code, pattern] of Object.entries(english)) {
    const [name, ...names] = code.split(/[(,)] ?/u);
    const text = own?.[code];
    if (typeof pattern === 'object') fill((target[name] ??= Array.isArray(pattern) ? [] : {}), pattern, text, kinds);
    else if (!code.endsWith(')')) target[code] = text ?? pattern;
    else
      target[name] = (...values) =>
        formatPhrase(
          { code, pattern, parameters: Object.fromEntries(names.map((x, i) => [x, values[i]])) },
          text ? { '@language': language, '@and': translation['@and'], [code]: text } : {},
          kinds
        );
  }
}

/**
 * A part's texts, which follow the language of the page.
 * @template {object} T
 * @param {string} part Its file in a language's folder, without ".json".
 * @param {T} english
 * @param {Kinds} [kinds]
 * @param {any} [target] The object that gets the texts.
 * @returns {Texts<T>}
 */
export function translated(part, english, kinds, target = {}) {
  const update = () => fill(target, english, translation[part], { ordinal: x => texts.ordinal(x), ...kinds });
  updates.push(update);
  update();
  return target;
}

/** @type {(part: string, english: object) => void} Adds a part to `texts`. */
export const addTexts = (part, english) => translated(part, english, {}, texts);

addTexts('public/common', common);

/** The languages on offer: [['en', 'English'], …]. */
export const languages = () => Object.entries(all).map(([tag, x]) => [tag, x.name]);

/** The address of a file of a language. English has none. */
export const languageFile = (name, tag = language) => all[tag].folder && `${all[tag].folder}/${name}.json`;

/** The browser's region decides how dates are written: "de-AT". */
export const localeOf = () =>
  language === 'en' ? texts.locale : (navigator.languages.find(x => x.startsWith(language + '-')) ?? texts.locale);

/** The language in the address, else the saved choice, else the first of the browser's that is on offer. */
function wanted() {
  const asked = new URLSearchParams(location.search).get('language');
  /** @type {string | null} */
  let chosen = null;
  try {
    chosen = localStorage.getItem(storageKey);
  } catch {
    // Nothing was chosen.
  }
  const preferred = navigator.languages.map(x => x.slice(0, 2).toLowerCase());
  return [asked, chosen, ...preferred].find(x => x && Object.hasOwn(all, x)) ?? 'en';
}

/** @param {string | undefined} file */
async function download(file) {
  if (!file) return {};
  const reply = await fetch(file);
  if (!reply.ok) throw new Error(`${file}: ${reply.status}`);
  return reply.json();
}

function setTranslation(parts) {
  translation = parts;
  for (const update of updates) update();
}

/** @param {string} tag If its texts cannot be loaded, the language stays as it is. */
async function use(tag) {
  const parts = await download(languageFile('public', tag)).catch(() => null);
  if (!parts) return;
  language = document.documentElement.lang = tag;
  publicParts = Promise.resolve();
  setTranslation(parts);
}

/**
 * Chooses the language. Wait for it before anything is drawn.
 * @param {Languages} translations The languages besides English.
 */
export function offerLanguages(translations) {
  Object.assign(all, translations);
  const tag = wanted();
  // The server writes the first view's parts into its page, which saves a request and the other parts.
  const written = document.querySelector(`meta[name="texts"][lang="${tag}"]`)?.getAttribute('content');
  if (!written) return use(tag);
  language = tag;
  setTranslation(JSON.parse(written));
  return Promise.resolve();
}

/** Loads the texts of the public pages beyond the first view. Wait for it before drawing those. */
export function loadPublicParts() {
  const tag = language;
  return (publicParts ??= download(languageFile('public')).then(
    parts => {
      if (tag === language) setTranslation({ ...translation, ...parts });
    },
    error => {
      if (tag === language) publicParts = undefined;
      throw error;
    }
  ));
}

/** Loads the signed-in pages' texts. Wait for it before importing those pages. */
export const loadParts = () =>
  (signedInParts ??= download(languageFile('signed_in')).then(
    parts => setTranslation({ ...translation, ...parts }),
    error => {
      signedInParts = undefined;
      throw error;
    }
  ));

/** Changes the language, and saves the choice. */
export async function speak(tag) {
  await use(tag);
  try {
    localStorage.setItem(storageKey, tag);
  } catch {
    // Then it lasts until the page is loaded again.
  }
  // The signed-in pages copy some texts when they are imported.
  if (signedInParts) {
    const address = new URL(location.href);
    address.searchParams.delete('language');
    history.replaceState(history.state, '', address);
    location.reload();
  }
  dispatchEvent(new Event('touchline-language'));
}
