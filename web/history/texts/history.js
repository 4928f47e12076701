// Texts of the History page. The sentences of its entries come from the server.
import { translated } from '../../components/language.js';

export const texts = translated('history', {
  title: 'History',
  theHistory: 'the history',
  division: 'Division',
  allDivisions: 'Whole league',
  none: 'No changes yet',
  noneYet: 'Results, decisions and other changes will be listed here.',
  older: 'Show older entries',
  unknownAccount: 'Command line',
  reason: reason => `Reason: ${reason}`,
  showDetails: 'Show details',
  undo: 'Undo',
  undoOf: sentence => `Undo: ${sentence}`,
  undone: 'Undone',
  undoing: 'Undoes an earlier entry',
  /** Why there is no Undo button, by an entry's state. */
  obstacles: {
    CHANGED_SINCE: 'This has changed since. Undo the later change first.',
    CLOSED: 'This cannot be undone, because the play-offs or the next season have begun.',
    TOO_MANY_MATCHES: 'This changed too many matches to be undone in one step.'
  }
});
