// Texts of live scores and line-ups.
import { translated } from '../../components/language.js';
import english from '../../texts/english/public/live.json' with { type: 'json' };

export const texts = translated('public/live', english);
