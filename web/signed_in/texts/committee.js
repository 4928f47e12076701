// Texts of the committee roles.
import { translated } from '../../components/language.js';
import english from '../../texts/english/signed_in/committee.json' with { type: 'json' };

export const texts = translated('signed_in/committee', english);
