// German texts of Settings.

/** @typedef {typeof import('../../settings/texts/settings.js').texts} English */

/** @type {import('./translation.js').Translation<English>} */
export const settings = {
  title: 'Einstellungen',
  theSettings: 'die Einstellungen',
  back: 'Zurück zu den Einstellungen',
  season: 'Diese Saison',
  league: 'Liga',
  links: {
    calendar: ['Rahmenterminplan', 'Regelspieltage, Spielpausen und Spielplanregeln'],
    rules: ['Regeln', 'Punkte, Kriterien bei Punktgleichheit und Zahl der Begegnungen'],
    suspensions: ['Regeln für Sperren', 'Gelbe Karten und Nichtantreten in jeder Staffel und jedem Pokal'],
    ages: ['Altersgrenzen', 'Wer in welcher Staffel und welchem Pokal spielen darf'],
    cups: ['Pokale', 'Pokalwettbewerbe und Tagesturniere'],
    history: ['Protokoll', 'Sehen, wer was geändert hat, und Fehler rückgängig machen'],
    end: ['Saison beenden', 'Alle Staffeln vorzeitig beenden'],
    rollover: ['Nächste Saison starten', 'Aufstieg, Abstieg und neuer Spielplan'],
    undo: ['Start dieser Saison rückgängig machen', 'Zurück zur vorigen Saison, solange nicht gespielt wurde'],
    details: ['Angaben zur Liga', 'Name, Zeitzone, E-Mail-Absender, Gehälter und Transfers'],
    divisions: ['Staffeln', 'Namen, Altersklassen, Auf- und Abstieg'],
    site: ['Öffentliche Seiten', 'Was Besucher sehen, Farben und Wappen'],
    import: ['Import', 'Spielplan und Ergebnisse aus einer Datei oder Nachricht'],
    join: ['Andere Liga aufnehmen', 'Eine getrennte Liga zur Staffel dieser Liga machen'],
    new: ['Neue Liga', 'Eine weitere, eigenständige Liga anlegen'],
    usage: ['Nutzung und Kontingente', 'Wie viel Ihre Liga auf diesem Server speichern und senden kann'],
    webhooks: ['Webhooks', 'Ergebnisse und andere Änderungen an eine Website senden'],
    retention: ['Aufbewahrungsfrist', 'Personen nach ihrem Austritt automatisch löschen'],
    data: ['Daten herunterladen', 'Eine Kopie aufbewahren oder mit der Liga auf einen anderen Server umziehen'],
    delete: ['Liga löschen', 'Die Liga nach 30 Tagen endgültig löschen']
  },

  deletion: {
    whatGoes: name =>
      `Wenn Sie ${name} löschen, werden alle Staffeln, Pokale, Saisons, Mannschaften, Spieler und Konten endgültig entfernt.`,
    keepCopy: 'Laden Sie zuerst die Daten der Liga herunter, falls Sie sie noch einmal brauchen.',
    gracePeriod:
      'Die Liga läuft noch 30 Tage weiter. In dieser Zeit kann jeder ihrer Administratoren die Löschung abbrechen.',
    typeName: name => `Geben Sie zur Bestätigung den Namen der Liga ein: ${name}`,
    wrongName: name => `Der Name stimmt nicht. Geben Sie „${name}“ ein, um diese Liga zu löschen.`,
    submit: 'Liga in 30 Tagen löschen',
    due: date => `Diese Liga wird am ${date} gelöscht`,
    untilThen: account => `${account ? `Beantragt von ${account}. ` : ''}Bis dahin läuft die Liga wie gewohnt weiter.`,
    cancel: 'Löschung abbrechen'
  },

  name: 'Name der Liga',
  timeZone: 'Zeitzone',
  noTimeZone: 'Nicht festgelegt',
  timeZoneHelp: 'Die Anstoßzeiten gelten in dieser Zeitzone.',
  senderName: 'Absendername in E-Mails (optional)',
  senderNameHelp: 'Für alle sichtbar, die E-Mails der Liga erhalten. Ohne Angabe gilt der Name der Liga.',
  senderAddress: 'Absenderadresse (optional)',
  senderAddressHelp: 'Für alle sichtbar, die E-Mails der Liga erhalten. Ohne Angabe gilt die Adresse des Servers.',
  usesWages: 'Spieler erhalten Gehälter',
  usesTransfers: 'Vereine transferieren Spieler',
  saved: 'Einstellungen gespeichert.',

  divisionName: 'Name der Staffel',
  moveUp: 'In der Liste nach oben verschieben',
  removeDivision: 'Staffel entfernen',
  divisionsSaved: 'Staffeln gespeichert.',
  addDivision: 'Staffel hinzufügen',
  add: 'Staffel hinzufügen',
  added: name => `${name} hinzugefügt. Tragen Sie die Mannschaften jetzt ein oder erst beim Saisonwechsel.`,
  addTeams: 'Mannschaften hinzufügen'
};
