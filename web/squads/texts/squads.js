// Texts about squads.
import { translated } from '../../components/language.js';
import english from '../../texts/english/signed_in/squads.json' with { type: 'json' };

export const texts = translated('signed_in/squads', english);
