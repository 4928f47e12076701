// Texts of the choice of what visitors see of a competition.
import { translated } from '../../components/language.js';
import english from '../../texts/english/signed_in/publishing.json' with { type: 'json' };

export const texts = translated('signed_in/publishing', english);
