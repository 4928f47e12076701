// Texts of Positions by round.
import { translated } from '../../components/language.js';
import english from '../../texts/english/public/positions.json' with { type: 'json' };

export const texts = translated('public/positions', english);
