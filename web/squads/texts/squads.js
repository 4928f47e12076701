// Texts about squads.
import { translated } from '../../components/language.js';
import { many } from '../../texts/english_grammar.js';

export const texts = translated('squads', {
  theSquad: 'the squad',
  team: 'Team',
  players: count => many(count, 'player'),
  noPlayers: 'No players yet. Paste the squad, or register players one at a time.',
  register: 'Register player',
  paste: 'Paste squad',
  edit: 'Edit',
  editPlayer: name => `Edit ${name}`,
  duplicate: 'This player may already be on record in the league. An administrator can merge the records.',
  release: 'Release player',
  confirmRelease: (name, team) => `Release ${name} from ${team}?`,
  registered: name => `${name} is registered.`,
  saved: name => `${name} saved.`,
  released: name => `${name} has been released.`,
  name: 'Name',
  number: 'Shirt number',
  optional: 'Optional',
  position: 'Position',
  positions: { '': 'None', GK: 'Goalkeeper', DF: 'Defender', MF: 'Midfielder', FW: 'Forward' },
  born: 'Date of birth',
  bornOn: date => `born ${date}`,
  wage: 'Weekly wage',
  pasteLabel: 'Players, one per line',
  /** Must stay readable by pasted_squad.js, which knows positions in English only. */
  pasteExample: 'Jo Smith\n7 Sam Okafor, midfielder\nAlex Reid, GK, 14/03/2011',
  pasteAudience: 'Names are published unless the league hides them.',
  pasteHelp: 'Only the name is required. You can add a shirt number, position and date of birth.',
  dateOrder: 'How are the dates written?',
  dateOrders: { day: 'Day first: 03/04 is 3 April', month: 'Month first: 03/04 is 4 March' },
  ignored: columns => `These columns are not imported: ${columns.join(', ')}.`,
  preview: 'Preview',
  leftOut: count => `${many(count, 'line')} will be left out.`,
  registerAll: count => `Register ${many(count, 'player')}`,
  nothingToRegister: 'There are no new players to register.',
  stoppedAt: (name, why) => `${name} and the remaining players were not registered. ${why}`,
  registeredAll: count => `${many(count, 'player')} registered.`,
  problems: {
    noName: 'There is no name on this line.',
    unknown: text => `“${text}” was not recognised. Correct or remove it.`,
    notAName: text => `“${text}” does not look like a name.`,
    date: 'The date of birth is not a valid past date.',
    number: highest => `Shirt numbers run from 1 to ${highest}.`,
    duplicate: 'Duplicate: already in the squad or in this list.',
    numberTaken: (number, name) => `${name} already has number ${number}.`,
    noFreeNumber: 'All shirt numbers are taken.'
  }
});
