// German texts of the list of all people, a person's page, and erasure.
import { many } from './grammar.js';

/** @typedef {typeof import('../../people/texts/persons.js').texts} English */

/** @type {import('./translation.js').Translation<English>} */
export const persons = {
  person: 'Person',
  thePerson: 'die Person',
  thePeople: 'die Personen',
  allPeople: 'Alle Personen anzeigen',
  name: 'Name',
  search: 'Person suchen',
  found: count => (count > 0 ? many(count, 'Person', 'Personen') : 'Es wurde niemand gefunden.'),
  previous: 'Vorherige Seite',
  next: 'Nächste Seite',
  born: date => `geboren am ${date}`,
  joinedOn: date => `seit ${date}`,
  leftOn: date => `ausgeschieden am ${date}`,
  until: date => `bis ${date}`,
  minute: number => `${number}. Minute`,
  matchesLeft: (left, all) => `noch ${left} von ${many(all, 'Spiel', 'Spielen')}`,
  transfer: (from, to) => `Von ${from || 'außerhalb der Liga'} ${to ? `zu ${to}` : 'nach außerhalb der Liga'}`,
  isPresent: 'In der Liga',
  hasLeft: date => `Am ${date} aus der Liga ausgeschieden`,
  facts: {
    roles: 'Rollen',
    born: 'Geburtsdatum',
    spellings: 'Andere Schreibweisen',
    details: 'Kontaktdaten und frühere Angaben',
    status: 'Status',
    id: 'Kennung'
  },
  sections: {
    teams: 'Mannschaften',
    transfers: 'Transfers',
    registrations: 'Spielberechtigungen',
    line_ups: 'Aufstellungen',
    goals: 'Tore',
    cards: 'Karten',
    suspensions: 'Sperren',
    appointments: 'Schiedsrichteransetzungen',
    unavailable: 'Abwesenheiten',
    accounts: 'Konten',
    emails: 'E-Mails',
    privacy: 'Datenschutzeinstellungen'
  },
  values: {
    player: 'Spieler',
    referee: 'Schiedsrichter',
    official: 'Vereinsvertreter',
    administrator: 'Administrator',
    sponsor: 'Sponsor',
    viewer: 'Lesezugriff',
    STARTED: 'Startelf',
    SUBSTITUTE: 'Ersatzspieler',
    YELLOW: 'Gelbe Karte',
    SECOND_YELLOW: 'Gelb-Rote Karte',
    RED: 'Rote Karte',
    APPOINTED: 'Angesetzt',
    ACCEPTED: 'Zugesagt',
    REFUSED: 'Abgesagt',
    PENDING: 'Offen',
    REGISTERED: 'Spielberechtigt',
    REJECTED: 'Abgelehnt',
    OWN_GOAL: 'Eigentor',
    PENALTY: 'Elfmeter',
    HIDDEN: 'Für die Öffentlichkeit ausgeblendet',
    UNSUBSCRIBED: 'Abbestellt',
    ACTIVE: 'Aktiv',
    SUSPENDED: 'Gesperrt',
    FORMER: 'Nicht mehr in Gebrauch',
    COMPLETED: 'Abgeschlossen',
    CANCELLED: 'Abgebrochen',
    INVITATIONS: 'Einladung',
    LOST_PASSWORDS: 'Passwort zurücksetzen',
    MOVED_MATCHES: 'Spielverlegungen',
    MISSING_RESULTS: 'Fehlende Ergebnisse',
    WEEKLY_SHEET: 'Wochenübersicht',
    APPOINTMENTS: 'Schiedsrichteransetzungen',
    CHANGE_REQUESTS: 'Verlegungsanträge',
    UNCONFIRMED_REPORTS: 'Ergebnisse zum Bestätigen',
    DISPUTED_REPORTS: 'Strittige Ergebnisse',
    OFFERS: 'Transferangebote',
    SUSPENSIONS: 'Sperren',
    ADMIN_TASKS: 'Aufgaben für Administratoren',
    PAYMENT_REMINDERS: 'Zahlungserinnerungen',
    NOTICES: 'Mitteilungen'
  },
  duplicates: 'Mögliche Doppelerfassungen',
  duplicatesHelp: 'Diese Spieler haben denselben Namen und dasselbe Geburtsdatum. Handelt es sich um dieselbe Person?',
  duplicatesTask: count => many(count, 'mögliche Doppelerfassung', 'mögliche Doppelerfassungen'),
  review: 'Doppelerfassungen prüfen',
  moreDuplicates: 'Weitere werden angezeigt, sobald Sie diese bearbeitet haben.',
  formerly: team => `Früher ${team}`,
  merge: 'Zusammenführen',
  different: 'Als verschieden markieren',
  mergeTitle: 'Weitere Einträge',
  mergeHelp:
    'Falls diese Person einen zweiten Eintrag hat, führen Sie beide zusammen. Sperren und Datenschutzeinstellungen gelten dann für beide.',
  findOther: 'Weiteren Eintrag suchen',
  confirmMerge: (name, other) => `${other} mit ${name} zusammenführen? Sie können das im Verlauf rückgängig machen.`,
  decided: {
    merges: name => `Die Einträge von ${name} wurden zusammengeführt.`,
    distinctions: name => `Die beiden Personen namens ${name} wurden als verschieden markiert.`
  },
  downloadTitle: 'Kopie der Daten',
  downloadHelp:
    'Die Einträge dieser Person, ohne Angaben anderer Personen. Geben Sie die Kopie nur ihr selbst oder ihren Eltern.',
  downloadPage: 'Als Seite herunterladen',
  downloadJson: 'Als JSON herunterladen',
  downloaded: name => `${name} wurde heruntergeladen.`,
  mentions: {
    title: 'Texte, die diese Person betreffen könnten',
    copyHelp:
      'Lesen Sie jeden Text. Kreuzen Sie ihn nur an, wenn er diese Person betrifft und sie ihn ganz sehen darf.',
    written: (date, author) => (author ? `Geschrieben von ${author} am ${date}.` : `Geschrieben am ${date}.`),
    matches: {
      NAME: 'Er enthält den vollen Namen.',
      SHORT_NAME: 'Er enthält eine Kurzform des Namens.',
      FURTHER_WORDS: 'Er enthält Wörter, die Sie eingegeben haben.',
      DETAIL: 'Er enthält das Geburtsdatum oder Kontaktdaten.',
      PART_OF_NAME: 'Er enthält nur einen Teil des Namens.'
    },
    probablyAbout: person => `Wahrscheinlich ist jemand anderes gemeint: ${person}.`,
    namesakes: count =>
      `${many(count, 'weitere Person hat', 'weitere Personen haben')} denselben Namen. Prüfen Sie bei jedem Text, wer gemeint ist.`,
    include: 'In die Kopie aufnehmen',
    alwaysIncluded: 'Immer enthalten, weil er zum Eintrag dieser Person gehört.',
    inCopy: text => `In der Kopie: ${text}`,
    omitted: count => `Nicht aufgeführt und nicht in der Kopie: ${many(count, 'weiterer Text', 'weitere Texte')}.`,
    action: 'Aktion',
    actions: { REMOVE: 'Text entfernen', REMOVE_NAME: 'Nur den Namen entfernen', KEEP: 'Text behalten' },
    becomes: text => `Danach: ${text}`,
    becomesEmpty: 'Danach ist er leer.'
  },
  eraseTitle: 'Löschung',
  eraseHelp: 'Entfernt Namen, Geburtsdatum und Kontaktdaten endgültig. Sie sehen zuerst eine Vorschau.',
  erase: 'Person löschen',
  erasure: {
    thePreview: 'die Vorschau',
    back: 'Zurück zur Person',
    names: replacement => `Namen, die durch „${replacement}“ ersetzt werden`,
    lists: {
      details: 'Angaben, die entfernt werden',
      squads: 'Kader, aus denen der Spieler abgemeldet wird',
      deleted_accounts: 'Konten, die gelöscht werden',
      shared_accounts: 'Gemeinsame Konten, die ohne den Namen bestehen bleiben',
      kept: 'Kennungen und Namen, die den Namen enthalten und bestehen bleiben'
    },
    duplicates:
      'Ein anderer Eintrag hat denselben Namen und dasselbe Geburtsdatum. Wählen Sie ihn ab, wenn es eine andere Person ist.',
    eraseToo: person => `Auch ${person} löschen`,
    mentionsHelp:
      'Wählen Sie für jeden Text, was geschehen soll. Auch ohne den Namen kann ein Text verraten, wer gemeint ist.',
    noMentions: 'Kein Text enthält den Namen oder Angaben dieser Person.',
    upgradeFirst: 'Sie können für jeden Text wählen, sobald der Server-Administrator das Upgrade abgeschlossen hat.',
    omitted: count =>
      `Nicht aufgeführt: ${many(count, 'weitere Fundstelle', 'weitere Fundstellen')}. Für sie gilt die vorgeschlagene Aktion.`,
    resultsKept: 'Ergebnisse, Tabellen und Finanzen ändern sich nicht.',
    also: 'Auch Texte mit diesen Wörtern entfernen',
    alsoHelp: 'Zum Beispiel ein Vorname oder Spitzname. Trennen Sie mehrere durch Kommas.',
    updatePreview: 'Vorschau aktualisieren',
    previewFirst: 'Die Vorschau ist nicht mehr aktuell. Aktualisieren Sie sie zuerst.',
    outOfReach: 'Kopien, die sich von hier aus nicht löschen lassen',
    copies: [
      'Ältere Sicherungen, bis der Server-Administrator sie bereinigt',
      'Exporte und heruntergeladene Dateien',
      'Bereits versendete E-Mails',
      'Auf Handys und Computern gespeicherte Seiten, bis diese Website dort wieder mit Verbindung geöffnet wird'
    ],
    sure: 'Mir ist bewusst, dass sich das nicht rückgängig machen lässt',
    submit: 'Endgültig löschen',
    stages: {
      ERASURE_ORDERED: 'Schritt 1 von 2: Die Person wird aus allen Einträgen entfernt…',
      ERASURE_REWRITTEN: 'Schritt 2 von 2: Die Dateien des Servers werden bereinigt…',
      ERASURE_COMPLETE: 'Die Person wurde gelöscht.'
    },
    continues: 'Sie können diese Seite verlassen. Die Löschung läuft auf dem Server weiter.',
    unreleased: 'Kader, die wegen ihrer Mindestgröße oder eines Transfers einen „Removed player“ behalten'
  }
};
