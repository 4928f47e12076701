// German texts that several admin pages use.
import { clashes, listed } from './grammar.js';

/** @typedef {typeof import('../../admin/texts/shared.js').texts} English */

/** @type {import('./translation.js').Translation<English>} */
export const shared = {
  clashes,
  competition: 'Wettbewerb',
  save: 'Speichern',
  saving: 'Wird gespeichert …',
  cancel: 'Abbrechen',
  failed: 'Das Speichern ist fehlgeschlagen. Versuchen Sie es erneut.',
  listed
};
