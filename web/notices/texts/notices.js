// Texts of a league's notices, its privacy notice and its legal notice.
import { translated } from '../../components/language.js';
import english from '../../texts/english/public/notices.json' with { type: 'json' };

export const texts = translated('public/notices', english);
