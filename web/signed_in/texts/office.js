// Texts of the generated forms, and of what the pages of administrators, clubs and referees share.
import { translated } from '../../components/language.js';
import { scoreText } from '../../shared/words.js';
import english from '../../texts/english/signed_in/office.json' with { type: 'json' };

export const texts = translated('signed_in/office', english, { score: scoreText });
