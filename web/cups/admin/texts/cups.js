// Texts of Create cup and of a cup's admin page.
import { translated } from '../../../components/language.js';
import english from '../../../texts/english/signed_in/cups.json' with { type: 'json' };

export const texts = translated('signed_in/cups', english);
