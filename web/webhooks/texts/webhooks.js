// Texts about webhooks.
import { translated } from '../../components/language.js';
import english from '../../texts/english/signed_in/webhooks.json' with { type: 'json' };

export const texts = translated('signed_in/webhooks', english);
