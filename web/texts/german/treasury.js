// German texts of the pages about club accounts.
import { many } from './grammar.js';

/** @typedef {typeof import('../../money/texts/treasury.js').texts} English */

/** @type {import('./translation.js').Translation<English>} */
export const treasury = {
  title: 'Finanzen',
  theAccounts: 'die Konten',
  tabs: {
    clubs: 'Vereine',
    bank: 'Bank',
    fines: 'Strafen',
    summary: 'Bericht',
    details: 'Angaben',
    sponsors: 'Sponsoren'
  },
  joined: 'Zusammengelegte Ligen haben bis zum Beginn der nächsten Saison getrennte Konten. Siehe auch:',
  notOpened: 'Frühere Geldstrafen fehlen möglicherweise auf dieser Seite.',
  currency: 'Währung',
  showCurrency: 'Konten anzeigen in',
  totals: {
    balance: 'Offen',
    overdue: 'Überfällig'
  },
  clubCount: count => many(count, 'Verein', 'Vereine'),
  whoOwes: 'Offene Beträge',
  inCredit: 'Guthaben',
  nothingOwed: 'Nichts offen',
  overdueSince: (amount, date) => `${amount} überfällig seit ${date}`,
  dueOn: date => `Fällig am ${date}`,
  remindedOn: date => `Erinnert am ${date}`,
  noTeams: 'Noch keine Mannschaften',
  noTeamsHelp: 'Sobald die Liga Mannschaften hat, können Sie Gebühren berechnen.',
  finesWaiting: count => `${many(count, 'vorgeschlagene Geldstrafe', 'vorgeschlagene Geldstrafen')} prüfen`,
  detailsMissing: 'Bankverbindung der Liga angeben, damit die Vereine zahlen können',
  close: 'Schließen',
  charge: 'Gebühr berechnen',
  entryFee: season => `Startgebühr ${season}`,
  amountPerTeam: 'Betrag pro Mannschaft',
  dueDate: 'Fällig am',
  description: 'Beschreibung',
  teams: 'Mannschaften',
  allTeams: 'Alle Mannschaften',
  chooseTeams: 'Mannschaften wählen …',
  chargeCount: count => `${many(count, 'Mannschaft', 'Mannschaften')} belasten`,
  charged: (count, amount) => `${many(count, 'Mannschaft', 'Mannschaften')} mit je ${amount} belastet.`,
  paymentFrom: club => `Zahlung buchen: ${club}`,
  record: {
    PAYMENT: 'Zahlung buchen',
    REFUND: 'Erstattung buchen',
    WRITE_OFF: 'Forderung erlassen'
  },
  recorded: {
    PAYMENT: (amount, club) => `${amount} von ${club} gebucht.`,
    REFUND: (amount, club) => `Erstattung von ${amount} an ${club} gebucht.`,
    WRITE_OFF: (amount, club) => `${amount} für ${club} erlassen.`
  },
  amount: 'Betrag',
  date: 'Datum',
  note: 'Notiz (optional)',
  reason: 'Grund',
  reasonHelp: 'Nur für den Verein und die Administratoren der Liga sichtbar.',
  clubSees: 'Der Verein sieht dies auf seinem Kontoauszug.',
  club: 'Verein',
  team: 'Mannschaft',
  issueFine: 'Geldstrafe verhängen',
  fined: (amount, club) => `Geldstrafe von ${amount} gegen ${club} verhängt.`,
  reverse: 'Buchung stornieren',
  reverseDocument: number => `${number} stornieren`,
  reverseHelp: 'Es entsteht eine Gegenbuchung. Beide bleiben auf dem Kontoauszug.',
  wasReversed: number => `${number} wurde storniert.`,
  reversed: 'Storniert',
  remind: 'Vereine erinnern',
  remindOne: 'Erinnerung senden',
  remindHelp:
    'Die Verantwortlichen erhalten eine E-Mail mit den offenen Rechnungen ihres Vereins und den Zahlungsangaben. Fehlende Adressen kann ein Administrator eintragen.',
  onlyOverdue: 'Nur Vereine mit überfälligen Beträgen',
  remindCount: count => `E-Mail an ${many(count, 'Verein', 'Vereine')} senden`,
  reminded: count => `${many(count, 'Verein', 'Vereine')} erinnert.`,
  statement: 'Kontoauszug',
  balance: 'Saldo',
  total: 'Summe',
  stillToPay: 'Noch zu zahlen',
  print: 'Drucken',
  back: 'Zurück zur Übersicht',
  toStatement: 'Zurück zum Kontoauszug',
  noClub: 'Kein Verein gewählt',
  noClubHelp: 'Öffnen Sie einen Kontoauszug auf der Seite eines Vereins oder unter „Finanzen“.',
  noEntries: 'Noch keine Buchungen',
  noEntriesHelp: 'Hier werden Gebühren, Geldstrafen und Zahlungen aufgeführt.',
  documents: {
    invoice: 'Rechnung',
    receipt: 'Quittung',
    credit: 'Gutschrift',
    refund: 'Erstattung',
    reversal: 'Storno',
    adjustment: 'Übertrag'
  },
  howToPay: 'Zahlungsangaben',
  askTreasurer: 'Die Bankverbindung erfahren Sie beim Kassenwart der Liga.',
  reference: 'Verwendungszweck:',
  payOnline: 'Online bezahlen',
  bank: {
    title: 'Bankumsätze einlesen',
    help: 'Laden Sie im Online-Banking eine CSV-Datei herunter. Sie bestätigen jede Zahlung, und Zeiträume dürfen sich überschneiden. Die Datei wird nicht gespeichert.',
    file: 'Datei der Bank',
    reading: 'Die Datei wird gelesen …',
    tooLarge: 'Die Datei ist größer als 1 MB. Laden Sie einen kürzeren Zeitraum herunter.',
    outcomes: {
      UNMATCHED: 'Nicht erkannt. Verein wählen oder auslassen',
      BY_REFERENCE: 'Am Verwendungszweck erkannt',
      BY_NAME: 'Am Namen erkannt',
      MORE_THAN_OWED: 'Der Verein schuldet weniger. Nur ankreuzen, wenn noch nicht gebucht',
      OTHER_NAME: 'Name und Verwendungszweck passen nicht zusammen. Verein prüfen und ankreuzen',
      BY_AMOUNT: 'Nur der Betrag passt. Ankreuzen, wenn der Verein stimmt'
    },
    possiblyRecorded: number => `Das könnte ${number} sein. Nur ankreuzen, wenn es eine weitere Zahlung ist`,
    noClub: 'Kein Verein',
    alreadyRecorded: count => `Bereits gebucht: ${many(count, 'Zahlung', 'Zahlungen')}.`,
    nothingNew: 'Die Datei enthält keine neuen Zahlungen.',
    record: count => `${many(count, 'Zahlung', 'Zahlungen')} buchen`,
    recorded: count => `${many(count, 'Zahlung', 'Zahlungen')} gebucht.`,
    questions: {
      date_order: 'Reihenfolge im Datum',
      date_column: 'Spalte mit dem Datum',
      amount_column: 'Spalte mit den Eingängen'
    },
    dateOrders: {
      dmy: 'Tag, Monat, Jahr',
      mdy: 'Monat, Tag, Jahr',
      ymd: 'Jahr, Monat, Tag'
    },
    readAgain: 'Datei lesen'
  },
  fines: {
    proposed: 'Vorgeschlagene Geldstrafen',
    dismiss: 'Verwerfen',
    issueAll: count => `Alle ${count} Geldstrafen verhängen`,
    decided: {
      issue: count => `${many(count, 'Geldstrafe', 'Geldstrafen')} verhängt.`,
      dismiss: count => `${many(count, 'Geldstrafe', 'Geldstrafen')} verworfen.`
    },
    tariff: 'Strafenkatalog',
    theTariff: 'der Strafenkatalog',
    help: 'Ohne Betrag gibt es keine Geldstrafe. Wird der Anlass rückgängig gemacht, wird die Geldstrafe storniert.',
    competition: 'Wettbewerb',
    wholeLeague: 'Ganze Liga',
    fields: {
      yellow_card_fine: 'Gelbe Karte',
      red_card_fine: 'Rote Karte',
      walkover_fine: 'Nichtantreten',
      late_result_fine: 'Späte Meldung'
    },
    cardsOff: 'Geldstrafen für Karten gelten, sobald ein Administrator unter „Sportgericht“ Karten einschaltet.',
    days: 'Tage für die Ergebnismeldung',
    daysHelp: 'Fehlt das Ergebnis danach noch, zahlt jede Mannschaft, die nicht gemeldet hat.',
    propose: 'Geldstrafen erst nach Bestätigung verhängen',
    save: 'Strafenkatalog speichern',
    saved: 'Gespeichert. Der Strafenkatalog gilt ab jetzt.'
  },
  summary: {
    title: (from, to) => (from ? `Vereinskonten vom ${from} bis ${to}` : `Vereinskonten bis ${to}`),
    from: 'Von',
    to: 'Bis',
    download: 'Tabelle herunterladen',
    league: 'Ganze Liga',
    byClub: 'Summen nach Verein',
    fields: {
      opening: 'Offen zu Beginn',
      carried: 'Übertrag',
      fees: 'Gebühren',
      fines: 'Geldstrafen',
      payments: 'Zahlungen',
      refunds: 'Erstattungen',
      write_offs: 'Erlassen',
      closing: 'Offen am Ende'
    }
  },
  settings: {
    title: 'Zahlungsangaben',
    bankDetails: 'Bankverbindung',
    bankDetailsHelp: 'Kontoinhaber und IBAN. Jeder Verein erhält einen eigenen Verwendungszweck.',
    link: 'Zahlungslink (optional)',
    linkHelp: 'Von Ihrem Zahlungsanbieter. {reference} im Link wird zum Verwendungszweck des Vereins.',
    days: 'Zahlungsfrist in Tagen',
    reminders: 'Säumige Vereine erinnern',
    never: 'Nur auf Anforderung',
    every: days => `Alle ${many(days, 'Tag', 'Tage')}`,
    noEmail: 'Dieser Server versendet keine E-Mails. Vereine können daher nicht erinnert werden.',
    saved: 'Gespeichert. Die Vereine sehen diese Angaben auf Kontoauszügen und Rechnungen.',
    sponsors: 'Sponsoren einrichten'
  }
};
