// Adds the public texts about cups to `texts`.
import { addTexts, texts } from '../components/language.js';
import english from './english/public/cup.json' with { type: 'json' };

addTexts('public/cup', english);

/** @param {string} name As the server stores it. */
texts.cup.group = name => name.replace(/^Group (\w+)$/u, texts.storedNames.group);
