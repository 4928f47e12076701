// German texts of the rules page and of the notice about ties.
import { listed, many, matchesWill, points } from './grammar.js';

const matchesWere = count => many(count, 'Spiel wurde', 'Spiele wurden');
const times = count => ['einmal', 'zweimal', 'dreimal', 'viermal'][count - 1];

const tieBreaks = {
  GOAL_DIFFERENCE: 'Tordifferenz',
  GOALS_FOR: 'Erzielte Tore',
  FEWER_GOALS_CONCEDED: 'Weniger Gegentore',
  GOAL_AVERAGE: 'Torquotient',
  WINS: 'Siege',
  AWAY_GOALS: 'Auswärtstore',
  AWAY_WINS: 'Auswärtssiege',
  FEWER_MATCHES: 'Weniger ausgetragene Spiele',
  HEAD_TO_HEAD_POINTS: 'Punkte im direkten Vergleich',
  HEAD_TO_HEAD_GOAL_DIFFERENCE: 'Tordifferenz im direkten Vergleich',
  HEAD_TO_HEAD_GOALS: 'Tore im direkten Vergleich',
  HEAD_TO_HEAD_AWAY_GOALS: 'Auswärtstore im direkten Vergleich',
  FAIR_PLAY: 'Fair-Play-Wertung',
  DRAWING_OF_LOTS: 'Losentscheid'
};

/** @typedef {typeof import('../../rules/texts/rules.js').texts} English */

