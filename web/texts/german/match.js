// German texts of a match's page, and of the help for embedding.
import { points } from './grammar.js';

/** @type {import('./translation.js').Translation<typeof import('../../results/texts/match.js').texts>} */
export const match = {
  awardedTo: team => `Für ${team} gewertet`,
  lostByBoth: 'Für beide Mannschaften als verloren gewertet',
  playedWithoutResult: 'Dieses Spiel wurde ausgetragen. Das Ergebnis wird nicht veröffentlicht.',
  theMatch: 'das Spiel',
  none: 'Spiel nicht gefunden',
  noneHelp: 'Dieses Spiel steht nicht im Spielplan dieser Saison. Vielleicht wurde es gelöscht.',
  lineUps: 'Aufstellungen',
  goals: 'Tore',
  penalty: 'Elfmeter',
  ownGoal: 'Eigentor',
  unnamed: 'Tor',
  place: (place, count, isTied) => `${place}. Platz${isTied ? ' (geteilt)' : ''}, ${points(count)}`,
  others: 'Weitere Begegnungen in dieser Saison'
};

/** @type {import('./translation.js').Translation<typeof import('../../embedding/texts/embed.js').texts>} */
export const embed = {
  table: 'Diese Tabelle auf Ihrer Website anzeigen',
  bracket: 'Diesen Turnierbaum auf Ihrer Website anzeigen',
  groups: 'Diese Gruppen auf Ihrer Website anzeigen',
  fixtures: 'Diese Spiele auf Ihrer Website anzeigen',
  help: 'Fügen Sie diesen Code in das HTML Ihrer Seite ein. Die Anzeige aktualisiert sich automatisch.'
};
