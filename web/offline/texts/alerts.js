import { translated } from '../../components/language.js';
import english from '../../texts/english/public/alerts.json' with { type: 'json' };

export const texts = translated('public/alerts', english);
