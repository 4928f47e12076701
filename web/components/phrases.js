// The server's errors and other sentences, in the language of the page.
import { language, languageFile, texts } from './language.js';
import { formatPhrase } from './phrase_format.js';
import { abortAfter } from './timeout.js';

/**
 * @typedef {object} PhraseRules
 * @property {import('./phrase_format.js').Kinds} kinds
 * @property {(import('./phrase_format.js').Phrase & {replaces?: string[]})[]} general Replace the
 *   text of an error that has no phrase of its own. Their codes are "error." and the error's code.
 *   `replaces` lists the codes of phrases that are too technical for the page.
 * @property {() => void} [onLoaded] Called when a language's patterns have arrived.
 */

const timeoutMs = 5000;

/** @type {PhraseRules} */
let rules = { kinds: {}, general: [] };
/** @type {Map<string, Record<string, string>>} By language. */
const patterns = new Map();
/** @type {Promise<unknown> | null} */
let loading = null;

/** @param {PhraseRules} own */
export function setPhraseRules(own) {
  rules = own;
}

/** Loads the patterns of the page's language, if it has any. Until they are there, English shows. */
export async function loadPhrases() {
  const tag = language;
  const file = languageFile('server');
  if (!file || patterns.has(tag)) return;
  loading ??= fetch(file, { signal: abortAfter(timeoutMs) })
    .then(async reply => {
      if (!reply.ok) return;
      patterns.set(tag, await reply.json());
      rules.onLoaded?.();
    })
    // The next call tries again.
    .catch(() => {})
    .finally(() => (loading = null));
  await loading;
}

/**
 * @param {string | import('./phrase_format.js').Phrase | undefined} phrase Or its JSON.
 * @param {string} [fallback] The English text, for a sentence that has no phrase.
 * @returns {string}
 */
export function phraseText(phrase, fallback = '') {
  if (!phrase) return fallback;
  loadPhrases();
  const parsed = typeof phrase === 'string' ? JSON.parse(phrase) : phrase;
  return formatPhrase(parsed, patterns.get(language), rules.kinds);
}

/**
 * @param {{code?: string, detail?: string, phrase?: import('./phrase_format.js').Phrase}} problem
 * @returns {string}
 */
export const problemText = problem =>
  phraseText(
    rules.general.find(x => x.replaces?.includes(problem.phrase?.code ?? '')) ??
      problem.phrase ??
      rules.general.find(x => x.code === `error.${problem.code}`),
    problem.detail
  );

/**
 * The JSON of a reply. If the request failed, `detail` is what to tell the user.
 * @param {Response} reply
 * @returns {Promise<any>}
 */
export async function bodyOf(reply) {
  const body = await reply.json().catch(() => ({}));
  if (reply.ok) return body;
  await loadPhrases();
  return { ...body, detail: problemText(body) || texts.status() };
}
