// Texts of the Sponsors tab of the Money page.
import { translated } from '../../components/language.js';
import english from '../../texts/english/signed_in/money.json' with { type: 'json' };

export const texts = translated('signed_in/money', english);
