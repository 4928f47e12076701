// Texts of Entries, and of the form in which clubs confirm their teams.
import { translated } from '../../components/language.js';
import english from '../../texts/english/signed_in/entries.json' with { type: 'json' };

export const texts = translated('signed_in/entries', english);
