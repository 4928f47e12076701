// German texts about squads.
import { many } from './grammar.js';

/** @typedef {typeof import('../../squads/texts/squads.js').texts} English */

/** @type {import('./translation.js').Translation<English>} */
export const squads = {
  theSquad: 'den Kader',
  team: 'Mannschaft',
  players: count => `${count} Spieler`,
  noPlayers: 'Noch keine Spieler. Fügen Sie den Kader ein oder melden Sie Spieler einzeln an.',
  register: 'Spieler anmelden',
  paste: 'Kader einfügen',
  edit: 'Bearbeiten',
  editPlayer: name => `${name} bearbeiten`,
  duplicate:
    'Dieser Spieler ist in der Liga möglicherweise schon erfasst. Ein Administrator kann die Einträge zusammenführen.',
  release: 'Spieler abmelden',
  confirmRelease: (name, team) => `${name} bei ${team} abmelden?`,
  registered: name => `${name} ist angemeldet.`,
  saved: name => `${name} gespeichert.`,
  released: name => `${name} wurde abgemeldet.`,
  name: 'Name',
  number: 'Rückennummer',
  optional: 'Optional',
  position: 'Position',
  positions: { '': 'Keine', GK: 'Torwart', DF: 'Abwehr', MF: 'Mittelfeld', FW: 'Angriff' },
  born: 'Geburtsdatum',
  bornOn: date => `geboren am ${date}`,
  wage: 'Wochengehalt',
  pasteLabel: 'Spieler, einer pro Zeile',
  /** Must stay readable by pasted_squad.js, which knows positions in English only. */
  pasteExample: 'Jan Schmidt\n7 Emre Yilmaz, MF\nAlex Richter, GK, 14.03.2011',
  pasteAudience: 'Namen werden veröffentlicht, sofern die Liga sie nicht ausblendet.',
  pasteHelp:
    'Nur der Name ist Pflicht. Sie können Rückennummer, Geburtsdatum und Position ergänzen: Torwart, Abwehr, Mittelfeld oder Angriff.',
  dateOrder: 'Wie sind die Geburtsdaten geschrieben?',
  dateOrders: {
    day: 'Tag zuerst: 03/04 ist der 3. April',
    month: 'Monat zuerst: 03/04 ist der 4. März'
  },
  ignored: columns => `Diese Spalten werden nicht importiert: ${columns.join(', ')}.`,
  preview: 'Vorschau',
  leftOut: count => `${many(count, 'Zeile wird', 'Zeilen werden')} ausgelassen.`,
  registerAll: count => `${count} Spieler anmelden`,
  nothingToRegister: 'Es gibt keine neuen Spieler anzumelden.',
  stoppedAt: (name, why) => `${name} und die übrigen Spieler wurden nicht angemeldet. ${why}`,
  registeredAll: count => `${count} Spieler angemeldet.`,
  problems: {
    noName: 'In dieser Zeile steht kein Name.',
    unknown: text => `„${text}“ wurde nicht erkannt. Korrigieren oder entfernen Sie die Angabe.`,
    notAName: text => `„${text}“ sieht nicht wie ein Name aus.`,
    date: 'Das Geburtsdatum ist kein gültiges Datum in der Vergangenheit.',
    number: highest => `Rückennummern reichen von 1 bis ${highest}.`,
    duplicate: 'Doppelt: steht bereits im Kader oder in dieser Liste.',
    numberTaken: (number, name) => `${name} hat bereits die Nummer ${number}.`,
    noFreeNumber: 'Alle Rückennummern sind vergeben.'
  }
};
