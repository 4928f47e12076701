// The texts of the public pages, in German. Texts named like `theTable`, here and in german/, are in
// the accusative, because they are the objects of the sentences in `missing`.
import { listed, many, ofMatches, points } from './german/grammar.js';
import { sections } from './german/sections.js';

/** @typedef {typeof import('./english.js').english & typeof import('./english_pages.js').englishPages} English */

/** @type {import('./german/translation.js').Translation<English> & {phrases: string, sections: object}} */
export const german = {
  name: 'Deutsch',
  locale: 'de-DE',
  phrases: '/page/texts/german/server.json',
  sections,
  notRead: 'Diese Seiten wurden maschinell übersetzt. Noch hat sie niemand geprüft, der Deutsch spricht.',
  notReached: 'Der Server ist nicht erreichbar.',
  status: () => 'Auf dem Server ist ein Fehler aufgetreten.',

  ordinal: n => `${n}.`,
  round: name =>
    name
      .replace(/^(?:Matchday|Round) (\d+)$/u, '$1. Spieltag')
      .replace(/^Semi-?finals?/iu, 'Halbfinale')
      .replace(/^Final$/iu, 'Finale'),
  dash: ':',

  frame: {
    isFrom: time => ` Offline, Stand: ${time} Uhr.`,
    stale: 'Diese Seite ist möglicherweise nicht aktuell.',
    next: 'Nächster Versuch in ',
    now: 'Jetzt versuchen',
    account: name => `Konto ${name}`,
    signIn: 'Anmelden',
    broken: 'Ein Fehler ist aufgetreten',
    brokenTitle: 'Diese Seite kann nicht angezeigt werden',
    brokenHelp: 'Laden Sie die Seite neu oder versuchen Sie es später noch einmal.',
    toTheStart: 'Startseite',
    skip: 'Zum Inhalt springen',
    pages: 'Hauptmenü',
    pagesBelow: 'Unteres Menü',
    home: 'Start',
    myTeam: 'Mein Team',
    search: 'Liga, Verein oder Mannschaft suchen',
    privacy: 'Datenschutzerklärung',
    legal: 'Impressum',
    club: 'Mein Verein',
    referee: 'Meine Spiele',
    table: 'Tabelle',
    bracket: 'Turnierbaum',
    groups: 'Gruppen',
    schedule: 'Zeitplan',
    fixtures: 'Spielplan',
    positions: 'Verlauf',
    forecast: 'Prognose',
    scorers: 'Torjäger',
    league: 'Liga',
    season: 'Saison',
    offline: 'Offline',
    lost: 'Verbindung unterbrochen',
    live: 'Live',
    streaming: 'Live: Änderungen erscheinen sofort',
    polling: 'Live: wird alle zwei Sekunden aktualisiert',
    light: 'Zum hellen Design wechseln',
    dark: 'Zum dunklen Design wechseln',
    language: 'Sprache',
    news: (results, name, count) =>
      `${many(results, 'neues Ergebnis', 'neue Ergebnisse')}. ` +
      `${name} führt mit ${many(count, 'Punkt', 'Punkten')}.`,
    nobodyYet: 'Diese Website hat noch keinen Administrator.',
    hasCode:
      ' Um Administrator zu werden, geben Sie den Einrichtungscode ein, den der Server beim Start ausgegeben hat.',
    iHaveIt: 'Einrichtungscode eingeben',
    nothing: 'Seite nicht gefunden',
    nowhere: 'Diese Seite gibt es nicht',
    nowhereHelp: 'Prüfen Sie die Adresse oder gehen Sie zur Startseite.',
    toStart: 'Zur Startseite',
    theLeagues: 'die Ligen',
    noSeason: 'Noch keine Saison',
    noSeasonHelp: league => `${league} hat noch keine Saison. Die Tabelle erscheint, sobald es einen Spielplan gibt.`,
    noLeagues: 'Noch keine Ligen',
    noLeaguesHelp: 'Tabellen und Spielpläne erscheinen hier, sobald eine Liga angelegt ist.',
    makeFirst: 'Liga anlegen',
    signUp: 'Eigene Liga anlegen',
    print: 'Drucken',
    share: 'Teilen',
    copied: 'Link kopiert.',
    asOf: date => `Stand: ${date}`,
    thePage: 'die Seite'
  },

  missing: {
    loading: what => `Touchline lädt ${what} …`,
    signIn: 'Anmeldung erforderlich',
    whoAreYou: (what, why) =>
      why?.body.phrase?.code?.endsWith('-not-published')
        ? why.sentence
        : `Diese Liga ist privat. Melden Sie sich an, um ${what} zu sehen.`,
    notForYou: 'Sie haben keinen Zugriff',
    another: 'Anderes Konto verwenden',
    nothing: 'Nicht gefunden',
    notNow: what => `Touchline konnte ${what} nicht laden`,
    again: ' Die Seite versucht es automatisch weiter.'
  },

  form: {
    letters: { W: 'S', D: 'U', L: 'N' },
    said: { W: 'gewonnen', D: 'unentschieden', L: 'verloren' },
    words: list => `Letzte Ergebnisse, das älteste zuerst: ${list.join(', ')}`,
    none: 'Noch keine Ergebnisse',
    up: places => `${many(places, 'Platz', 'Plätze')} nach oben`,
    down: places => `${many(places, 'Platz', 'Plätze')} nach unten`,
    same: 'unverändert'
  },

  table: {
    title: 'Tabelle',
    theTable: 'die Tabelle',
    position: 'Platz',
    movement: 'Tendenz',
    team: 'Mannschaft',
    columns: {
      played: ['Sp', 'Spiele'],
      won: ['S', 'Siege'],
      drawn: ['U', 'Unentschieden'],
      lost: ['N', 'Niederlagen'],
      goalsFor: ['T+', 'Tore'],
      goalsAgainst: ['T−', 'Gegentore'],
      shootOutsWon: ['SE', 'Siege im Elfmeterschießen'],
      shootOutsLost: ['NE', 'Niederlagen im Elfmeterschießen'],
      bonus: ['BP', 'Bonuspunkte'],
      difference: ['Diff', 'Tordifferenz'],
      points: ['Pkt', 'Punkte']
    },
    form: 'Form',
    zones: {
      promoted: 'Aufstieg',
      'play-offs': 'Play-offs',
      relegated: 'Abstieg',
      champion: 'Meister',
      leader: 'Tabellenführer',
      qualified: 'Qualifiziert',
      qualifying: 'Qualifikationsplatz'
    },
    section: name =>
      name
        .replace(/^Top half$/u, 'Obere Hälfte')
        .replace(/^Bottom half$/u, 'Untere Hälfte')
        .replace(/^Part (\d+)$/u, 'Gruppe $1'),
    notes: {
      see: ', siehe Anmerkung ',
      adjusted: (count, date) =>
        `${points(Math.abs(count))}${date ? ` am ${date}` : ''} ` + (count < 0 ? 'abgezogen' : 'zugesprochen'),
      halved: isUp => `Bei der Teilung wurden die Punkte halbiert und ${isUp ? 'aufgerundet' : 'abgerundet'}.`,
      willSplit: sizes => `Nach der Hauptrunde wird die Staffel in Gruppen mit ${listed(sizes)} Mannschaften geteilt.`,
      shootOuts: (won, lost) =>
        `Bei Unentschieden folgt ein Elfmeterschießen. Der Sieger erhält ${points(won)} (SE), der Verlierer ${lost} (NE).`,
      bonus: (count, what) => `${many(count, 'Bonuspunkt', 'Bonuspunkte')} (BP) für ${what}.`,
      bonuses: {
        GOALS_SCORED: goals => `mindestens ${many(goals, 'erzieltes Tor', 'erzielte Tore')}`,
        WINNING_MARGIN: goals => `einen Sieg mit mindestens ${many(goals, 'Tor', 'Toren')} Vorsprung`,
        NARROW_DEFEAT: goals => `eine Niederlage mit höchstens ${many(goals, 'Tor', 'Toren')} Unterschied`,
        CLEAN_SHEET: () => 'ein Spiel ohne Gegentor'
      },
      tied: names => `${listed(names)} liegen nach Punkten und allen weiteren Kriterien gleichauf.`,
      barred: names => `Nicht aufstiegsberechtigt, weil der Verein in der Staffel darüber spielt: ${listed(names)}.`,
      throughPlayOffs: names => `Über die Play-offs aufgestiegen: ${listed(names)}.`,
      sharedPlayOff: 'Zum Aufstiegs-Play-off',
      stayed: names => `In dieser Staffel geblieben: ${listed(names)}.`,
      decider: 'Entscheidungsspiel, zählt nicht für die Tabelle: '
    },
    complete: 'Saison beendet',
    progress: (done, all, count) => `${done} von ${all} ${count === 1 ? 'Spiel' : 'Spielen'}`,
    caption: (league, season, done, all) => `${league}, ${season}: ${done} von ${all} Ergebnissen`,
    noTeams: 'Keine Mannschaften',
    noTeamsHelp: 'In dieser Saison gibt es noch keine Mannschaften.',
    since: round => `Die Pfeile zeigen die Tendenz (${round}).`,
    latest: 'Letzte Ergebnisse',
    noneYet: 'Es wurden noch keine Spiele ausgetragen.',
    next: 'Nächste Spiele',
    all: 'Alle Spiele und Ergebnisse',
    positions: 'Tabellenverlauf',
    forecast: 'Saisonprognose',
    seasons: 'Frühere Saisons'
  },

  match: {
    title: 'Spiel',
    versus: '–',
    decider: 'Entscheidungsspiel',
    struck: 'Ohne Wertung',
    awarded: 'gewertet',
    extraTime: 'n. V.',
    unarranged: 'Noch nicht angesetzt',
    superseded: 'Entfällt',
    penalties: (home, away) => `${home}:${away} i. E.`,
    states: {
      POSTPONED: 'Abgesetzt',
      AWARDED: 'Gewertet',
      ABANDONED: 'Abgebrochen',
      VOID: 'Annulliert'
    },
    pair: (home, away) => `${home} – ${away}`
  },

  causes: {
    withdrew: team => `${team} hat zurückgezogen`,
    seasonEnded: 'Die Saison wurde vorzeitig beendet',
    fewerMeetings: 'Die Zahl der Begegnungen wurde verringert',
    bracketChanged:
      'Dieses Spiel gehört nicht mehr zum Pokal, weil sich ein früheres Ergebnis oder die Auslosung geändert hat.'
  },

  fixtures: {
    title: 'Spielplan und Ergebnisse',
    lastPlayed: 'Letzte Spiele',
    withoutResults: 'Dieser Wettbewerb veröffentlicht keine Ergebnisse und Tabellen.',
    theFixtures: 'den Spielplan',
    none: 'Kein Spielplan',
    noneHelp: 'Der Spielplan dieser Saison ist noch nicht veröffentlicht.',
    noneHere: 'Keine Spiele',
    noneHereHelp: 'Wählen Sie einen anderen Spieltag, einen anderen Monat oder eine andere Mannschaft.',
    withoutRound: 'Weitere Spiele',
    noDay: 'Termin noch offen',
    played: (done, all) => `${done} von ${all} gespielt`,
    views: { round: 'Spieltag', month: 'Monat', team: 'Mannschaft', all: 'Alle' },
    kinds: 'Spiele anzeigen nach',
    previous: { round: 'Vorheriger Spieltag', month: 'Vorheriger Monat' },
    following: { round: 'Nächster Spieltag', month: 'Nächster Monat' },
    current: 'Aktueller Spieltag',
    underWay: ' (läuft)',
    toCome: ' (steht aus)'
  },

  cup: {
    theCup: 'den Pokal',
    rounds: 'Runden',
    sections: {
      MAIN_DRAW: 'Hauptrunde',
      THIRD_PLACE: 'Spiel um Platz 3',
      PLATE: 'Trostrunde',
      PLACES: 'Platzierungsspiele'
    },
    place: position => `Platz ${position}`,
    places: (first, last) => (last > first + 1 ? `Plätze ${first} bis ${last}` : `Um Platz ${first}`),
    positions: 'Endplatzierungen',
    rulings: {
      DISQUALIFIED: team => `${team} wurde disqualifiziert`,
      LATER_RESULT_STANDS: team => `${team} wurde disqualifiziert; das Ergebnis der nächsten Begegnung bleibt bestehen`
    },
    honours: {
      winner: 'Sieger',
      runner_up: 'Zweiter Platz',
      third: 'Dritter Platz',
      plate_winner: 'Sieger der Trostrunde'
    },
    group: name => name.replace(/^Group (?=\w+$)/u, 'Gruppe '),
    leg: leg => (leg > 1 ? 'Rückspiel' : 'Hinspiel'),
    replay: count => `${count > 1 ? `${count}. ` : ''}Wiederholungsspiel`,
    vacant: 'Keine Mannschaft',
    bye: 'Freilos',
    byes: names => `${listed(names)} ${names.length > 1 ? 'haben' : 'hat'} ein Freilos.`,
    laterByes: count =>
      count > 1
        ? `${count} noch nicht feststehende Mannschaften haben ein Freilos.`
        : 'Eine noch nicht feststehende Mannschaft hat ein Freilos.',
    tie: number => `Paarung ${number}`,
    toBeDrawn: 'Noch nicht ausgelost',
    notDrawn: 'Die Auslosung steht noch aus.',
    noMatchesHelp: 'Die Spiele erscheinen hier nach der ersten Auslosung.',
    inTheDraw: names => `Im Lostopf: ${listed(names)}.`,
    drawnWith: seed => `Zufällig ausgelost mit dem Startwert ${seed}.`,
    tieWinner: 'Sieger',
    aggregate: 'Gesamt',
    penalties: 'Elfmeterschießen',
    onAggregate: score => `Gesamt ${score}`,
    onAwayGoals: 'Auswärtstorregel',
    onPenalties: score => `${score} i. E.`,
    walkover: 'Kampflos',
    unopposed: 'Ohne Gegner weiter',
    bothOut: 'Beide Mannschaften sind ausgeschieden',
    marks: { ON_AWAY_GOALS: 'AT', BY_AWARD: 'gew.', UNOPPOSED: 'kampfl.' },
    wonBy: team => `Sieger: ${team}`,
    whoQualifies: (groups, advance, best) =>
      (advance > 1
        ? `Weiter kommen die ersten ${advance}${groups > 1 ? ' jeder Gruppe' : ''}`
        : 'Weiter kommen die Gruppensieger') +
      (best > 1 ? ` und die ${best} besten Mannschaften auf Platz ${advance + 1}.` : '') +
      (best === 1 ? ` und die beste Mannschaft auf Platz ${advance + 1}.` : best ? '' : '.'),
    bestPlaced: position => `Rangliste der Mannschaften auf Platz ${position}`,
    noGroups: 'Keine Gruppen',
    noGroupsHelp: 'Dieser Wettbewerb hat keine Gruppenphase.',
    seeGroups: 'Zu den Gruppen',
    seeBracket: 'Zum Turnierbaum',
    progress: {
      playing: 'Noch im Wettbewerb',
      out: 'Ausgeschieden',
      lostTo: team => `Verloren gegen ${team}`,
      withdrew: 'Zurückgezogen'
    },
    schedule: {
      caption: 'Spiele nach Zeit und Platz',
      time: 'Zeit',
      unknownTeam: 'Noch offen',
      noPitch: 'Platz noch offen',
      length: minutes => `Spielzeit ${many(minutes, 'Minute', 'Minuten')}`,
      team: 'Mannschaft',
      allTeams: 'Alle Mannschaften'
    },
    forecast: {
      title: 'Pokalprognose',
      caption: 'Wahrscheinlichkeit jeder Mannschaft, eine Runde zu erreichen und den Pokal zu gewinnen',
      wins: 'Pokalsieg',
      reached: 'Erreicht',
      over: team => `${team} hat den Pokal gewonnen`,
      overHelp: 'Es gibt nichts mehr vorherzusagen.',
      how: runs =>
        `Grundlage sind ${runs} Simulationen des restlichen Pokals, einschließlich der ausstehenden Auslosungen. Ausgeschiedene Mannschaften sind nicht aufgeführt.`
    }
  },

  scorers: {
    title: 'Torjäger',
    theScorers: 'die Torjäger',
    none: 'Noch keine Torschützen',
    noneHelp: 'Spieler erscheinen hier, sobald ihre Tore eingetragen sind.',
    caption: 'Spieler nach erzielten Toren',
    place: 'Platz',
    player: 'Spieler',
    share: 'Tore im Vergleich zum besten Torschützen',
    penalties: ['Elfm.', 'Verwandelte Elfmeter'],
    goals: 'Tore'
  },

  player: {
    theGoals: 'die Tore',
    goals: 'Tore',
    appearances: 'Einsätze',
    ofPenalties: count => (count ? `davon ${count} Elfmeter` : '\u00a0'),
    number: 'Rückennummer',
    born: 'Geboren',
    none: 'Spieler nicht gefunden',
    noneHelp: 'In dieser Saison gibt es keinen Spieler mit diesem Namen, oder seine Daten werden nicht veröffentlicht.',
    noGoals: 'In dieser Saison noch keine Tore.',
    positions: { GK: 'Torwart', DF: 'Abwehr', MF: 'Mittelfeld', FW: 'Angriff' }
  },

  seasons: {
    title: 'Saisons',
    champion: 'Meister',
    leads: 'Tabellenführer',
    tied: 'Gleichauf an der Spitze',
    points,
    older: 'Ältere Saisons anzeigen'
  },

  positions: {
    title: 'Tabellenverlauf',
    thePlaces: 'den Tabellenverlauf',
    none: 'Noch keine Ergebnisse',
    noneHelp: 'Das Diagramm erscheint nach dem ersten Ergebnis.',
    after: round => `Stand: ${round}`,
    chart: (first, rounds) =>
      `Tabellenverlauf nach ${many(rounds, 'Spieltag', 'Spieltagen')}: ` +
      `${first.map((x, i) => `${i + 1}. ${x}`).join(', ')}. Alle Zahlen stehen in der Tabelle darunter.`,
    at: (name, place, round, count) => `${name}: Platz ${place}, ${points(count)} (${round})`,
    point: 'Zeigen Sie für Details auf eine Linie oder wählen Sie unten Mannschaften aus.',
    inColour: 'Hervorgehobene Mannschaften',
    asTable: 'Als Tabelle anzeigen',
    places: 'Tabellenverlauf',
    caption: 'Platzierung jeder Mannschaft nach jedem Spieltag',
    team: 'Mannschaft'
  },

  forecast: {
    title: 'Saisonprognose',
    theForecast: 'die Prognose',
    after: (played, all) => `nach ${played} von ${ofMatches(all)}`,
    beforeSplit:
      'Diese Prognose endet mit der Teilung der Staffel. Die Spiele danach sind nicht enthalten, die Wahrscheinlichkeiten gelten also für die Tabelle zu diesem Zeitpunkt.',
    tooFew: 'Noch zu wenige Ergebnisse',
    tooFewHelp:
      'Die Prognose erscheint, sobald jede Mannschaft etwa vier Spiele bestritten hat. Frühere Saisons zählen mit.',
    how: runs =>
      `Grundlage sind ${runs} Simulationen der restlichen Saison. Die Stärke jeder Mannschaft wird aus ihren Ergebnissen geschätzt.`,
    table: 'Wahrscheinlichkeiten',
    club: 'Mannschaft',
    now: 'Punkte',
    end: 'Punkte am Ende',
    range: (low, high) => `${low} bis ${high}`,
    rangeHelp: 'Mit 80\u00a0% Wahrscheinlichkeit liegt die Punktzahl am Saisonende in diesem Bereich.',
    proved: { certain: 'sicher', impossible: '–' },
    prizes: {
      champion: 'Meister',
      promoted: 'Aufstieg',
      promotion_play_off: 'Aufstiegs-Play-off',
      relegation_play_off: 'Abstiegs-Play-off',
      relegated: 'Abstieg'
    },
    inWords: {
      champion: 'die Meisterschaft',
      promoted: 'den Aufstieg',
      promotion_play_off: 'die Aufstiegs-Play-offs',
      relegation_play_off: 'das Abstiegs-Play-off',
      relegated: 'den Abstieg'
    },
    places: 'Wer landet wo?',
    placesHelp: 'Wahrscheinlichkeit jeder Endplatzierung in Prozent. Je dunkler das Feld, desto wahrscheinlicher.',
    place: number => `Platz ${number}`,
    next: 'Worum geht es in den nächsten Spielen?',
    whatIf: 'Wählen Sie ein Ergebnis, um zu sehen, wie es die Wahrscheinlichkeiten verändert.',
    wins: team => `Sieg ${team}`,
    draw: 'Unentschieden',
    stake: (team, what, win, defeat) =>
      `${team}, Wahrscheinlichkeit für ${what}: ${win} bei einem Sieg, ${defeat} bei einer Niederlage`,
    assumed: count =>
      `Diese Prognose setzt ${many(count, 'von Ihnen gewähltes Ergebnis', 'von Ihnen gewählte Ergebnisse')} voraus.`,
    forget: 'Auswahl zurücksetzen',
    moved: 'So hat sich die Prognose verändert',
    movedHelp: 'Die Prognose nach jedem Spieltag, jeweils nur mit den Ergebnissen bis dahin.',
    movedName: (what, round) => `Wahrscheinlichkeit für ${what} nach jedem Spieltag, bis zum ${round}. Spieltag`,
    of: 'Wahrscheinlichkeit für',
    quality: 'Wie genau sind diese Prognosen?',
    qualityHelp: count =>
      `Geprüft an ${ofMatches(count)} dieser Staffel, jeweils nur aus früheren Ergebnissen vorhergesagt:`,
    said: (said, happened, cases) =>
      `Ausgänge mit einer Wahrscheinlichkeit von ${said} traten zu ${happened} ein (${many(cases, 'Fall', 'Fälle')}).`,
    noQuality: 'Es gibt noch zu wenige Ergebnisse, um die Prognosen zu prüfen.',
    percent: figure => `${figure}\u00a0%`
  },

  account: {
    title: 'Konto',
    signIn: 'Anmelden',
    signedIn: 'Sie sind angemeldet als ',
    token: 'Sie werden abgemeldet, wenn Sie diesen Tab schließen, spätestens nach 12 Stunden.',
    stay: 'Auf diesem Gerät angemeldet bleiben',
    stays: 'Sie bleiben auf diesem Gerät 30 Tage lang angemeldet.',
    signOut: 'Abmelden',
    user: 'E-Mail-Adresse oder Benutzername',
    choose: 'Wählen Sie ein Konto',
    signInAs: name => `Anmelden als ${name}`,
    password: 'Passwort',
    code: 'Code aus der App oder Wiederherstellungscode',
    busy: 'Anmeldung läuft …',
    withToken: 'Erweitert: Zugriffstoken verwenden',
    ofToken: 'Inhaber eines Tokens',
    aToken: 'Zugriffstoken',
    use: 'Token verwenden',
    leagues: 'Ligen auf diesem Server',
    machines: 'Erweitert: Serverstatus',
    another: 'Passwort ändern',
    tokenHelp: 'Ein Token erhalten Sie mit dem Befehl „touchline account login“.',
    lostPassword: 'Passwort vergessen?',
    sendReset: 'Link zum Zurücksetzen senden',
    sendingReset: 'Wird gesendet …',
    resetSent: 'Wenn es ein solches Konto mit einer E-Mail-Adresse gibt, ist ein Link zum Zurücksetzen unterwegs.'
  }
};
