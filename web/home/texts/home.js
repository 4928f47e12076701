// Texts of a league's home page.
import { translated } from '../../components/language.js';
import english from '../../texts/english/public/home.json' with { type: 'json' };

export const texts = translated('public/home', english);
