// The texts of a team's page, its next match and its calendar.
import { translated } from '../../components/language.js';
import english from '../../texts/english/public/team.json' with { type: 'json' };

export const texts = translated('public/team', english);
