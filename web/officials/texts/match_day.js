// Texts of officials' tools on match day.
import { translated } from '../../components/language.js';
import english from '../../texts/english/signed_in/match_day.json' with { type: 'json' };

export const texts = translated('signed_in/match_day', english);
