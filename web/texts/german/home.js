// German texts of a league's home page, its notices and the search.

/** @type {import('./translation.js').Translation<typeof import('../../home/texts/home.js').texts>} */
export const home = {
  theLeague: 'die Liga',
  notices: 'Mitteilungen',
  allNotices: 'Alle Mitteilungen',
  writeNotice: 'Mitteilung schreiben',
  entriesOpen: 'Die Anmeldung ist geöffnet',
  enter: 'Mannschaft anmelden',
  findTeam: 'Mannschaft finden',
  next: 'Nächste Spiele',
  results: 'Letzte Ergebnisse',
  allMatches: 'Alle Spiele',
  fullTable: teams => `Ganze Tabelle (${teams} Mannschaften)`,
  table: 'Tabelle und Form',
  fixturesOnly: 'Staffeln, die nur den Spielplan veröffentlichen',
  cups: 'Pokale',
  wonBy: team => `Sieger: ${team}`,
  finished: 'Beendet',
  more: count => `Hier nicht angezeigte Staffeln und Pokale: ${count}.`,
  search: 'Mannschaft suchen',
  noSeason: 'Noch kein Spielplan',
  noSeasonHelp: 'Spiele, Ergebnisse und Tabellen erscheinen hier, sobald die Saison eingerichtet ist.',
  setUp: 'Saison einrichten'
};

/** @type {import('./translation.js').Translation<typeof import('../../notices/texts/notices.js').texts>} */
export const notices = {
  title: 'Mitteilungen',
  theNotices: 'die Mitteilungen',
  clubsOnly: 'Nur für Vereine',
  older: 'Ältere Mitteilungen anzeigen',
  none: 'Noch keine Mitteilungen',
  noneHelp: 'Hier erscheinen Neuigkeiten der Ligaleitung.',
  toLeague: 'Zur Startseite der Liga',
  privacy: 'Datenschutzerklärung',
  legal: 'Impressum',
  theText: 'den Text',
  unpublished: 'Nicht veröffentlicht',
  unpublishedHelp: 'Die Liga hat diesen Text nicht veröffentlicht. Bitte wenden Sie sich an die Ligaleitung.'
};

/** @type {import('./translation.js').Translation<typeof import('../../home/texts/search.js').texts>} */
export const search = {
  title: 'Liga oder Mannschaft finden',
  label: 'Liga, Verein oder Mannschaft',
  submit: 'Suchen',
  theResults: 'die Treffer',
  leagues: 'Ligen',
  teams: 'Mannschaften',
  found: (count, hasMore) => (hasMore ? `Die ersten ${count} Treffer werden angezeigt.` : `${count} Treffer.`),
  more: 'Mehr anzeigen',
  nothing: 'Nichts gefunden',
  nothingHelp:
    'Prüfen Sie die Schreibweise oder verwenden Sie weniger Wörter. Private Ligen erscheinen erst nach der Anmeldung.',
  showAll: 'Alle Ligen anzeigen',
  noLeagues: 'Noch keine öffentlichen Ligen',
  noLeaguesHelp: 'Wenn Ihre Liga privat ist, melden Sie sich an, um sie zu sehen.',
  signIn: 'Anmelden'
};
