// Loads the styles of the People, Money and Join pages once.
import { loadStyle } from '../components/load_style.js';

loadStyle('/page/admin/people.css');
