// Texts about appointing referees, and about the dates on which they are unavailable.
import { translated } from '../../components/language.js';
import english from '../../texts/english/signed_in/referees.json' with { type: 'json' };

export const texts = translated('signed_in/referees', english);
