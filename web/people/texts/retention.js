// Texts about erasing people who have left.
import { translated } from '../../components/language.js';
import english from '../../texts/english/signed_in/retention.json' with { type: 'json' };

export const texts = translated('signed_in/retention', english);
