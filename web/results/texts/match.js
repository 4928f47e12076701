// Texts of a match's page.
import { translated } from '../../components/language.js';
import english from '../../texts/english/public/match.json' with { type: 'json' };

export const texts = translated('public/match', english);
