// Texts about deciding player registrations, and about age limits.
import { translated } from '../../components/language.js';
import english from '../../texts/english/signed_in/registrations.json' with { type: 'json' };

export const texts = translated('signed_in/registrations', english);
