// German texts about erasing people who have left.
import { many } from './grammar.js';

/** @typedef {typeof import('../../people/texts/retention.js').texts} English */

/** @type {import('./translation.js').Translation<English>} */
export const retention = {
  theSetting: 'die Aufbewahrungsfrist',
  help: 'Touchline kann Namen, Geburtsdaten und Kontaktangaben von Personen löschen, die die Liga verlassen haben. Ergebnisse und Tabellen bleiben unverändert.',
  period: 'Personenbezogene Daten nach dem Austritt aufbewahren',
  periodHelp: 'Sie werden 30 Tage vor jeder Löschung benachrichtigt. Eine Löschung lässt sich nicht rückgängig machen.',
  forEver: 'Unbegrenzt',
  months: count => many(count, 'Monat', 'Monate'),
  years: count => many(count, 'Jahr', 'Jahre'),
  savedOff: 'Gespeichert. Niemand wird automatisch gelöscht.',
  savedOn: period => `Gespeichert. Personen werden ${period} nach ihrem Austritt gelöscht.`,
  due: 'Zur Löschung vorgemerkt',
  dueHelp: 'Wer vor dem Termin in die Liga zurückkehrt, wird nicht gelöscht.',
  checking: 'Austritte werden geprüft …',
  nobodyDue: 'In den nächsten 30 Tagen steht keine Löschung an.',
  waiting: count =>
    `${many(count, 'weitere Person wird', 'weitere Personen werden')} aufgeführt, sobald diese gelöscht sind.`,
  dates: (left, erased) => `Ausgetreten am ${left}. Wird nach dem ${erased} gelöscht.`,
  erasing: 'Wird gerade gelöscht.',
  keep: 'Ein Jahr behalten',
  kept: 'Länger aufbewahrt',
  keptUntil: date => `Wird bis zum ${date} aufbewahrt.`,
  stopKeeping: 'Nicht mehr behalten',
  alreadyErased: 'Bereits gelöscht',
  showMore: count => `Weitere anzeigen (noch ${count})`,
  task: count => `${many(count, 'Person ist', 'Personen sind')} zur Löschung vorgemerkt`,
  taskHelp: date => `Sie haben die Liga verlassen. Die Löschung beginnt nach dem ${date}.`,
  viewList: 'Liste ansehen'
};
