// Adds the texts about signing in to `texts`. The first view does not need them.
import { addTexts } from '../language.js';
import english from './account.json' with { type: 'json' };

addTexts('public/account', english);
