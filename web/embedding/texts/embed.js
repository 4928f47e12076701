// Texts of the help for showing a table or matches on another website.
import { translated } from '../../components/language.js';
import english from '../../texts/english/public/embed.json' with { type: 'json' };

export const texts = translated('public/embed', english);
