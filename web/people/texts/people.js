// Texts of the People page.
import { translated } from '../../components/language.js';
import english from '../../texts/english/signed_in/people.json' with { type: 'json' };

export const texts = translated('signed_in/people', english);
