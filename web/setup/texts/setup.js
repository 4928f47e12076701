// Texts of the pages that set a league up: New league, and the forms that it shares with others.
import { translated } from '../../components/language.js';
import english from '../../texts/english/signed_in/setup.json' with { type: 'json' };

export const texts = translated('signed_in/setup', english);
