// Loads the style sheet of the cup's pages together with their code.
import { loadStyle } from '../components/load_style.js';

/** Resolves when it has loaded. */
export const cupStyle = loadStyle('/page/cup/cup.css');
