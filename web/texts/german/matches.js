// German texts of This week, Fixtures and a match's actions.
import { scoreText } from '../../shared/words.js';
import { clashes, many, matches as matchCount, matchesWill } from './grammar.js';

const leagueMatches = count => many(count, 'Ligaspiel', 'Ligaspiele');
const counted = count => (count === 1 ? 'Spiel' : matchCount(count));

/** @typedef {typeof import('../../fixtures/texts/matches.js').texts} English */

/** @type {import('./translation.js').Translation<English>} */
export const matches = {
  division: 'Staffel',
  theMatches: 'die Spiele',
  noFixtures: 'Noch kein Spielplan',
  noFixturesHelp:
    'Fügen Sie die Mannschaften jeder Staffel hinzu und entwerfen Sie dann auf derselben Seite den Spielplan.',
  toTeams: 'Zu „Mannschaften und Vereine“',
  noDate: 'Ohne Termin',
  decider: 'Entscheidungsspiel',
  playOff: 'Play-off',
  notCounted: 'Ohne Wertung',
  clash: 'Terminkonflikt',
  reason: 'Grund (optional)',
  date: 'Datum',
  time: 'Anstoß',

  week: {
    title: 'Diese Woche',
    before: 'Vorherige Woche',
    after: 'Nächste Woche',
    current: 'Aktuelle Woche',
    progress: (done, all) => (done === all ? 'Kein Ergebnis fehlt' : `${done} von ${all} eingetragen`),
    keys: 'Tippen Sie für jede Mannschaft eine Ziffer. Ergebnisse werden bei der Eingabe gespeichert.',
    postponeAll: 'Alle absetzen',
    postponeAllOn: date => `Alle Spiele am ${date} absetzen`,
    table: 'Tabelle',
    played: 'Sp',
    points: 'Pkt',
    toTable: 'Ganze Tabelle'
  },

  row: {
    goalsOf: (team, other) => `Tore für ${team} gegen ${other}`,
    more: match => `Aktionen für ${match}`,
    twoResults: 'Jemand anderes hat ein Ergebnis eingetragen.',
    notSaved: 'Nicht gespeichert.',
    recordedMeanwhile: (theirs, yours) =>
      `Das gespeicherte Ergebnis ist ${scoreText(theirs)}. Sie haben ${scoreText(yours)} eingegeben.`,
    save: score => `${scoreText(score)} speichern`,
    keep: score => `${scoreText(score)} beibehalten`,
    waitsHere: 'Wartet auf Verbindung',
    saving: 'Wird gespeichert …',
    saved: 'Gespeichert',
    oneSide: 'Geben Sie die Tore der anderen Mannschaft ein.',
    undo: 'Rückgängig machen',
    ask: name => `Noch kein Ergebnis. Bei ${name} nachfragen`,
    accept: score => `${scoreText(score)} übernehmen`,
    tenOrMore: '10 oder mehr Tore',
    typeBoth: 'Geben Sie die Tore beider Mannschaften ein und speichern Sie dann.',
    notSavedYet: 'Noch nicht gespeichert.',
    whichScore: 'Sie haben drei Ziffern eingegeben. Welches Ergebnis meinen Sie?',
    addExtraTime: 'Verlängerung eintragen',
    addShootout: 'Elfmeterschießen eintragen',
    cancel: 'Abbrechen'
  },

  attention: {
    title: 'Zu erledigen',
    seasonOver: 'Die Saison ist beendet',
    seasonOverHelp: 'Prüfen Sie Auf- und Absteiger und erstellen Sie dann den Spielplan der nächsten Saison.',
    nextSeason: 'Nächste Saison starten',
    missing: count => `${matchCount(count)} aus anderen Wochen ohne Ergebnis`,
    enterResults: 'Ergebnisse eintragen',
    undated: count => `${matchCount(count)} ohne Termin`,
    clashes,
    showMatches: 'Spiele anzeigen',
    correct: score => `Auf ${scoreText(score)} korrigieren`,
    grant: 'Genehmigen',
    refuse: 'Ablehnen',
    granted: match => `Antrag für ${match} genehmigt.`,
    ineligible: (team, player, why) =>
      `${team} hat einen nicht spielberechtigten Spieler aufgestellt: ${player} (${why}).`,
    ineligibleReason: 'Nicht spielberechtigter Spieler',
    refereeNote: 'Bemerkung des Schiedsrichters',
    markRead: 'Als gelesen markieren',
    declined: (name, reason) => `${name} kann das Spiel nicht leiten${reason ? ': ' + reason : ''}.`
  },

  referee: {
    appoint: 'Schiedsrichter ansetzen',
    appointed: (name, state) => `Schiedsrichter: ${name}${state === 'REFUSED' ? ' (hat abgelehnt)' : ''}`
  },

  menu: {
    title: 'Spiel verwalten',
    result: 'Ergebnis',
    enterResult: 'Ergebnis eintragen',
    correctResult: 'Ergebnis korrigieren',
    scorers: 'Torschützen',
    walkover: 'Kampflose Wertung',
    overturn: 'Ergebnis umwerten',
    abandon: 'Spielabbruch',
    report: 'Karten und Spielbericht',
    removeResult: 'Ergebnis entfernen',
    reinstate: 'Spiel wiederherstellen',
    postponeFor: 'Absetzen mit dem Grund',
    reasons: ['Platz unter Wasser', 'Platz gefroren', 'Schnee', 'Zu wenige Spieler', 'Kein Schiedsrichter'],
    otherReason: 'Anderer Grund',
    fixture: 'Ansetzung',
    remove: 'Löschen',
    removeIt: match => `${match} aus dem Spielplan löschen?`,
    removed: match => `${match} wurde gelöscht.`,
    matchPage: 'Spielseite öffnen',
    close: 'Schließen'
  },

  result: {
    goals: 'Tore',
    shootout: 'Elfmeterschießen',
    decidesTie: 'Die Wertung entscheidet die ganze Begegnung. Erzielte Tore bleiben vermerkt.',
    ruling: {
      later: (loser, conqueror) => `${loser} hat inzwischen gegen ${conqueror} verloren`,
      replay: winner => `Diese Begegnung mit ${winner} neu ansetzen`,
      keep: 'Dieses Ergebnis behalten',
      keepHelp: (conqueror, winner, loser) =>
        `${conqueror} bleibt im Wettbewerb. ${winner} rückt nicht nach, und ${loser} bestreitet kein weiteres Spiel.`,
      disqualify: loser => `${loser} von der Trostrunde und allen Platzierungsspielen ausschließen`,
      clash: (team, date, competition) =>
        `${team} würde ein Pokalspiel am ${date} übernehmen, spielt an diesem Tag aber auch in ${competition}. Neue Termine können Sie danach auf der Seite des Pokals suchen.`
    },
    save: 'Ergebnis speichern',
    winner: 'Wertung für',
    choose: 'Auswählen …',
    homeWalkover: team => `${team} (kampfloser Heimsieg)`,
    awayWalkover: team => `${team} (kampfloser Auswärtssieg)`,
    bothLose: 'Keine Mannschaft: beide verlieren',
    awardedScore: 'Ergebnis für die Tabelle (optional)',
    award: 'Spiel werten',
    outcome: 'Wie geht es weiter?',
    outcomes: {
      TO_BE_REPLAYED: 'Das Spiel wird wiederholt',
      STANDS: 'Der Spielstand wird gewertet',
      ANNULLED: 'Das Spiel wird annulliert'
    },
    scoreThen: 'Spielstand beim Abbruch',
    abandon: 'Spielabbruch eintragen',
    theScorers: 'die Torschützen',
    goalOf: (number, team) => `${team}, ${number}. Tor`,
    unknown: 'Unbekannt',
    ownGoal: 'Eigentor',
    otherPlayer: 'Anderer Spieler …',
    playerName: 'Name des Spielers',
    saveScorers: 'Torschützen speichern'
  },

  venue: {
    ground: 'Sportplatz',
    keep: 'Sportplatz jedes Spiels beibehalten',
    home: name => (name ? `Heimplatz (${name})` : 'Sportplatz der Heimmannschaft'),
    other: 'Anderer Sportplatz …',
    otherName: 'Name des Sportplatzes',
    pitch: 'Spielfeld',
    anyPitch: 'Beliebiges Spielfeld'
  },

  change: {
    verbs: {
      move: 'Verlegen',
      postpone: 'Absetzen',
      reverse: 'Heimrecht tauschen',
      void: 'Annullieren'
    },
    submit: {
      move: count => `${counted(count)} verlegen`,
      postpone: count => `${counted(count)} absetzen`,
      reverse: count => (count === 1 ? 'Heimrecht tauschen' : `Heimrecht für ${matchCount(count)} tauschen`),
      void: count => `${counted(count)} annullieren`
    },
    anyway: {
      move: 'Trotzdem verlegen',
      postpone: 'Trotzdem absetzen',
      reverse: 'Heimrecht trotzdem tauschen',
      void: 'Trotzdem annullieren'
    },
    keepTimes: 'Leer lassen, um die bisherigen Anstoßzeiten beizubehalten.',
    withReturn: 'Heimrecht auch im Rückspiel tauschen',
    voidHelp: 'Ein annulliertes Spiel bleibt in der Liste, wird aber nicht ausgetragen und zählt nicht.',
    closes: 'An diesem Tag wird kein anderes Spiel angesetzt.',
    checking: 'Terminkonflikte werden geprüft …',
    noClashes: 'Keine Terminkonflikte.',
    willChange: count => (count ? `${matchesWill(count)} geändert` : 'Es ändert sich nichts'),
    was: words => `Bisher: ${words}`,
    done: {
      move: count => `${matchCount(count)} verlegt.`,
      postpone: count => `${matchCount(count)} abgesetzt.`,
      reverse: count => `Heimrecht für ${matchCount(count)} getauscht.`,
      void: count => `${matchCount(count)} annulliert.`
    },
    titles: {
      move: match => `${match} verlegen`,
      postpone: match => `${match} absetzen`,
      reverse: match => `Heimrecht tauschen: ${match}`,
      void: match => `${match} annullieren`
    }
  },

  fixtures: {
    title: 'Spielplan',
    calendar: 'Rahmenterminplan',
    publicList: 'Öffentlicher Spielplan',
    noneShown: 'Keine Spiele',
    noneShownHelp: 'Ändern Sie die Filter, um mehr Spiele zu sehen.',
    allDivisions: 'Alle Staffeln',
    allCompetitions: 'Alle Wettbewerbe',
    team: 'Mannschaft',
    allTeams: 'Alle Mannschaften',
    ground: 'Sportplatz',
    allGrounds: 'Alle Sportplätze',
    show: 'Anzeigen',
    shows: {
      open: 'Ausstehend',
      undated: 'Ohne Termin',
      clashes: 'Mit Terminkonflikt',
      played: 'Ergebnisse',
      all: 'Alle Spiele'
    },
    select: match => `${match} auswählen`,
    selectDate: date => `Alle Spiele auswählen: ${date}`,
    selectAll: count => `Alle auswählen (${count})`,
    selected: count => `${count} ausgewählt`,
    clear: 'Auswahl aufheben',
    more: 'Mehr anzeigen'
  },

  rearrange: {
    title: 'Neue Termine finden',
    help: 'Sucht Termine für Spiele, die keinen Termin haben, doppelt belegt sind, auf einen gesperrten Tag oder ein gesperrtes Spielfeld fallen oder gegen eine Spielplanregel verstoßen. Ein Spiel behält seinen Tag, wenn ein anderes Spielfeld oder eine andere Anstoßzeit frei ist. Andere Spiele werden nicht verlegt, auch wenn Sie sie außerhalb der Saison oder an einem unüblichen Tag angesetzt haben.',
    helpSelected: count =>
      `Sucht anhand des Rahmenterminplans und seiner Spielplanregeln Termine für ${count === 1 ? 'das ausgewählte Spiel' : `die ${count} ausgewählten Spiele`}.`,
    start: 'Frühester Termin',
    searching: 'Termine werden gesucht …',
    problems: 'Nicht alles ließ sich einplanen',
    toCalendar: 'Rahmenterminplan ändern',
    save: 'Neue Termine speichern'
  },

  add: {
    title: 'Spiel hinzufügen',
    home: 'Heimmannschaft',
    away: 'Gastmannschaft',
    date: 'Datum (optional)',
    round: 'Spieltag (optional)',
    decider: 'Entscheidungsspiel zwischen gleichauf liegenden Mannschaften. Das Ergebnis zählt nicht für die Tabelle.',
    added: match => `${match} wurde hinzugefügt.`
  },

  other: {
    title: 'Weitere Aktionen',
    download: 'Für eine Tabellenkalkulation herunterladen: ',
    files: { 'table.csv': 'Tabelle', 'fixtures.csv': 'Spielplan', 'results.csv': 'Ergebnisse' },
    notDownloaded:
      'Die Datei konnte nicht heruntergeladen werden. Prüfen Sie Ihre Verbindung und versuchen Sie es erneut.'
  },
  displaced: {
    label: 'Neue Termine für Ligaspiele',
    searching: 'Der Spielplan der Liga wird geprüft …',
    title: count => `${many(count, 'Ligaspiel wird', 'Ligaspiele werden')} dafür verlegt`,
    problems: 'Nicht alles ließ sich ansetzen',
    moved: count => `${leagueMatches(count)} verlegt.`,
    notMoved: why => `Die Ligaspiele wurden nicht verlegt. ${why}`
  },
  createCup: 'Pokal anlegen'
};
