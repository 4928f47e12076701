// Texts of the pages about club accounts.
import { translated } from '../../components/language.js';
import english from '../../texts/english/signed_in/treasury.json' with { type: 'json' };

export const texts = translated('signed_in/treasury', english);
