// The texts of the rules page and of the notice about ties.
import { translated } from '../../components/language.js';
import english from '../../texts/english/signed_in/rules.json' with { type: 'json' };

export const texts = translated('signed_in/rules', english, { lowercase: text => text.toLowerCase() });
