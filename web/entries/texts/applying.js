// Texts of the public entry form, and of an applicant's own page.
import { translated } from '../../components/language.js';
import english from '../../texts/english/public/applying.json' with { type: 'json' };

export const texts = translated('public/applying', english);
