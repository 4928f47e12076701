// Texts of the import dialog.
import { translated } from '../../components/language.js';
import english from '../../texts/english/signed_in/imports.json' with { type: 'json' };

export const texts = translated('signed_in/imports', english);
