// German texts of New league, and of the forms that it shares with other pages.
import { listed, many, matches, teams } from './grammar.js';

/** @typedef {typeof import('../../setup/texts/setup.js').texts} English */

/** @type {import('./translation.js').Translation<English>} */
export const setup = {
  title: 'Neue Liga',
  signIn: 'Bitte melden Sie sich an',
  forAdministrators: 'Nur ein Administrator kann eine Liga anlegen.',
  yourAccount: 'Ihr Konto',
  name: 'Name der Liga',
  nameExample: 'Freizeitliga Mühlbach',
  meetings: 'Jeder spielt gegen jeden',
  howOften: ['Einmal', 'Zweimal, mit Hin- und Rückspiel', 'Dreimal', 'Viermal'],
  isPublic: 'Alle können Tabellen und Spielpläne sehen',
  publicHelp: isPublic =>
    isPublic
      ? 'Eine Anmeldung ist nicht nötig. Sie können das in den Einstellungen ändern.'
      : 'Nur wen Sie einladen, kann die Liga sehen. Sie können das in den Einstellungen ändern.',
  childrenHelp:
    'In dieser Liga spielen Jugendmannschaften, deshalb sehen Besucher die Namen dieser Spieler nicht. Sie können das in den Einstellungen unter „Öffentliche Seiten“ ändern.',
  timeZone: zone => `Die Anstoßzeiten gelten in der Zeitzone ${zone.replaceAll('_', ' ')}.`,
  dates: 'Termine',
  create: 'Liga anlegen',
  creating: 'Wird angelegt …',
  resume: 'Liga fertig anlegen',
  interrupted: 'Die Einrichtung wurde unterbrochen. Ein Teil dieser Liga ist bereits gespeichert.',
  startAgain: 'Andere Liga anlegen',
  abandon: 'Die bereits angelegten Staffeln bleiben bestehen. Eine andere Liga anlegen?',
  nameTaken: 'Zu viele Ligen tragen diesen Namen. Wählen Sie einen anderen.',
  upgrading: 'Der Server wird gerade aktualisiert. Solange kann eine neue Liga nur eine Staffel haben.',
  created: 'Liga angelegt',
  partlySaved:
    'Der Server wird gerade aktualisiert, deshalb wurden nur die Mannschaften und der Spielplan gespeichert. Ergänzen Sie nach der Aktualisierung Vereine, Sportplätze und den Rahmenterminplan und machen Sie die Liga in den Einstellungen öffentlich.',
  openFixtures: 'Spielplan öffnen',
  ownLeague: name => `Ihr Konto gehört zu ${name}`,
  ownLeagueHelp:
    'Sie können dieser Liga Staffeln hinzufügen. Für eine eigenständige Liga wenden Sie sich an den Betreiber dieses Servers.',
  addDivision: 'Staffel hinzufügen',

  paste: {
    label: 'Staffeln und Mannschaften',
    example: 'Staffel 1\nSV Eschbach\nFC Löwen - Waldstadion\n\nStaffel 2\nTSV Ulmenau\nFC Löwen II',
    help: 'Schreiben oder kopieren Sie je eine Mannschaft in eine Zeile, mit einer Überschrift für jede Staffel. Hinter einer Mannschaft kann ihr Sportplatz stehen.',
    readAs: 'So wurde Ihre Liste gelesen',
    division: (name, count) => (name ? `${name}: ` : '') + teams(count),
    at: ground => `Sportplatz: ${ground}`,
    correct: 'Falsch gelesene Zeile korrigieren',
    lineIs: text => `„${text}“ lesen als`,
    kinds: {
      team: 'Mannschaft',
      whole: 'Mannschaft ohne Sportplatz',
      list: 'Mehrere Mannschaften',
      starts: 'Erste Mannschaft einer neuen Staffel',
      heading: 'Überschrift einer Staffel',
      skip: 'Auslassen'
    },
    doubts: {
      heading: (text, kind) => `„${text}“ wurde als ${kind === 'heading' ? 'Überschrift' : 'Mannschaft'} gelesen.`,
      gap: text => `„${text}“ folgt auf eine Leerzeile und wurde als Mannschaft derselben Staffel gelesen.`,
      list: text => `„${text}“ wurde als mehrere Mannschaften gelesen.`,
      columns: text => `Aus der Zeile für „${text}“ wurden nur Mannschaft und Sportplatz gelesen.`
    },
    isRight: 'Das stimmt',
    unnamed: number => `Staffel ${number}`,
    emptyHeading: name => `Unter „${name}“ stehen keine Mannschaften. Die Überschrift entfällt.`,
    renamed: names =>
      `Mannschaftsnamen müssen sich unterscheiden, deshalb wurde die Altersklasse ergänzt: ${listed(names)}.`,
    twice: name =>
      `${name} steht zweimal in der Liste. Entfernen Sie einen Eintrag oder ergänzen Sie den Namen um „II“ oder „B“.`,
    tooLong: (name, most) => `„${name.slice(0, 30)}…“ ist zu lang. Verwenden Sie höchstens ${most} Zeichen.`,
    wrongSize: (name, count, fewest, most) =>
      `${name || 'Die Liste'} hat ${teams(count)}. Eine Staffel braucht ${fewest} bis ${most}.`,
    oneDivision: 'Diese Liste enthält mehrere Staffeln. Fügen Sie die Mannschaften für jede Staffel einzeln hinzu.',
    noTeams: 'Es wurden keine Mannschaften gefunden. Schreiben Sie je eine Mannschaft in eine Zeile.',
    tooManyLines: most => `Dieser Text hat mehr als ${most} Zeilen. Fügen Sie nur die Mannschaften ein.`
  },

  promotion: {
    title: 'Auf- und Abstieg',
    change: 'Auf- und Abstieg ändern',
    none: 'Keine Mannschaft steigt auf oder ab.',
    path: (lower, upper, { up, down, play_offs }) =>
      `${lower} und ${upper}: ${up} Aufsteiger${play_offs ? ', 1 weiterer über Play-offs' : ''}, ${down} Absteiger.`,
    promotesTo: 'Aufstieg in',
    nowhere: 'Kein Aufstieg',
    up: 'Aufsteiger',
    down: 'Absteiger',
    playOffs: 'Play-offs um einen weiteren Aufstiegsplatz',
    playOffSize: count => (count ? teams(count) : 'Keine Play-offs'),
    sharedPlayOff: names => `Play-off zwischen ${listed(names)}`,
    sharedSize: count => (count ? `Je ${teams(count)}` : 'Kein Play-off'),
    sharedHelp: upper => `Die besten Nichtaufsteiger spielen um einen weiteren Platz in ${upper}.`,
    sharedPath: (names, upper) => `${listed(names)} spielen einen weiteren Platz in ${upper} aus.`,
    relegatedFrom: upper => `Absteiger aus ${upper}`,
    perDivision: 'Eine Zahl für jede Staffel darunter',
    balance: (up, down) => `Insgesamt ${up} Aufsteiger und ${down} Absteiger.`,
    tier: 'Spielklasse',
    tierHelp: '1 ist die höchste.',
    ageGroup: 'Altersklasse (optional)',
    tooSmall: (name, size, needed) =>
      `${name} hat ${teams(size)}, Auf- und Abstieg betreffen aber ${needed}. Verringern Sie die Zahl der Auf- oder Absteiger.`
  },

  groups: {
    clubs: 'Vereine mit mehreren Mannschaften',
    noClubs: 'Jede Mannschaft ist ein eigener Verein.',
    separate: 'Mannschaften eines Vereins spielen in verschiedenen Staffeln',
    together: (names, division) =>
      `${listed(names)} spielen zusammen in ${division}. Gruppieren Sie eine Mannschaft um oder erlauben Sie mehrere Mannschaften eines Vereins in einer Staffel.`,
    changeClubs: 'Vereine ändern',
    addClub: 'Verein hinzufügen',
    clubName: 'Name des Vereins',
    newClub: 'Neuer Verein',
    grounds: 'Gemeinsam genutzte Sportplätze',
    noGrounds: 'Kein Sportplatz wird von mehreren Mannschaften genutzt.',
    groundsHelp:
      'Mannschaften, die sich einen Sportplatz teilen, haben nur dann gleichzeitig ein Heimspiel, wenn er genug Spielfelder hat.',
    changeGrounds: 'Sportplätze und Spielfelder ändern',
    addGround: 'Gemeinsamen Sportplatz hinzufügen',
    groundName: 'Name des Sportplatzes',
    newGround: 'Neuer Sportplatz',
    pitches: 'Spielfelder',
    groundOf: club => `Sportplatz ${club}`,
    pitch: number => `Spielfeld ${number}`,
    withPitches: (name, count) => `${name} (${many(count, 'Spielfeld', 'Spielfelder')})`,
    repeated: name =>
      `„${name}“ kommt zweimal vor. Ändern Sie einen der Namen oder fassen Sie die Mannschaften zusammen.`
  },

  draft: {
    make: 'Spielplan entwerfen',
    making: 'Wird entworfen …',
    title: 'Spielplan prüfen',
    notSaved: 'Gespeichert wird erst, wenn Sie bestätigen.',
    again: 'Neu entwerfen',
    back: 'Zurück',
    total: (count, first, last) => `${matches(count)} von ${first} bis ${last}.`,
    noProblems: 'Kein Sportplatz und keine Mannschaft ist doppelt eingeplant.',
    problems: count => many(count, 'Problem', 'Probleme'),
    problemsHelp:
      'Gehen Sie zurück und ergänzen Sie Termine, Spielfelder oder Anstoßzeiten. Oder übernehmen Sie diesen Entwurf und verlegen Sie diese Spiele später.',
    allProblems: 'Weitere Probleme anzeigen',
    spare: count => many(count, 'Ausweichtermin', 'Ausweichtermine'),
    division: (size, rounds, count) => `${teams(size)}, ${many(rounds, 'Spieltag', 'Spieltage')}, ${matches(count)}`,
    showRounds: 'Spiele anzeigen',
    noDate: 'Ohne Termin'
  }
};
