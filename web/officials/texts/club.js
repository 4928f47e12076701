// Texts of the pages for club officials and referees.
import { translated } from '../../components/language.js';
import { scoreText } from '../../shared/words.js';
import english from '../../texts/english/signed_in/club.json' with { type: 'json' };

export const texts = translated('signed_in/club', english, { score: scoreText });
