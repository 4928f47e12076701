// The languages of the league's public pages. Only English is part of the first view.
import { english } from './english.js';

export const translations = {
  en: english,
  de: { name: 'Deutsch', load: async () => (await import('./german.js')).german }
};
