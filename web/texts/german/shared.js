// German texts that several admin pages use.
import { clashes, listed } from './grammar.js';

/** @typedef {typeof import('../../signed_in/texts/shared.js').texts} English */

/** @type {import('./translation.js').Translation<English>} */
export const shared = {
  clashes,
  competition: 'Wettbewerb',
  save: 'Speichern',
  saving: 'Wird gespeichert …',
  part: (shown, all) =>
    `Diese Seite zeigt ${shown} der ${all} Staffeln und Pokale der Liga: die Auswahl und alle mit denselben Mannschaften oder Sportanlagen.`,
  partClashes: 'Es sind zu viele, um alle zu zeigen. Daher können Doppelbelegungen fehlen.',
  findDivision: 'Staffel suchen',
  foundDivisions: (shown, all) =>
    `${shown} von ${all} Staffeln werden angezeigt. Weitere finden Sie über den Namen oder die Altersklasse.`,
  cancel: 'Abbrechen',
  interrupted: 'Die Verbindung wurde unterbrochen. Versuchen Sie es noch einmal.',
  failed: 'Das Speichern ist fehlgeschlagen. Versuchen Sie es erneut.',
  listed,
  remove: name => `${name} entfernen`,
  addTeam: 'Mannschaft hinzufügen …',
  addTeamTo: name => `Mannschaft zu ${name} hinzufügen`,
  fixturesClash: count => `Der Spielplan hat ${clashes(count)}.`,
  showClashes: 'Terminkonflikte anzeigen',
  findDates: 'Neue Termine finden',
  newLeague: 'Neue Liga'
};
