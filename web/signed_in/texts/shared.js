// Texts that several admin pages use.
import { translated } from '../../components/language.js';
import english from '../../texts/english/signed_in/shared.json' with { type: 'json' };

export const texts = translated('signed_in/shared', english);
