// Texts of the forms for notices, the privacy notice and the legal notice.
import { translated } from '../../../components/language.js';
import english from '../../../texts/english/signed_in/notices.json' with { type: 'json' };

export const texts = translated('signed_in/notices', english);