/** @type {import('./translation.js').Translation<English>} */
export const rules = {
  title: 'Regeln',
  theRules: 'die Regeln',
  division: 'Staffel',

  points: 'Punkte',
  win: 'Sieg',
  draw: 'Unentschieden',
  loss: 'Niederlage',
  shootOuts: 'Bei Unentschieden folgt ein Elfmeterschießen',
  shootOutWin: 'Sieg im Elfmeterschießen',
  shootOutLoss: 'Niederlage im Elfmeterschießen',
  shootOutNote:
    'Wird ein Unentschieden ohne Elfmeterschießen eingetragen, gibt es weiterhin die Punkte für ein Unentschieden.',

  bonuses: 'Bonuspunkte',
  bonusFor: 'Bonus für',
  bonusKinds: {
    GOALS_SCORED: 'Mindestens … erzielte Tore',
    WINNING_MARGIN: 'Sieg mit mindestens … Toren Vorsprung',
    NARROW_DEFEAT: 'Niederlage mit höchstens … Toren Unterschied',
    CLEAN_SHEET: 'Spiel ohne Gegentor'
  },
  goals: 'Tore',
  addBonus: 'Bonus hinzufügen',
  removeBonus: 'Bonus entfernen',
  bonusNote: 'Für kampflose und andere Spielwertungen gibt es keinen Bonus.',

  tieBreaksTitle: 'Kriterien bei Punktgleichheit',
  tieBreaksNote: 'Sie gelten in dieser Reihenfolge für punktgleiche Mannschaften.',
  tieBreaks,
  addTieBreak: 'Kriterium hinzufügen',
  choose: 'Auswählen …',
  moveUp: name => `${name} nach oben verschieben`,
  removeNamed: name => `${name} entfernen`,
  fairPlayNote:
    'Die Fair-Play-Wertung zählt die Karten aus den Spielberichten: 1 Punkt für Gelb, 3 Punkte für Rot oder Gelb-Rot. Wer weniger Punkte hat, steht vorn. Karten schalten Sie in den Einstellungen unter „Spielberichte, Karten und Schiedsrichter“ ein.',

  format: 'Spielmodus',
  meetings: 'Jeder spielt gegen jeden',
  times: count => times(count).replace(/^./u, x => x.toUpperCase()),
  splits: 'Staffel nach der Hauptrunde teilen',
  sizes: 'Mannschaften je Gruppe, von oben nach unten',
  sizesNote: teams => `Trennen Sie die Zahlen mit Kommas. Zusammen müssen sie ${teams} ergeben.`,
  wrongSizes: teams =>
    `Geben Sie mindestens zwei Gruppen mit je mindestens zwei Mannschaften ein. Zusammen müssen es ${teams} Mannschaften sein.`,
  splitMeetings: 'Nach der Teilung spielt jeder gegen jeden',
  carried: 'Punkte bei der Teilung',
  halving: {
    none: 'Alle Punkte mitnehmen',
    up: 'Halbieren und aufrunden',
    down: 'Halbieren und abrunden'
  },
  start: 'Frühester Termin nach der Teilung',
  startNote:
    'Optional. Die Spiele werden am üblichen Tag und zur üblichen Anstoßzeit der Staffel angesetzt, außerhalb der Spielpausen, die jetzt im Rahmenterminplan stehen. Spätere Platzsperren und doppelt belegte Sportplätze werden als Terminkonflikte angezeigt.',
  hasSplit: sizes => `Die Staffel wurde in Gruppen mit ${listed(sizes)} Mannschaften geteilt.`,

  withdrawals: 'Beim Rückzug einer Mannschaft',
  itsResults: 'Ergebnisse der Mannschaft',
  struck: 'Werden aus der Tabelle gestrichen',
  stand: 'Bleiben in der Wertung, wenn sie genug Spiele bestritten hat',
  share: 'Anteil der bestrittenen Spiele in Prozent',
  shareNote: 'Die restlichen Spiele werden kampflos für die Gegner gewertet.',

  toAll: 'Auf alle Staffeln anwenden (außer der Teilung)',
  save: 'Regeln speichern',
  label: name => `Regeln für ${name}`,
  refusedIn: (name, why) => `${name}: ${why}`,
  partly: names => ` Die Regeln für ${listed(names)} wurden gespeichert.`,
  newMatchIn: name => `Neues Spiel in ${name}`,
  notAdded: (name, why) =>
    `Die Regeln für ${name} wurden gespeichert, aber einige Spiele konnten nicht hinzugefügt werden. ${why} Fügen Sie sie unter „Spielplan“ hinzu.`,

  review: {
    title: 'Bitte vor dem Speichern prüfen',
    voided: (name, count) => `${name}: ${matchesWill(count)} annulliert.`,
    restored: (name, count) => `${name}: ${matchesWill(count)} wiederhergestellt.`,
    added: (name, count) => `${name}: ${matchesWill(count)} ohne Termin hinzugefügt.`,
    show: 'Spiele anzeigen',
    splitsNow: name =>
      `In ${name} sind alle Spiele der Hauptrunde ausgetragen. Die Staffel wird deshalb geteilt, sobald Sie speichern. Eine Teilung lässt sich nicht rückgängig machen.`,
    confirm: 'Bestätigen und speichern',
    back: 'Zurück zu den Regeln'
  },

  saved: {
    nothing: 'Es wurde nichts geändert.',
    for: names => `Gespeichert für ${listed(names)}.`,
    points: x =>
      `Ein Sieg bringt ${points(x.win)}, ein Unentschieden ${x.draw} und eine Niederlage ${x.loss}.` +
      (x.shootout_win
        ? ` Im Elfmeterschießen bringt ein Sieg ${points(x.shootout_win)} und eine Niederlage ${x.shootout_loss}.`
        : '') +
      (x.bonuses.length ? ` Die Tabelle berücksichtigt ${many(x.bonuses.length, 'Bonusregel', 'Bonusregeln')}.` : ''),
    tie_breaks: all => `Bei Punktgleichheit gilt der Reihe nach: ${all.map(x => tieBreaks[x]).join(', ')}.`,
    meetings: count => `Jeder spielt ${times(count)} gegen jeden.`,
    results_stand_from: share =>
      share
        ? `Die Ergebnisse einer zurückgezogenen Mannschaft bleiben in der Wertung, wenn sie mindestens ${share}\u00a0% ihrer Spiele bestritten hat.`
        : 'Die Ergebnisse einer zurückgezogenen Mannschaft werden gestrichen.',
    split: x =>
      x
        ? `Die Staffel wird in Gruppen mit ${listed(x.sizes)} Mannschaften geteilt.` +
          (x.points_halved ? ` Die Punkte werden halbiert und ${x.rounded_up ? 'aufgerundet' : 'abgerundet'}.` : '')
        : 'Die Staffel wird nicht geteilt.',
    voided: count => `${matchesWere(count)} annulliert.`,
    restored: count => `${matchesWere(count)} wiederhergestellt.`,
    added: count => `${matchesWere(count)} ohne Termin hinzugefügt.`,
    findDates: 'Neue Termine finden',
    toTable: 'Tabelle anzeigen'
  },

  ties: {
    title: name => `Gleichstand in ${name}`,
    deciderIn: name => `Entscheidungsspiel in ${name}`,
    prizes: {
      champion: 'die Meisterschaft',
      promoted: 'den Aufstieg',
      'play-offs': 'einen Play-off-Platz',
      relegated: 'den Abstieg'
    },
    sentence: (names, prizes) =>
      `${listed(names)} liegen nach Punkten und allen weiteren Kriterien gleichauf. Die Entscheidung über ${listed(prizes)} ist damit offen.`,
    several: 'Der Gleichstand bleibt, bis jede dieser Mannschaften ein Entscheidungsspiel bestritten hat.',
    add: 'Entscheidungsspiel ansetzen',
    changeRules: 'Kriterien ändern',
    home: 'Heimmannschaft',
    away: 'Gastmannschaft',
    sameTeam: 'Wählen Sie zwei verschiedene Mannschaften.',
    date: 'Datum',
    time: 'Anstoß',
    ground: 'Sportplatz',
    homeGround: 'Sportplatz der Heimmannschaft',
    notCounted:
      'Ein Entscheidungsspiel zählt nicht für die Tabelle. Es entscheidet nur über die Reihenfolge der beiden Mannschaften.',
    added: title => `Das Entscheidungsspiel ${title} wurde angesetzt.`,
    noDate: 'Noch kein Termin',
    enter: 'Ergebnis eintragen',
    penalties: name => `Elfmeterschießen: ${name}`,
    saveResult: 'Ergebnis speichern',
    won: name => `Gespeichert. ${name} hat das Entscheidungsspiel gewonnen.`
  }
};
