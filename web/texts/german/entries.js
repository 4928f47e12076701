// German texts of Entries, and of the form in which clubs confirm their teams.

/** @typedef {typeof import('../../entries/texts/entries.js').texts} English */

/** @type {import('./translation.js').Translation<English>} */
export const entries = {
  title: 'Anmeldungen',
  theForms: 'die Anmeldeformulare',
  none: 'Noch keine Anmeldeformulare',
  noneHelp:
    'Nehmen Sie Anmeldungen für die Liga oder ein Turnier entgegen, oder fragen Sie die Vereine nach ihren Mannschaften für die nächste Saison.',
  noEmail:
    'Dieser Server kann keine E-Mails senden, daher können sich keine neuen Mannschaften anmelden. Bitten Sie den Serveradministrator, E-Mail einzurichten. Ihre Vereine können ihre Mannschaften trotzdem bestätigen.',
  create: 'Anmeldeformular erstellen',
  open: 'Formular freigeben',
  edit: 'Formular bearbeiten',
  view: 'Formular ansehen',
  copy: 'Link kopieren',
  copied: 'Link kopiert',
  remove: 'Formular entfernen',
  removeHelp:
    'Angenommene Mannschaften bleiben registriert, aber der Start der nächsten Saison übernimmt die Mannschaften und Antworten dieses Formulars nicht mehr. Um die Anmeldung zu schließen, ändern Sie stattdessen den Meldeschluss.',
  usualTitle: name => `Anmeldung ${name}`,
  kinds: {
    NEXT_SEASON: 'Nächste Saison',
    THIS_SEASON: 'Diese Saison'
  },
  fields: {
    purpose: 'Anmeldung für',
    title: 'Titel',
    text: 'Hinweise (optional)',
    last_day: 'Meldeschluss',
    league: 'Staffel',
    capacity: 'Plätze',
    waiting_list: 'Plätze auf der Warteliste',
    amount: 'Startgeld (optional)',
    currency: 'Währung',
    name: 'Name der Mannschaft',
    same_team: 'Es ist dieselbe Mannschaft, und sie bleibt in ihrem Verein',
    club: 'Verein',
    club_name: 'Name des Vereins',
    replaces: 'Übernimmt den Platz von',
    reason: 'Begründung (optional)'
  },
  publicNote: 'Das Formular ist für alle sichtbar, auch wenn die Liga privat ist.',
  closingNote: 'Das Formular schließt am Ende dieses Tages in der Zeitzone der Liga.',
  divisionNote: 'Sie können für jede Mannschaft eine andere Staffel wählen.',
  openUntil: date => `Geöffnet bis ${date}.`,
  closedOn: date => `Meldeschluss war am ${date}.`,
  places: (taken, all, waiting) => `Vergebene Plätze: ${taken} von ${all}. Warteliste: ${waiting}.`,
  stages: {
    PENDING: 'Offen',
    WAITING: 'Warteliste',
    UNFINISHED: 'Annahme unvollständig',
    APPROVED: 'Angenommen',
    REJECTED: 'Abgelehnt',
    WITHDRAWN: 'Zurückgezogen'
  },
  toDecide: count => `Anmeldungen, die auf Ihre Entscheidung warten: ${count}`,
  review: 'Anmeldungen prüfen',
  approve: 'Annehmen',
  approveEntry: 'Anmeldung annehmen',
  reject: 'Ablehnen',
  rejectEntry: 'Anmeldung ablehnen',
  reasonNote: 'Die Begründung wird per E-Mail mitgeteilt. Die Anmeldung wird nach 30 Tagen gelöscht.',
  newClub: 'Neuer Verein',
  replacesNobody: 'Keiner Mannschaft (zusätzlicher Platz)',
  invite: name => `${name} als Vereinsvertreter einladen`,
  gainsRights:
    'Diese Person kann dann für alle Mannschaften des Vereins handeln und deren Spieler sehen. Prüfen Sie, ob sie zum Verein gehört.',
  charge: amount => `Startgeld von ${amount} berechnen`,
  needsMatches:
    'Die Mannschaft ist registriert, aber ihre Spiele konnten nicht angelegt werden. Ergänzen Sie sie auf der Seite für Mannschaften und Vereine.',
  renewal: {
    ask: 'Vereine um Rückmeldung bitten',
    title: 'Mannschaften für die nächste Saison',
    help: 'Vereinsvertreter sehen das Formular in ihrer Aufgabenliste. Weisen Sie mit einer Mitteilung darauf hin.',
    due: date => `Bestätigen Sie Ihre Mannschaften bis ${date}.`,
    saved: date => `Die Liga hat Ihre Antworten erhalten. Sie können sie bis ${date} ändern.`,
    plays: team => `${team} spielt in der nächsten Saison`,
    leaves: 'Diese Mannschaft verlässt die Liga am Saisonende.',
    name: 'Name in der nächsten Saison',
    note: 'Nachricht an die Liga (optional)',
    submit: 'Mannschaften bestätigen',
    change: 'Antworten ändern',
    edit: 'Bearbeiten',
    playing: 'Spielt',
    leaving: 'Hört auf',
    unanswered: 'Keine Antwort',
    renamed: name => `Neuer Name: ${name}`,
    count: (answered, all) => `Mannschaften mit Antwort: ${answered} von ${all}.`,
    notAnsweredCount: count =>
      `Mannschaften ohne Antwort: ${count}. Sie bleiben in der Liga, sofern Sie sie nicht entfernen.`
  }
};
