// Texts of the list of seasons.
import { translated } from '../../components/language.js';
import english from '../../texts/english/public/seasons.json' with { type: 'json' };

export const texts = translated('public/seasons', english);
