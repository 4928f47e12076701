// Adds the texts of the public pages that are loaded on demand to `texts`.
import { addTexts, texts } from '../components/language.js';
import '../components/texts/account.js';
import english from './english/public/pages.json' with { type: 'json' };

addTexts('public/pages', english);

/** @param {string} name As the server stores it. */
texts.cup.group = name => name.replace(/^Group (\w+)$/u, texts.storedNames.group);
