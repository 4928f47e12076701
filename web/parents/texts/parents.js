// The texts of the page that a link for parents opens, and of the card that shares it.
import { translated } from '../../components/language.js';
import english from '../../texts/english/public/parents.json' with { type: 'json' };

export const texts = translated('public/parents', english);
