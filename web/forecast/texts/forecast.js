// Texts of the forecast.
import { translated } from '../../components/language.js';
import english from '../../texts/english/public/forecast.json' with { type: 'json' };

export const texts = translated('public/forecast', english);
