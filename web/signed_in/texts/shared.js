// Texts that several admin pages use.
import { translated } from '../../components/language.js';
import { listed, many } from '../../texts/english_grammar.js';

export const texts = translated('shared', {
  clashes: count => many(count, 'clash', 'clashes'),
  competition: 'Competition',
  save: 'Save',
  saving: 'Saving…',
  cancel: 'Cancel',
  interrupted: 'The connection was interrupted. Try again.',
  failed: 'This was not saved. Try again.',
  part: (shown, all) =>
    `This page shows ${shown} of the league’s ${all} divisions and cups: the chosen one, and those that share its teams or grounds.`,
  partClashes: 'Too many share them to show all, so some double bookings may be missing.',
  findDivision: 'Find a division',
  foundDivisions: (shown, all) => `Showing ${shown} of ${all} divisions. Search by name or age group to see others.`,
  /** "Ash, Bay and Elm". */
  listed,
  remove: name => `Remove ${name}`,
  addTeam: 'Add a team…',
  addTeamTo: name => `Add a team to ${name}`,
  fixturesClash: count => `The fixtures have ${many(count, 'clash', 'clashes')}.`,
  showClashes: 'Show the clashes',
  findDates: 'Find new dates',
  newLeague: 'New league'
});
