// German texts of the public entry form, and of an applicant's own page.
export const applying = {
  title: 'Mannschaft anmelden',
  theForm: 'das Anmeldeformular',
  closed: 'Die Anmeldung ist geschlossen',
  closedHelp: 'Wenden Sie sich an die Liga, wenn Sie noch eine Mannschaft anmelden möchten.',
  unavailable: 'Das Formular ist nicht verfügbar',
  noEmail: 'Diese Website kann die Bestätigungs-E-Mail nicht senden. Wenden Sie sich für die Anmeldung an die Liga.',
  closes: date => `Meldeschluss: ${date}.`,
  fee: amount => `Das Startgeld beträgt ${amount} und wird nach der Zusage fällig.`,
  free: count => `Freie Plätze: ${count}`,
  full: 'Alle Plätze sind vergeben. Versuchen Sie es später erneut oder wenden Sie sich an die Liga.',
  onlyWaiting: 'Alle Plätze sind vergeben. Sie können sich für die Warteliste anmelden.',
  fields: {
    team_name: 'Name der Mannschaft',
    club_name: 'Name des Vereins (falls abweichend)',
    stadium: 'Heimspielstätte (optional)',
    name: 'Ihr Name',
    mail: 'E-Mail-Adresse',
    contact: 'Telefonnummer (optional)',
    text: 'Nachricht an die Liga (optional)'
  },
  privacy: 'Ihre Kontaktdaten werden nicht veröffentlicht. Bei einer Absage werden sie nach 30 Tagen gelöscht.',
  send: 'Anmeldung senden',
  sending: 'Wird gesendet…',
  sent: 'Prüfen Sie Ihr Postfach',
  sentHelp: mail =>
    `Wir senden einen Link an ${mail}. Bestätigen Sie damit Ihre Anmeldung innerhalb von 24 Stunden. Erst dann wird ein Platz reserviert.`,
  again: 'Weitere Mannschaft anmelden',
  application: 'Ihre Anmeldung',
  checking: 'Ihr Link wird geprüft…',
  unusable: 'Dieser Link kann nicht verwendet werden',
  confirm: 'Anmeldung bestätigen',
  withdraw: 'Anmeldung zurückziehen',
  withdrawHelp: 'Ihr Platz geht an eine andere Mannschaft. Das lässt sich nicht rückgängig machen.',
  keep: 'Anmeldung behalten',
  stages: {
    UNCONFIRMED: 'Wenn diese Anmeldung von Ihnen stammt, bestätigen Sie sie, damit die Liga sie erhält.',
    PENDING: 'Für Ihre Mannschaft ist ein Platz reserviert. Die Liga teilt Ihnen ihre Entscheidung per E-Mail mit.',
    WAITING: 'Ihre Mannschaft steht auf der Warteliste. Sie erhalten eine E-Mail, sobald ein Platz frei wird.',
    APPROVED: 'Die Liga hat Ihre Anmeldung angenommen.',
    REJECTED: 'Die Liga hat Ihre Anmeldung abgelehnt.',
    WITHDRAWN: 'Sie haben Ihre Anmeldung zurückgezogen.'
  }
};
