// Loads the styles of the People, Money and Join pages once.
import { loadStyle } from '../components/load_style.js';

loadStyle('/page/signed_in/people.css');
