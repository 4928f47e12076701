// Adds to `texts` what the pages that are loaded on demand share.
import { addTexts } from '../components/language.js';
import english from './english/public/pages.json' with { type: 'json' };

addTexts('public/pages', english);
