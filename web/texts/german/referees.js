// German texts about appointing referees, and about the dates on which they are unavailable.
import { many, matches } from './grammar.js';

const changes = count => many(count, 'Änderung', 'Änderungen');

/** @typedef {typeof import('../../referees/texts/referees.js').texts} English */

/** @type {import('./translation.js').Translation<English>} */
export const referees = {
  title: 'Schiedsrichter ansetzen',
  refereesOn: date => `Schiedsrichter am ${date}`,
  theMatchday: 'den Spieltag',
  matchday: 'Spieltag',
  before: 'Voriger Spieltag',
  after: 'Nächster Spieltag',
  progress: (done, all) => `${done} von ${all} besetzt`,
  noMatches: 'Kein Spiel braucht einen Schiedsrichter',
  noMatchesHelp: 'Hier stehen Spiele, die einen Termin und noch kein Ergebnis haben.',
  toFixtures: 'Zum Spielplan',
  noReferees: 'Noch keine Schiedsrichter',
  noRefereesHelp: 'Laden Sie zuerst Ihre Schiedsrichter ein. Diese können dann ihre Sperrtermine eintragen.',
  invite: 'Schiedsrichter einladen',
  linkHelp: 'Einen ganzen Spieltag besetzen und sehen, wer verhindert ist',
  unappointed: count => `${matches(count)} in den nächsten 7 Tagen ohne Schiedsrichter`,

  label: 'Schiedsrichter',
  labelOf: match => `Schiedsrichter für ${match}`,
  nobody: 'Kein Schiedsrichter',
  groups: { free: 'Verfügbar', doubtful: 'Vor der Ansetzung prüfen', others: 'Andere Konten' },
  option: (name, count, findings) => `${name} (${[matches(count), ...findings].join(', ')})`,
  findings: {
    unavailable: 'verhindert',
    declined: 'hat dieses Spiel abgelehnt',
    busy: match => `auch bei ${match}`,
    connected: club => `Vereinsvertreter von ${club}`
  },
  unsaved: 'Noch nicht gespeichert',
  saving: 'Wird gespeichert …',
  waiting: 'Wartet auf eine Verbindung',
  notSaved: reason => `Nicht gespeichert. ${reason}`,

  suggest: 'Schiedsrichter vorschlagen',
  suggested: 'Bitte Vorschläge prüfen und speichern.',
  unfilled: count => `Für ${matches(count)} ist kein Schiedsrichter frei.`,
  save: count => `${changes(count)} speichern`,
  discard: 'Verwerfen',
  saved: count => `${changes(count)} gespeichert.`,
  failed: count => `${changes(count)} nicht gespeichert. Der Grund steht beim Spiel.`,
  switchOn: 'Schiedsrichteransetzungen verwenden',
  appointed: name => `${name} wurde angesetzt.`,

  referees: 'Schiedsrichter',
  load: (today, season) => `${matches(today)} an diesem Tag, ${season} in dieser Saison`,
  unavailable: 'Verhindert',
  editDates: 'Sperrtermine',
  editDatesOf: name => `Sperrtermine von ${name}`,

  availability: {
    title: 'Sperrtermine',
    theDates: 'die Sperrtermine',
    help: 'Teilen Sie der Liga mit, wann Sie kein Spiel leiten können. Nur Sie und die Liga sehen diese Termine.',
    none: 'Keine Sperrtermine.',
    period: (first, last) => `${first} bis ${last}`,
    add: 'Sperrtermin hinzufügen',
    start: 'Erster Tag',
    end: 'Letzter Tag (optional)',
    save: 'Sperrtermin speichern',
    cancel: 'Abbrechen',
    remove: 'Entfernen',
    removeOf: dates => `${dates} entfernen`,
    appointed: 'Wenn Sie an einem dieser Tage schon angesetzt sind, lehnen Sie das Spiel bitte auch ab.'
  }
};
