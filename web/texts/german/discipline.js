// German texts of the Discipline page.
import { many, matches, ofMatches, points } from './grammar.js';

const remaining = count => many(count, 'ausstehendes Spiel wird', 'ausstehende Spiele werden');

/** @typedef {typeof import('../../discipline/texts/discipline.js').texts} English */

/** @type {import('./translation.js').Translation<English>} */
export const discipline = {
  title: 'Sportgericht',
  theLeague: 'die Liga',
  division: 'Staffel',
  team: 'Mannschaft',
  choose: 'Auswählen …',
  reason: 'Grund',
  toHistory: 'Fehler im Protokoll rückgängig machen',
  nothing: 'Noch keine Entscheidungen',
  nothingYet: 'Hier werden Punktabzüge, Spielwertungen, Sperren, Geldstrafen und Rückzüge aufgeführt.',

  points: {
    open: 'Punkte abziehen',
    title: 'Punkte abziehen oder zusprechen',
    direction: 'Entscheidung',
    deduct: 'Punkte abziehen',
    give: 'Punkte zusprechen',
    count: 'Punkte',
    done: (team, count) =>
      `${team} ${Math.abs(count) === 1 ? 'wurde' : 'wurden'} ${points(Math.abs(count))} ` +
      (count < 0 ? 'abgezogen.' : 'zugesprochen.'),
    list: 'Punkte',
    line: (team, count) =>
      count < 0 ? `${team}: ${points(-count)} abgezogen` : `${team}: ${points(count)} zugesprochen`,
    restore: 'Punkte zurückgeben',
    restoreOf: team => `Punkte an ${team} zurückgeben`
  },

  award: {
    open: 'Spiel werten',
    title: 'Spiel werten',
    match: 'Spiel',
    winner: 'Wertung für',
    nobody: 'Keine Mannschaft: beide verlieren',
    goals: 'Tore für den Sieger',
    goalsNote: 'Die andere Mannschaft erhält keine Tore. Geben Sie 0 für eine kampflose Wertung ohne Tore ein.',
    submit: 'Spiel werten',
    done: (match, team) =>
      team ? `${match} wurde für ${team} gewertet.` : `${match} wurde für beide Mannschaften als verloren gewertet.`,
    list: 'Gewertete Spiele'
  },

  suspension: {
    open: 'Spieler sperren',
    title: 'Spieler sperren',
    player: 'Spieler',
    other: 'Anderer Spieler …',
    name: 'Name des Spielers',
    count: 'Spiele',
    countNote: 'Gezählt ab dem nächsten Spiel der Mannschaft.',
    submit: 'Spieler sperren',
    done: (name, count) => `${name} ist für ${matches(count)} gesperrt.`,
    list: 'Sperren',
    line: (name, team) => `${name}, ${team}`,
    left: (left, all) => `noch ${left} von ${ofMatches(all)}`,
    lift: 'Aufheben',
    liftOf: name => `Sperre von ${name} aufheben`,
    confirmLift: name => `Sperre von ${name} aufheben?`,
    lifted: name => `${name} darf wieder spielen.`
  },

  rules: {
    help: 'Ein Pokal folgt der höchsten Staffel seiner Mannschaften, bis Sie ihn hier ändern. Die nächste Saison übernimmt diese Regeln.',
    noCompetitions: 'Noch keine Staffeln oder Pokale mit Spielplan',
    noCompetitionsHelp: 'Sie können Regeln für Sperren festlegen, sobald ein Wettbewerb einen Spielplan hat.',
    toTeams: 'Zu den Mannschaften',
    edit: 'Bearbeiten',
    editOf: name => `Regeln für Sperren bearbeiten: ${name}`,
    recordCards: 'Karten erfassen',
    off: 'Karten werden nicht erfasst',
    steps: 'Sperren für Gelbe Karten',
    cards: step => `Stufe ${step}: Gelbe Karten`,
    matches: step => `Stufe ${step}: Spiele Sperre`,
    step: (cards, count) => `${matches(count)} bei ${many(cards, 'Gelben Karte', 'Gelben Karten')}`,
    stepsNote:
      'Die letzte Stufe wiederholt sich im selben Abstand. Änderungen gelten auch für die bisherigen Karten dieser Saison.',
    noSteps: 'Keine Sperren für Gelbe Karten',
    addStep: 'Stufe hinzufügen',
    removeStep: 'Letzte Stufe entfernen',
    reset: 'Gelbe Karten löschen nach',
    never: 'Nie',
    resetNote: 'Bereits ausgelöste Sperren müssen trotzdem verbüßt werden.',
    cleared: round => `Gelöscht nach: ${round}`,
    cupNote: 'Ein Pokal, der Gelbe Karten löscht oder eigene Stufen hat, zählt sie getrennt von der Liga.',
    walkovers: 'Tritt eine Mannschaft nicht an, zählt das Spiel für ihre Sperren',
    walkoversNote: 'Das gilt für kampflose Wertungen, die Sie ab jetzt eintragen.',
    walkoversCount: 'Nichtantreten zählt',
    save: 'Regeln für Sperren speichern',
    saved: name => `Die Regeln für Sperren wurden gespeichert: ${name}.`
  },

  fine: {
    open: 'Geldstrafe verhängen',
    title: 'Geldstrafe verhängen',
    amount: 'Betrag',
    currency: 'Währung',
    submit: 'Geldstrafe verhängen',
    done: (team, amount) => `Gegen ${team} wurde eine Geldstrafe von ${amount} verhängt.`,
    list: 'Letzte Geldstrafen',
    older: 'Ältere Geldstrafen anzeigen',
    totals: 'Kontostände der Vereine samt Geldstrafen für Karten unter „Finanzen“ ansehen'
  },

  withdrawal: {
    open: 'Mannschaft zurückziehen',
    title: 'Mannschaft zurückziehen',
    results: 'Bisherige Ergebnisse',
    byRules: share => `Nach den Regeln: Sie bleiben ab ${share}\u00a0% der Spiele in der Wertung`,
    struck: 'Zählen nicht mehr',
    stand: 'Bleiben in der Wertung, die restlichen Spiele werden für die Gegner gewertet',
    submit: 'Mannschaft zurückziehen',
    list: 'Zurückgezogene Mannschaften',
    line: stand => (stand ? 'Ergebnisse bleiben in der Wertung' : 'Ergebnisse zählen nicht')
  },

  merger: {
    open: 'Zwei Mannschaften zusammenlegen',
    title: 'Zwei Mannschaften zusammenlegen',
    help: 'Eine Mannschaft spielt mit ihren Ergebnissen und ihrem Spielplan weiter. Die andere wird zurückgezogen.',
    stays: 'Mannschaft, die weiterspielt',
    leaves: 'Mannschaft, die zurückgezogen wird',
    name: 'Name der gemeinsamen Mannschaft',
    results: 'Ergebnisse der zurückgezogenen Mannschaft',
    submit: 'Mannschaften zusammenlegen',
    same: 'Wählen Sie zwei verschiedene Mannschaften.',
    nameTaken: name =>
      `Eine andere Mannschaft heißt bereits ${name}. Wählen Sie einen anderen Namen oder lassen Sie diese Mannschaft weiterspielen.`,
    reason: name => `Zusammengelegt zu ${name}`,
    notRenamed: (team, why) => `${team} wurde zurückgezogen, aber die andere Mannschaft wurde nicht umbenannt. ${why}`,
    done: (leaving, name) => `${leaving} wurde zurückgezogen. Die gemeinsame Mannschaft spielt als ${name}.`
  },

  preview: {
    title: 'Das sind die Folgen',
    withdraws: (team, division) => `${team} wird aus ${division} zurückgezogen.`,
    struck: count => `${many(count, 'Ergebnis zählt', 'Ergebnisse zählen')} nicht mehr für die Tabelle.`,
    stand: count => `${many(count, 'Ergebnis bleibt', 'Ergebnisse bleiben')} in der Wertung.`,
    voided: count => `${remaining(count)} annulliert.`,
    unlisted: count => `Es wurde noch nicht gespielt. ${remaining(count)} aus dem Spielplan entfernt.`,
    awarded: count => `${remaining(count)} für den Gegner gewertet.`,
    byRules: (played, open) =>
      `Die Mannschaft hat ${played} von ${ofMatches(played + open)} bestritten. Ob diese in der Wertung bleiben, bestimmen die Regeln.`,
    renamed: (from, to) => `${from} heißt künftig ${to} und behält Ergebnisse und Spielplan.`,
    continues: team => `${team} behält Ergebnisse und Spielplan.`,
    squads: 'Die Spieler bleiben in ihren Kadern. Melden Sie sie danach für die gemeinsame Mannschaft an.'
  }
};
