// Texts about quotas and suspended leagues.
import { translated } from '../../components/language.js';
import english from '../../texts/english/signed_in/quotas.json' with { type: 'json' };

export const texts = translated('signed_in/quotas', english);
