// The German of parents/texts/parents.js.

export const parents = {
  title: 'Spielplan der Mannschaft',
  theFixtures: 'die Spiele',
  later: 'Weitere anstehende Spiele',
  past: count => `Frühere Spiele (${count})`,
  noDate: 'Termin noch offen',
  notPlayed: 'Fällt aus',
  off: (pair, date) => `${pair} am ${date} fällt aus.`,
  privacy: 'Diese Seite ist für die Familien der Mannschaft. Bitte veröffentlichen Sie ihre Adresse nicht.',
  ended: 'Dieser Link funktioniert nicht',
  failed: 'Der Spielplan konnte nicht geladen werden',
  outdated: 'Dieser Spielplan ist möglicherweise veraltet',
  retry: 'Erneut versuchen',
  share: {
    title: 'Spielplan mit Eltern teilen',
    help: 'Wer den Link hat, sieht ohne Anmeldung die Spiele und Spielorte dieser Mannschaft. Er zeigt keine Personen, Ergebnisse oder Tabellen.',
    theLinks: 'die Links',
    create: 'Link erstellen',
    linkName: team => `Eltern von ${team}`,
    madeBy: name => `Erstellt von ${name}`,
    send: 'Link teilen',
    message: team => `Spiele und Spielorte von ${team}:`,
    copy: 'Link kopieren',
    copied: 'Kopiert',
    revoke: 'Link widerrufen',
    confirmRevoke: 'Diesen Link widerrufen? Seine Seite und sein Kalender funktionieren dann für niemanden mehr.',
    revoked: 'Der Link wurde widerrufen.'
  }
};
