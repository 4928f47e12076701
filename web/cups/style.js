// Loads the style sheet of the cup's pages together with their code.
import { loadStyle } from '../components/load_style.js';

loadStyle('/page/cups/cup.css');
