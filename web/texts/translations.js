// Adds the first view's texts to `texts`, and lists the languages.
import { addTexts, texts } from '../components/language.js';
import english from './english/public/first_view.json' with { type: 'json' };

addTexts('public/first_view', english);

// The server stores the names that it gives to rounds and sections in English.
const names = texts.storedNames;
texts.round = name =>
  name
    .replace(/^(?:Matchday|Round) (\d+)$/u, names.round)
    .replace(/^Semi-?finals?/iu, names.semiFinal)
    .replace(/^Final$/iu, names.final);
texts.table.section = name =>
  name
    .replace(/^Top half$/u, names.topHalf)
    .replace(/^Bottom half$/u, names.bottomHalf)
    .replace(/^Part (\d+)$/u, names.part);

/** @type {import('../components/language.js').Languages} cmake/page_texts.cmake fills it in. */
export const translations = {
  // @page_languages@
};
