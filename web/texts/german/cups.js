// German texts of Create cup and of a cup's admin page.
import { listed, many, teams } from './grammar.js';

/** @typedef {typeof import('../../cups/admin/texts/cups.js').texts} English */

const leagueMatches = count => many(count, 'Ligaspiel', 'Ligaspiele');
const ties = count => many(count, 'Begegnung', 'Begegnungen');

/** @type {import('./translation.js').Translation<English>} */
export const cups = {
  title: 'Pokale',
  theCups: 'die Pokale',
  none: 'In dieser Saison gibt es noch keinen Pokal.',
  create: 'Pokal anlegen',
  name: 'Name des Pokals',
  teamCount: teams,
  wonBy: team => `Sieger: ${team}`,
  readyToDraw: round => `Bereit zur Auslosung: ${round}`,
  makeDraw: 'Zur Auslosung',
  toBracket: 'Turnierbaum anzeigen',
  toMatches: 'Spiele anzeigen',
  toCups: 'Alle Pokale',
  wholeCup: 'Mannschaften und Einstellungen',
  groupRules: 'Punkte und Rangfolge ändern',
  group: letter => `Gruppe ${letter}`,
  moveUp: team => `${team} nach oben verschieben`,

  creation: {
    example: 'Ligapokal',
    planning: 'Die Runden werden geplant …',
    summary: (count, rounds, dates, first, size) =>
      `${[teams(count), many(rounds, 'Runde', 'Runden'), dates.join(' bis ')].filter(Boolean).join(', ')} – ${first}: ${size}.`,
    dates: 'Termine',
    datesHelp:
      'Vorgeschlagen werden zuerst die Pokaltermine des Rahmenterminplans, dann freie Tage, dann die Wochen nach der Saison. Leeren Sie ein Datum, um es später festzulegen.',
    dateOfRound: (round, number) => `${round}, Termin ${number}`
  },

  teams: {
    open: 'Mannschaften ändern',
    guests: 'Gäste',
    addGuests: 'Gäste von außerhalb der Liga, eine Mannschaft pro Zeile (optional)',
    tooFew: 'Ein Pokal braucht mindestens zwei Mannschaften. Wählen Sie weitere aus oder fügen Sie Gäste hinzu.',
    save: count => `${teams(count)} speichern`,
    saved: count => `Gespeichert. Der Pokal hat ${teams(count)}.`
  },

  options: {
    title: 'Weitere Optionen',
    formatTitle: 'Modus',
    hasGroups: 'Mit einer Gruppenphase beginnen',
    groups: {
      count: 'Anzahl der Gruppen',
      advance: 'Weiter pro Gruppe',
      best_placed: 'Weitere Bestplatzierte',
      meetings: 'Spiele pro Paarung'
    },
    groupsHelp: 'Weitere Bestplatzierte kommen vom nächsten Platz, etwa die zwei besten Gruppendritten.',
    third_place: 'Spiel um Platz 3',
    plate: 'Trostrunde für die zuerst Ausgeschiedenen',
    every_place: 'Alle Plätze ausspielen',
    isTournament: 'Tagesturnier',
    drawTitle: 'Auslosung',
    draw: 'Paarungen',
    draws: {
      DRAW_EACH_ROUND: 'Jede Runde auslosen',
      DRAWN_BRACKET: 'Turnierbaum einmal auslosen',
      SEEDED_BRACKET: 'Turnierbaum nach Setzliste',
      RESEEDED: 'Bester gegen Letzten der Setzliste'
    },
    seedingHelp:
      'Setzliste, die Besten zuerst. Sie folgt den Staffeln und ihren Tabellen, bis Sie eine Mannschaft verschieben.',
    firstRound: 'Wenn nicht alle in der ersten Runde spielen können',
    firstRounds: { preliminary: 'Vorrunde spielen', byes: 'Freilose in Runde 1' },
    keepsClubsApart: 'Mannschaften eines Vereins trennen',
    apartUntil: 'Getrennt halten',
    apartAfterGroups:
      'Sie werden in verschiedene Gruppen gelost. Wann sie danach aufeinandertreffen können, hängt von ihren Platzierungen ab. Um sie auch dann zu trennen, losen Sie jede Runde einzeln aus.',
    apartRounds: {
      2: 'So lange wie möglich',
      4: 'Bis zum Halbfinale',
      8: 'Bis zum Viertelfinale',
      16: 'Bis zum Achtelfinale'
    },
    finalHelp: 'Das Finale ist ein Spiel auf neutralem Platz. Jede Runde lässt sich später ändern.',
    lateTitle: 'Späterer Einstieg',
    addLate: 'Später einsteigende Mannschaften hinzufügen',
    lateRound: 'Diese Mannschaften steigen ein',
    afterRounds: count => `Nach ${many(count, 'Runde', 'Runden')}`,
    addAll: division => `${division} hinzufügen`
  },

  rules: {
    title: 'Begegnungen',
    format: 'Jede Begegnung hat',
    formats: {
      ONE_MATCH: 'Ein Spiel',
      REPLAY: 'Wiederholungsspiel bei Remis',
      TWO_LEGS: 'Hin- und Rückspiel'
    },
    penalties: 'Steht es danach unentschieden, folgt ein Elfmeterschießen.',
    extra_time: 'Verlängerung vor dem Elfmeterschießen',
    away_goals: 'Auswärtstore entscheiden bei Gleichstand',
    neutral: 'Neutrale Plätze'
  },

  tournament: {
    open: 'Zeitplan ändern',
    date: 'Datum',
    time: 'Erster Anstoß',
    noGround: 'Noch offen',
    pitches: 'Plätze',
    pitch: number => `Platz ${number}`,
    match_minutes: 'Minuten pro Spiel',
    changeover_minutes: 'Minuten zwischen Spielen',
    rest_minutes: 'Minuten Pause pro Mannschaft',
    saved: 'Zeitplan gespeichert.'
  },

  round: {
    open: 'Runde ändern',
    ties: (count, byes) => (byes > 0 ? `${ties(count)}, ${many(byes, 'Freilos', 'Freilose')}` : ties(count)),
    groups: count => many(count, 'Gruppe', 'Gruppen'),
    undated: 'Termin noch offen',
    complete: 'Beendet',
    enterResults: 'Ergebnisse eintragen',
    name: 'Name der Runde (optional)',
    date: 'Datum',
    legs: ['Hinspiel', 'Rückspiel'],
    replay: number => (number === 1 ? 'Wiederholungsspiel' : `${number}. Wiederholungsspiel`),
    matchday: number => `${number}. Spieltag`,
    time: 'Anstoß',
    matchesFollow: 'Offene Spiele folgen diesen Änderungen, sofern Sie sie nicht einzeln verlegt haben.',
    save: 'Runde speichern',
    saveAndMove: count => `Runde speichern und ${leagueMatches(count)} verlegen`,
    saved: 'Runde gespeichert.'
  },

  draw: {
    title: round => `Auslosung: ${round}`,
    atRandom: 'Zufällig auslosen',
    byHand: 'Ziehung eintragen',
    drawing: 'Es wird ausgelost …',
    byes: names => `${names.length === 1 ? 'Freilos' : 'Freilose'}: ${listed(names)}`,
    cannotKeepApart: 'Nicht alle Mannschaften konnten getrennt werden',
    notApart: 'Diese Auslosung trennt nicht alle Mannschaften',
    confirm: 'Auslosung bestätigen',
    confirmAnyway: 'Auslosung trotzdem bestätigen',
    confirmAndMove: count => `Auslosung bestätigen und ${leagueMatches(count)} verlegen`,
    saved: round => `Auslosung gespeichert: ${round}.`
  },

  hat: {
    intoTie: (number, isHome) => `Begegnung ${number}: ${isHome ? 'Heimmannschaft' : 'Gastmannschaft'} antippen`,
    intoGroup: group => `${group}: nächste Mannschaft antippen`,
    complete: 'Die Ziehung ist vollständig. Prüfen und bestätigen Sie sie.',
    undo: 'Letzte Mannschaft zurücknehmen',
    filling: 'Gruppen füllen',
    fillings: { turns: 'Reihum eine Mannschaft pro Gruppe', groups: 'Eine Gruppe nach der anderen' }
  },

  cancelDraw: {
    open: 'Auslosung aufheben',
    help: 'Die Spiele der Runde werden entfernt, und Sie können sie neu auslosen. Dafür verlegte Ligaspiele behalten ihre neuen Termine.',
    saved: 'Die Auslosung wurde aufgehoben.'
  },

  order: {
    open: 'Reihenfolge festlegen',
    bestPlaced: 'Bestplatzierte',
    level: (place, names, points) =>
      `${place}: ${listed(names)} sind mit ${many(points, 'Punkt', 'Punkten')} punktgleich`,
    help: 'Ordnen Sie die Mannschaften, die beste zuerst. Ihre Reihenfolge ersetzt die Kriterien bei Punktgleichheit.',
    save: 'Reihenfolge speichern',
    saved: 'Reihenfolge gespeichert.'
  },

  clearOrder: {
    open: 'Kriterien anwenden',
    help: 'Ihre Reihenfolge wird entfernt, und bei Punktgleichheit entscheiden wieder die Kriterien.',
    saved: 'Die Kriterien bei Punktgleichheit gelten wieder.'
  },

  withdrawal: {
    open: 'Mannschaft zurückziehen',
    team: 'Mannschaft',
    save: 'Rückzug speichern',
    saved: team => `${team} hat sich aus dem Pokal zurückgezogen.`
  },

  renaming: { open: 'Pokal umbenennen', saved: 'Der Pokal wurde umbenannt.' },

  removal: {
    open: 'Pokal entfernen',
    help: name => `${name} wird mit allen Spielen aus dieser Saison entfernt. Das lässt sich nicht rückgängig machen.`,
    withResults: count => `Auch ${many(count, 'Ergebnis', 'Ergebnisse')} entfernen`
  }
};
