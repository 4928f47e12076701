// German texts of the History page.

/** @typedef {typeof import('../../history/texts/history.js').texts} English */

/** @type {import('./translation.js').Translation<English>} */
export const history = {
  title: 'Verlauf der Änderungen',
  theHistory: 'den Verlauf der Änderungen',
  division: 'Staffel',
  allDivisions: 'Ganze Liga',
  none: 'Noch keine Änderungen',
  noneYet: 'Hier werden Ergebnisse, Entscheidungen und andere Änderungen aufgeführt.',
  older: 'Ältere Einträge anzeigen',
  unknownAccount: 'Kommandozeile',
  reason: reason => `Grund: ${reason}`,
  showDetails: 'Details anzeigen',
  undo: 'Rückgängig machen',
  undoOf: sentence => `Rückgängig machen: ${sentence}`,
  undone: 'Rückgängig gemacht',
  undoing: 'Macht einen früheren Eintrag rückgängig',
  obstacles: {
    CHANGED_SINCE: 'Das wurde inzwischen erneut geändert. Machen Sie zuerst die spätere Änderung rückgängig.',
    CLOSED: 'Das lässt sich nicht mehr rückgängig machen, weil die Play-offs oder die nächste Saison begonnen haben.',
    TOO_MANY_MATCHES: 'Diese Änderung betrifft zu viele Spiele, um sie in einem Schritt rückgängig zu machen.'
  }
};
