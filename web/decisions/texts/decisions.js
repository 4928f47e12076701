// Texts of the forms for a team's departure, a merger and a cancelled entry.
import { translated } from '../../components/language.js';
import english from '../../texts/english/signed_in/decisions.json' with { type: 'json' };

export const texts = translated('signed_in/decisions', english);
