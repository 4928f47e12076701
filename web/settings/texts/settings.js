// Texts of Settings.
import { translated } from '../../components/language.js';
import english from '../../texts/english/signed_in/settings.json' with { type: 'json' };

export const texts = translated('signed_in/settings', english);
