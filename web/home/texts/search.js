// Texts of the search page.
import { translated } from '../../components/language.js';
import english from '../../texts/english/public/search.json' with { type: 'json' };

export const texts = translated('public/search', english);
