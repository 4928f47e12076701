// Every text of the public pages, in German.
const many = (count, one, several) => `${count} ${count === 1 ? one : several}`;
const matches = count => many(count, 'Spiel', 'Spiele');
/** Behind "von" and its like. */
const ofMatches = count => many(count, 'Spiel', 'Spielen');
const points = count => many(count, 'Punkt', 'Punkte');
const listed = all =>
  all.length > 1 ? `${all.slice(0, -1).join(', ')} und ${all.at(-1)}` : all.join('');

export const german = {
  name: 'Deutsch',
  locale: 'de-DE',
  phrases: '/page/texts/german/server.json',
  notRead:
    'Diese Übersetzung hat eine Maschine gemacht. Noch hat sie niemand gelesen, der Deutsch spricht.',

  ordinal: n => `${n}.`,
  round: name =>
    name
      .replace(/^(?:Matchday|Round) (\d+)$/u, '$1. Spieltag')
      .replace(/^Semi-?finals?/iu, 'Halbfinale')
      .replace(/^Final$/iu, 'Finale'),
  /** The front speaks English. By status; what is more precise stays as it is. */
  problem: (sentence, status) =>
    ({
      401: 'Bitte neu anmelden.',
      403: 'Dieses Konto darf das nicht sehen.',
      404: 'Das gibt es nicht.',
      429: 'Zu viele Anfragen. Bitte kurz warten.',
      503: 'Die Liga antwortet gerade nicht.'
    })[status] ?? sentence,
  dash: ':',
  notReached: 'Der Server ist nicht erreichbar.',
  status: status => `Der Server hat mit dem Status ${status} geantwortet.`,

  frame: {
    toTheStart: 'Touchline, zur Tabelle',
    skip: 'Zum Inhalt',
    pages: 'Seiten',
    pagesBelow: 'Seiten, unten',
    club: 'Mein Verein',
    referee: 'Meine Spiele',
    table: 'Tabelle',
    fixtures: 'Spielplan',
    positions: 'Verlauf',
    forecast: 'Prognose',
    scorers: 'Torjäger',
    league: 'Liga',
    moreLeagues: 'Nicht alle Ligen sind aufgeführt',
    moreLeaguesHelp: path => `Bitte die Saison an die Adresse anhängen, etwa ${path}/2026-27.`,
    season: 'Saison',
    offline: 'Offline',
    lost: 'Die Verbindung ist unterbrochen',
    live: 'Live',
    streaming: 'Live: jede Änderung erscheint sofort',
    polling: 'Live: alle zwei Sekunden wird nachgefragt',
    isFrom: time => ` Was hier steht, ist von ${time} Uhr.`,
    next: 'Nächster Versuch in ',
    now: 'Jetzt versuchen',
    light: 'Helle Farben',
    dark: 'Dunkle Farben',
    account: name => `Konto ${name}`,
    signIn: 'Anmelden',
    language: 'Sprache',
    news: (results, name, count) =>
      `${many(results, 'neues Ergebnis', 'neue Ergebnisse')}. ${name} führt mit ${many(count, 'Punkt', 'Punkten')}.`,
    broken: 'Etwas stimmt nicht',
    brokenTitle: 'Diese Seite lässt sich nicht anzeigen',
    brokenHelp: 'Mit der nächsten Änderung wird es wieder versucht.',
    nobodyYet: 'Noch leitet niemand diese Liga.',
    hasCode:
      ' Beim Start hat das Programm einen Code ausgegeben: Wer ihn hat, wird ihr Verwalter.',
    iHaveIt: 'Ich habe den Code',
    nothing: 'Hier ist nichts',
    nowhere: 'Diese Seite gibt es nicht',
    nowhereHelp: 'Die Adresse führt nirgendwohin.',
    toTable: 'Zur Tabelle',
    theLeagues: 'die Ligen',
    noSeason: 'Noch keine Saison',
    noSeasonHelp: league => `Die Liga ${league} hat keine Saison. Sie beginnt mit ihrem Spielplan.`,
    noLeagues: 'Noch keine Liga',
    noLeaguesHelp: 'Sobald eine Saison begonnen hat, steht hier ihre Tabelle.',
    makeFirst: 'Die erste anlegen',
    print: 'Drucken',
    share: 'Teilen',
    copied: 'Die Adresse ist kopiert.',
    asOf: date => `Stand: ${date}`,
    thePage: 'die Seite'
  },

  missing: {
    loading: what => `Lädt: ${what} …`,
    signIn: 'Nur mit Anmeldung',
    whoAreYou: what => `Diese Liga ist privat. Wer ${what} sehen will, muss sich anmelden.`,
    notForYou: 'Nicht für dieses Konto',
    another: 'Anderes Konto nehmen',
    nothing: 'Hier ist nichts',
    notNow: what => `Im Moment nicht zu sehen: ${what}`,
    again: ' Alle paar Sekunden wird es wieder versucht.'
  },

  form: {
    letters: { W: 'S', D: 'U', L: 'N' },
    said: { W: 'gewonnen', D: 'unentschieden', L: 'verloren' },
    words: list => `Letzte Ergebnisse, das neueste zuletzt: ${list.join(', ')}`,
    none: 'Noch keine Ergebnisse',
    up: places => `${many(places, 'Platz', 'Plätze')} nach oben`,
    down: places => `${many(places, 'Platz', 'Plätze')} nach unten`,
    same: 'unverändert'
  },

  table: {
    title: 'Tabelle',
    theTable: 'die Tabelle',
    position: 'Platz',
    movement: 'Veränderung',
    team: 'Verein',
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
      'play-offs': 'Aufstiegsspiele',
      relegated: 'Abstieg',
      champion: 'Meister',
      leader: 'Tabellenführer'
    },
    section: name =>
      name
        .replace(/^Top half$/u, 'Obere Hälfte')
        .replace(/^Bottom half$/u, 'Untere Hälfte')
        .replace(/^Part (\d+)$/u, 'Gruppe $1'),
    notes: {
      see: ', siehe Anmerkung ',
      adjusted: (count, date) =>
        `${points(Math.abs(count))}${date ? ` am ${date}` : ''} ` +
        (count < 0 ? 'abgezogen' : 'zugesprochen'),
      halved: isUp =>
        `Bei der Teilung wurden die Punkte halbiert und ${isUp ? 'aufgerundet' : 'abgerundet'}.`,
      willSplit: sizes =>
        `Nach der Hauptrunde wird die Staffel in Gruppen mit ${listed(sizes)} Mannschaften geteilt.`,
      shootOuts: (won, lost) =>
        `Nach einem Unentschieden folgt ein Elfmeterschießen: ${points(won)} für den Sieger (SE), ${lost} für den Verlierer (NE).`,
      bonus: (count, what) => `${many(count, 'Bonuspunkt', 'Bonuspunkte')} (BP) für ${what}.`,
      bonuses: {
        GOALS_SCORED: goals => `mindestens ${many(goals, 'erzieltes Tor', 'erzielte Tore')}`,
        WINNING_MARGIN: goals => `einen Sieg mit mindestens ${many(goals, 'Tor', 'Toren')} Vorsprung`,
        NARROW_DEFEAT: goals =>
          `eine Niederlage mit höchstens ${many(goals, 'Tor', 'Toren')} Rückstand`,
        CLEAN_SHEET: () => 'ein Spiel ohne Gegentor'
      },
      tied: names => `${listed(names)} sind nach Punkten und allen weiteren Kriterien gleich.`,
      stayed: names => `In dieser Staffel geblieben: ${listed(names)}.`,
      decider: 'Entscheidungsspiel, zählt nicht für die Tabelle: '
    },
    complete: 'Saison beendet',
    progress: (done, all, count) => `${done} von ${all} ${count === 1 ? 'Spiel' : 'Spielen'}`,
    caption: (league, season, done, all) => `${league}, ${season}: ${done} von ${all} Ergebnissen`,
    noTeams: 'Keine Vereine',
    noTeamsHelp: 'Diese Saison hat noch keine Vereine.',
    since: round => `Pfeile: Veränderung durch den laufenden Spieltag (${round}).`,
    latest: 'Letzte Ergebnisse',
    noneYet: 'Noch wurde nicht gespielt.',
    next: 'Nächste Spiele',
    all: 'Alle Spiele und Ergebnisse',
    positions: 'Die Plätze, Spieltag für Spieltag',
    forecast: 'Wie geht es aus?',
    seasons: 'Frühere Spielzeiten'
  },

  embed: {
    table: 'Diese Tabelle auf der eigenen Website zeigen',
    matches: 'Diese Spiele auf der eigenen Website zeigen',
    help: 'Diese Zeile kommt ins HTML der Seite. Was sie zeigt, ist immer aktuell.'
  },

  match: {
    title: 'Spiel',
    theMatch: 'das Spiel',
    none: 'Dieses Spiel gibt es nicht',
    noneHelp: 'Der Spielplan dieser Saison hat kein Spiel mit dieser Nummer.',
    lineUps: 'Aufstellungen',
    versus: '–',
    decider: 'Entscheidungsspiel',
    struck: 'Ohne Wertung',
    awarded: 'Wertung',
    penalties: (home, away) => `${home}:${away} i. E.`,
    states: {
      POSTPONED: 'Verlegt',
      AWARDED: 'Wertung',
      ABANDONED: 'Abgebrochen',
      VOID: 'Entfällt'
    },
    goals: 'Tore',
    penalty: 'Elfmeter',
    ownGoal: 'Eigentor',
    unnamed: 'Tor',
    place: (place, count, isTied) => `${place}. Platz${isTied ? ' (geteilt)' : ''}, ${points(count)}`,
    others: 'Ihre anderen Spiele in dieser Saison',
    pair: (home, away) => `${home} – ${away}`
  },

  fixtures: {
    title: 'Spielplan und Ergebnisse',
    theFixtures: 'der Spielplan',
    none: 'Keine Spiele',
    noneHelp: 'Diese Saison hat noch keinen Spielplan.',
    noneHere: 'Hier ist kein Spiel',
    noneHereHelp: 'Dann wird nicht gespielt.',
    withoutRound: 'Ohne Spieltag',
    noDay: 'Noch ohne Termin',
    played: (done, all) => `${done} von ${all} gespielt`,
    views: { round: 'Spieltag', month: 'Monat', team: 'Verein', all: 'Alle' },
    kinds: 'Welche Spiele',
    previous: { round: 'Voriger Spieltag', month: 'Voriger Monat' },
    following: { round: 'Nächster Spieltag', month: 'Nächster Monat' },
    current: 'Aktueller Spieltag',
    underWay: ' (läuft)',
    toCome: ' (steht aus)'
  },

  scorers: {
    title: 'Torjäger',
    theScorers: 'die Torjäger',
    none: 'Torschützen sind nicht bekannt',
    noneHelp: 'Die Ergebnisse kamen ohne Torschützen, oder es ist noch kein Tor gefallen.',
    caption: 'Spieler nach Toren',
    place: 'Platz',
    player: 'Spieler',
    share: 'Anteil',
    penalties: ['Elfm.', 'Davon Elfmeter'],
    goals: 'Tore'
  },

  player: {
    theGoals: 'die Tore',
    goals: 'Tore',
    appearances: 'Einsätze',
    ofPenalties: count => (count ? `${count} davon Elfmeter` : ' '),
    number: 'Rückennummer',
    born: 'Geboren',
    none: 'Niemand mit diesem Namen',
    noneHelp:
      'In dieser Saison gibt es diesen Spieler nicht, oder er möchte auf keiner Seite stehen.',
    noGoals: 'In dieser Saison noch kein Tor.',
    positions: { GK: 'Tor', DF: 'Abwehr', MF: 'Mittelfeld', FW: 'Angriff' }
  },

  seasons: {
    title: 'Spielzeiten',
    champion: 'Meister',
    leads: 'An der Spitze',
    tied: 'Gleichauf an der Spitze',
    points,
    older: 'Ältere Spielzeiten'
  },

  team: {
    title: 'Verein',
    theTeam: 'der Verein',
    about: 'Über den Verein',
    parts: { results: 'Spiele', squad: 'Kader', transfers: 'Wechsel', ledger: 'Kasse' },
    left: 'nicht mehr dabei',
    place: (place, all, isTied) => `${place}. von ${all}${isTied ? ' (geteilt)' : ''}`,
    points: 'Punkte',
    from: count => `aus ${ofMatches(count)}`,
    goals: 'Tore',
    atHome: 'Zu Hause',
    away: 'Auswärts',
    countOfGoals: (scored, conceded) => `${scored}:${conceded} Tore`,
    extremes: (best, lowest) => `Bester Platz ${best}, schlechtester ${lowest}.`,
    chart: (name, now) => `${name} nach Spieltagen: jetzt Platz ${now}.`,
    byRound: 'Platz nach Spieltagen',
    coming: 'Nächste Spiele',
    over: 'Für diesen Verein ist die Saison vorbei.',
    more: count => `und ${matches(count)} mehr`,
    results: 'Ergebnisse',
    noneYet: 'Noch wurde nicht gespielt.',
    noFixtures: 'Keine Spiele',
    noFixturesHelp: 'Der Verein spielt in dieser Saison nicht.',
    home: ['H', 'Zu Hause', 'zu Hause gegen'],
    guest: ['A', 'Auswärts', 'auswärts bei'],
    toCome: 'steht aus',
    lines: { GK: 'Tor', DF: 'Abwehr', MF: 'Mittelfeld', FW: 'Angriff', '': 'Andere' },
    noPlayers: 'Keine Spieler',
    noPlayersHelp: 'Für diesen Verein ist niemand gemeldet, oder die Liga zeigt keine Namen.',
    squadOf: (name, season) => `Kader von ${name}, Saison ${season}`,
    number: 'Nr.',
    player: 'Spieler',
    born: 'Geboren',
    wage: 'Gehalt je Woche',
    toBePaid: 'Ablöse steht aus',
    whoLeft: 'Abgänge',
    how: { transfer: 'Wechsel', deleted: 'abgemeldet' },
    theTransfers: 'die Wechsel',
    noTransfers: 'Keine Wechsel',
    noTransfersHelp: 'Zuletzt ist niemand gekommen und niemand gegangen.',
    outside: 'außerhalb der Liga',
    in: 'Zu',
    out: 'Ab',
    somebody: 'Ein Spieler',
    fromTeam: 'von ',
    toTeam: 'zu ',
    on: date => ` am ${date}`,
    free: 'ablösefrei',
    states: {
      RESERVING: 'Ablöse wird zurückgelegt',
      RELEASING: 'wird freigegeben',
      SIGNING: 'wird angemeldet',
      PAYING: 'wird bezahlt',
      CANCELLING: 'wird rückgängig gemacht',
      COMPLETED: 'abgeschlossen',
      CANCELLED: 'geplatzt'
    },
    kinds: { capital: 'Startkapital', sponsor: 'Sponsoren', transfer: 'Wechsel', fine: 'Strafen', carried: 'Übertrag' },
    emptyLedger: 'Nichts in der Kasse',
    emptyLedgerHelp: 'Der Verein hat nichts bekommen und nichts bezahlt.',
    balance: 'Kontostand',
    now: 'jetzt',
    ever: 'insgesamt',
    entries: 'Die neuesten Buchungen, die neueste zuerst',
    entry: 'Buchung',
    amount: 'Betrag',
    newest: 'Die neuesten 64 Buchungen. Die Summen sind von allen.'
  },

  positions: {
    title: 'Die Plätze nach Spieltagen',
    thePlaces: 'die Plätze nach Spieltagen',
    none: 'Noch wurde nicht gespielt',
    noneHelp: 'Die Kurve beginnt mit dem ersten Ergebnis.',
    after: round => `nach: ${round}`,
    chart: (first, rounds) =>
      `Die Plätze nach ${many(rounds, 'Spieltag', 'Spieltagen')}: ` +
      `${first.map((x, i) => `${i + 1}. ${x}`).join(', ')}. Alle Zahlen stehen unten in der Tabelle.`,
    at: (name, place, round, count) => `${name}: Platz ${place} nach ${round}, ${points(count)}`,
    point: 'Auf eine Linie zeigen oder unten Vereine wählen.',
    inColour: 'Vereine in Farbe',
    asTable: 'Dasselbe als Tabelle',
    places: 'Die Plätze nach Spieltagen',
    caption: 'Platz jedes Vereins nach jedem Spieltag',
    team: 'Verein'
  },

  forecast: {
    title: 'Wie geht es aus?',
    theForecast: 'die Prognose',
    after: (played, all) => `nach ${played} von ${ofMatches(all)}`,
    beforeSplit:
      'Diese Prognose endet mit der Hauptrunde. Die Spiele nach der Teilung fehlen, die Chancen gelten also für die Tabelle zu diesem Zeitpunkt.',
    tooFew: 'Noch zu wenige Ergebnisse',
    tooFewHelp:
      'Eine Prognose gibt es, wenn jeder Verein etwa vier Spiele hat. Frühere Spielzeiten zählen mit.',
    how: runs =>
      `Der Rest der Saison wurde ${runs} Mal gespielt, mit Vereinen, die so stark sind wie ihre Ergebnisse.`,
    table: 'Chancen',
    club: 'Verein',
    now: 'Punkte',
    end: 'Am Ende',
    range: (low, high) => `${low} bis ${high}`,
    rangeHelp: 'Punkte am Ende: in 8 von 10 Fällen liegen sie in diesem Bereich.',
    proved: { certain: 'sicher', impossible: '–' },
    prizes: {
      champion: 'Meister',
      promoted: 'Aufstieg',
      promotion_play_off: 'Aufstiegsspiele',
      relegation_play_off: 'Relegation',
      relegated: 'Abstieg'
    },
    inWords: {
      champion: 'Meister',
      promoted: 'Aufsteiger',
      promotion_play_off: 'Teilnehmer der Aufstiegsspiele',
      relegation_play_off: 'Teilnehmer der Relegation',
      relegated: 'Absteiger'
    },
    places: 'Wer landet wo?',
    placesHelp: 'Je dunkler, desto wahrscheinlicher. In Prozent.',
    place: number => `Platz ${number}`,
    next: 'Was hängt an den nächsten Spielen?',
    whatIf: 'Antippen, wie ein Spiel ausgeht: Die Chancen ändern sich.',
    wins: team => `Sieg ${team}`,
    draw: 'Unentschieden',
    stake: (team, what, win, defeat) =>
      `${team}: ${what} zu ${win} nach einem Sieg, zu ${defeat} nach einer Niederlage`,
    assumed: count => `Mit ${many(count, 'ausgewählten Ergebnis', 'ausgewählten Ergebnissen')}.`,
    forget: 'Zurück zum Bekannten',
    moved: 'Wie sich die Chancen verändert haben',
    movedHelp: 'Nach jedem Spieltag, mit dem, was damals bekannt war.',
    movedName: (what, round) => `Chance, ${what} zu werden, bis zum Spieltag ${round}`,
    of: 'Chance auf',
    quality: 'Wie gut sind diese Prognosen?',
    qualityHelp: count =>
      `Von ${ofMatches(count)} dieser Liga, jedes aus den Tagen davor vorhergesagt:`,
    said: (said, happened, cases) =>
      `Was eine Chance von ${said} haben sollte, geschah in ${happened} von ${many(cases, 'Fall', 'Fällen')}.`,
    noQuality: 'Noch wurde kein Spiel vorhergesagt.',
    percent: figure => `${figure} %`
  },

  account: {
    title: 'Konto',
    signIn: 'Anmelden',
    signedIn: 'Angemeldet als ',
    token: 'Die Anmeldung endet, wenn dieser Tab geschlossen wird, oder nach 12 Stunden.',
    stay: 'Auf diesem Gerät angemeldet bleiben',
    stays: 'Die Anmeldung gilt auf diesem Gerät 30 Tage.',
    machines: 'Die Rechner, auf denen die Ligen liegen',
    signOut: 'Abmelden',
    another: 'Anderes Passwort',
    account: 'Konto',
    password: 'Passwort',
    busy: 'Wird angemeldet …',
    withToken: 'Mit einem Token',
    ofToken: 'Inhaber eines Tokens',
    aToken: 'Token',
    tokenHelp: 'Wie ihn touchline account login ausgibt.',
    use: 'Verwenden',
    lostPassword: 'Passwort vergessen?',
    sendReset: 'Link zum Zurücksetzen senden',
    sendingReset: 'Wird gesendet …',
    resetSent:
      'Wenn zu diesem Konto eine E-Mail-Adresse gehört, ist ein Link zum Zurücksetzen unterwegs.'
  }
};
