// Texts of Teams and clubs.
import { translated } from '../../components/language.js';
import english from '../../texts/english/signed_in/teams.json' with { type: 'json' };

export const texts = translated('signed_in/teams', english);
