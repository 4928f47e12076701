// Texts of two-step sign-in.
import { translated } from '../language.js';
import english from './factor.json' with { type: 'json' };

export const texts = translated('signed_in/factor', english);
