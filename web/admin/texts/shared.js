// Texts that several admin pages use.
import { translated } from '../../components/language.js';
import { listed, many } from '../../texts/english_grammar.js';

export const texts = translated('shared', {
  clashes: count => many(count, 'clash', 'clashes'),
  competition: 'Competition',
  save: 'Save',
  saving: 'Saving…',
  cancel: 'Cancel',
  failed: 'This was not saved. Try again.',
  /** "Ash, Bay and Elm". */
  listed
});
