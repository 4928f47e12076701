// Texts of Start next season, and of ending a season.
import { translated } from '../../components/language.js';
import english from '../../texts/english/signed_in/rollover.json' with { type: 'json' };

export const texts = translated('signed_in/rollover', english);
