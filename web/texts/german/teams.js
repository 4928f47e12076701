// German texts of Teams and clubs.
import { listed, many } from './grammar.js';

/** @typedef {typeof import('../../teams/texts/teams.js').texts} English */

/** @type {import('./translation.js').Translation<English>} */
export const teams = {
  title: 'Mannschaften und Vereine',
  theTeams: 'die Mannschaften',
  tabs: { teams: 'Mannschaften', clubs: 'Vereine', grounds: 'Sportplätze' },
  pastSeason: 'Dies ist eine vergangene Saison. ',
  openNewest: season => `Mannschaften in der Saison ${season} ändern`,
  edit: 'Bearbeiten',
  editLabel: name => `${name} bearbeiten`,
  saved: name => `${name} gespeichert.`,
  removed: name => `${name} entfernt.`,

  teamName: 'Name der Mannschaft',
  renamed: (before, after) => `${before} heißt jetzt ${after}. In früheren Saisons bleibt der alte Name erhalten.`,
  homeGround: 'Heimplatz',
  noGround: 'Kein Sportplatz',
  newGround: 'Neuer Sportplatz …',
  squad: 'Kader',
  withdraw: 'Aus der Saison zurückziehen',
  withdrawn: 'Zurückgezogen',
  withoutMatches: 'Noch keine Spiele',
  noTeams: 'Diese Staffel hat noch keine Mannschaften.',
  addTeams: 'Mannschaften hinzufügen',
  addTeamsTo: division => `Mannschaften zu ${division} hinzufügen`,
  newTeams: 'Neue Mannschaften',
  newTeamsHelp: 'Eine Mannschaft pro Zeile. Hinter einer Mannschaft kann ihr Sportplatz stehen.',
  exists: name => `In der Liga gibt es bereits eine Mannschaft namens ${name}. Wählen Sie einen anderen Namen.`,
  added: names => `${listed(names)} hinzugefügt.`,
  sharesGround: (team, ground) => `${team} erhält den Heimplatz ${ground}.`,
  addMatches: 'Spiele hinzufügen',
  addMatchesFor: team => `Spiele für ${team} hinzufügen`,
  draftFor: division => `Spielplan für ${division} entwerfen`,
  acceptFixtures: 'Spielplan übernehmen',
  fixturesSaved: division => `Spielplan für ${division} gespeichert.`,

  move: 'In andere Staffel umgruppieren',
  moveTo: 'Neue Staffel',
  dates: 'Spieltermine',
  takePlace: team => `Platz von ${team} übernehmen`,
  findDatesLater: 'Termine danach suchen',
  reason: 'Grund (optional)',
  previewMove: 'Vorschau anzeigen',
  confirmMove: 'Mannschaft umgruppieren',

  teams: 'Mannschaften',
  noTeamsInGroup: 'Keine Mannschaften',
  addClub: 'Verein hinzufügen',
  clubsHelp: 'Ein Verein fasst seine Mannschaften zusammen, sodass ein Vereinsvertreter alle verwalten kann.',
  withoutClub: names => `Ohne Verein: ${listed(names)}.`,
  removeClub: 'Verein entfernen',
  askRemoveClub: name => `${name} entfernen? Die Mannschaften des Vereins bleiben in der Liga.`,

  addGround: 'Sportplatz hinzufügen',
  groundsHelp:
    'Tragen Sie die Sportplätze ein, die sich Mannschaften teilen, damit sich ihre Heimspiele nicht überschneiden.',
  address: 'Adresse (optional)',
  closed: 'Platzsperren',
  closedPart: 'Gesperrt ist',
  wholeGround: 'Ganzer Sportplatz',
  addClosed: 'Platzsperre hinzufügen',
  pitches: count => many(count, 'Spielfeld', 'Spielfelder'),
  closures: count => many(count, 'Platzsperre', 'Platzsperren'),
  removeGround: 'Sportplatz entfernen',
  askRemoveGround: name => `${name} entfernen? Die Mannschaften, die dort spielen, haben dann keinen Heimplatz mehr.`
};
