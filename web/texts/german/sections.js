// The German texts of the public pages that are loaded on demand, by the name of their module in
// a feature's texts/.
import { applying } from './applying.js';
import { home, notices, search } from './home.js';
import { install } from './install.js';
import { embed, match } from './match.js';
import { parents } from './parents.js';
import { signUp } from './sign_up.js';
import { team } from './team.js';

export const sections = { applying, embed, home, install, match, notices, parents, search, sign_up: signUp, team };
