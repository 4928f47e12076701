// Texts about joining leagues, and about making a league public.
import { translated } from '../../components/language.js';
import english from '../../texts/english/signed_in/joining.json' with { type: 'json' };

export const texts = translated('signed_in/joining', english);
