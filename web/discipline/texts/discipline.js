// Texts of the Discipline page.
import { translated } from '../../components/language.js';
import english from '../../texts/english/signed_in/discipline.json' with { type: 'json' };

export const texts = translated('signed_in/discipline', english);
