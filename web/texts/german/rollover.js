// German texts of Start next season, and of ending a season.
import { listed, many, teams } from './grammar.js';

/** @typedef {typeof import('../../rollover/texts/rollover.js').texts} English */

/** @type {import('./translation.js').Translation<English>} */
export const rollover = {
  title: 'Nächste Saison starten',
  theSeason: 'die Saison',
  started: season => `Die Saison ${season} wurde bereits gestartet`,
  startedHelp: 'Öffnen Sie sie, um ihren Spielplan zu sehen oder die folgende Saison zu starten.',
  open: season => `${season} öffnen`,

  clubMates: (names, division) =>
    `${listed(names)} gehören zum selben Verein und spielen künftig gemeinsam in ${division}. Um sie zu trennen, gruppieren Sie eine der Mannschaften um.`,
  unfinishedCups: names =>
    `Noch nicht beendet: ${listed(names)}. Pokalergebnisse können Sie auch nach dem Start der nächsten Saison eintragen.`,
  unfinished: 'Die Saison ist noch nicht beendet',
  orEndNow: ' oder beenden Sie diese Staffeln jetzt.',
  openMatches: (division, count) => `${division}: ${many(count, 'ausstehendes Spiel', 'ausstehende Spiele')}`,
  enterResults: 'Tragen Sie die fehlenden Ergebnisse ein',
  how: 'Abschlusstabellen ermitteln',
  endings: {
    AS_IT_STANDS: 'Nach aktuellem Stand',
    ON_POINTS_PER_GAME: 'Nach Punkten pro Spiel (Quotientenregel)',
    WITHOUT_RESULT: 'Keine Abschlusstabellen: kein Auf- und Abstieg'
  },
  endingHelp:
    'Nicht ausgetragene Spiele werden annulliert. Bis zum Start der nächsten Saison können Sie eine Staffel wieder öffnen.',
  reason: 'Grund (optional)',
  end: count => `${many(count, 'Staffel', 'Staffeln')} beenden`,
  over: 'Die Saison ist beendet',
  overHelp: 'Die Abschlusstabellen aller Staffeln stehen fest.',

  step: (number, name) => `Schritt ${number} von 3: ${name}`,
  steps: ['Mannschaften', 'Termine', 'Spielplan'],
  teamsHelp: 'Das sind die Staffeln der nächsten Saison. Jede Mannschaft behält Kader, Sportplatz und Konten.',
  seasonName: 'Name der nächsten Saison',
  seasonNameHelp: 'Er erscheint in den Webadressen der Liga, zum Beispiel 2027-28.',
  useName: 'Diesen Namen verwenden',
  seasonIs: season => `Die nächste Saison heißt ${season}`,
  noPreview: 'Für die nächste Saison ist keine Vorschau möglich',
  planChanged: 'Die Liga hat sich seit der Vorschau geändert. Prüfen Sie die Mannschaften erneut.',
  cannotBeUndone:
    'Erst mit Ihrer Bestätigung wird gespeichert. Bis zum ersten Spiel können Sie den Start rückgängig machen.',
  division: (name, count) => `${name}: ${teams(count)}`,
  moves: {
    PROMOTED: 'Aufsteiger',
    RELEGATED: 'Absteiger',
    MOVED: 'Umgruppiert',
    JOINS: 'Neu',
    LEAVES: 'Scheidet aus'
  },
  finished: (position, division) => `${position} Platz in ${division}`,
  change: 'Ändern',
  changeLabel: name => `${name} ändern`,
  playsIn: name => `${name} spielt nächste Saison in`,
  leaves: 'Keiner Staffel (verlässt die Liga)',
  rename: 'Mannschaftsname in der nächsten Saison',
  apply: 'Übernehmen',
  leaving: 'Verlassen die Liga',
  addTeam: 'Neue Mannschaft hinzufügen',
  addTeamTo: division => `Neue Mannschaft zu ${division} hinzufügen`,
  newTeam: 'Name der Mannschaft',
  add: 'Mannschaft hinzufügen',
  reset: 'Meine Änderungen rückgängig machen',
  blocked: 'Bitte zuerst klären',
  check: 'Bitte prüfen, bevor Sie fortfahren',
  openTable: 'Tabelle öffnen',
  openPlayOff: 'Play-off öffnen',
  whereRelegated: 'Wohin steigen die Absteiger ab?',
  whereRelegatedHelp:
    'Für jede Mannschaft ist eine Staffel vorgeschlagen. Tippen Sie auf eine andere, um das zu ändern.',
  retry: 'Erneut versuchen',
  moreIssues: count => `Weitere, nicht angezeigte Probleme: ${count}.`,
  basicFixtures:
    'Diese Liga ist zu groß, um sie auf einmal zu planen. Jede Staffel erhält einen einfachen Spielplan an denselben Wochentagen ein Jahr später, den Sie danach ändern können.',
  toDates: 'Weiter zu den Terminen',
  datesHelp: 'Diese Termine beruhen auf der letzten Saison. Prüfen Sie die Spielpausen und die Spielplanregeln.',
  meetingsIn: division => `${division}: Jeder spielt gegen jeden`,
  confirm: season => `Saison ${season} starten`,
  confirming: 'Wird gestartet …',
  fromEntries: 'Die Antworten der Vereine und die angenommenen neuen Mannschaften sind übernommen.',
  remembered: 'Ihre Änderungen vom letzten Start dieser Saison sind übernommen. Prüfen Sie sie anhand der Tabellen.',
  notRemembered: problem => `Ihre Änderungen vom letzten Mal passen nicht mehr und wurden nicht übernommen. ${problem}`,

  undo: {
    title: 'Saisonstart rückgängig machen',
    submit: season => `Start von ${season} rückgängig machen`,
    busy: 'Wird rückgängig gemacht …',
    back: 'Zurück',
    discarded: 'Das wird verworfen',
    kept: 'Das bleibt erhalten',
    impossible: 'Es wurde nichts rückgängig gemacht',
    closed: season => `Die Ergebnisse von ${season} sind endgültig`,
    closedHelp: next =>
      `Um eines zu korrigieren, machen Sie den Start von ${next} rückgängig. Danach können Sie die Saison erneut starten.`,
    closedForGood: next => `Sie lassen sich nicht mehr ändern, weil ${next} begonnen hat.`,
    notStarted: season => `Die Saison ${season} wurde nicht gestartet`,
    currentIs: season => `Die laufende Saison ist ${season}.`,
    insteadOfRemoving:
      'Um den Start der Saison in allen Staffeln zurückzunehmen, machen Sie ihn stattdessen rückgängig.'
  }
};
