// Texts of the pages on which anyone can create a league.
import { translated } from '../../components/language.js';
import english from '../../texts/english/public/sign_up.json' with { type: 'json' };

export const texts = translated('public/sign_up', english);
