// The languages of the league's public pages.
import { english } from './english.js';
import { german } from './german.js';

export const translations = { en: english, de: german };
