// Texts of a season's calendar and its scheduling rules.
import { translated } from '../../components/language.js';
import english from '../../texts/english/signed_in/calendar.json' with { type: 'json' };

export const texts = translated('signed_in/calendar', english);
