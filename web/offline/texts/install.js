// Texts about installing the page as an app.
import { translated } from '../../components/language.js';
import english from '../../texts/english/public/install.json' with { type: 'json' };

export const texts = translated('public/install', english);
