// Texts of Top scorers.
import { translated } from '../../components/language.js';
import english from '../../texts/english/public/scorers.json' with { type: 'json' };

export const texts = translated('public/scorers', english);
