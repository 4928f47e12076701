// German texts about joining leagues, and about making a league public.

/** @typedef {typeof import('../../joining/texts/joining.js').texts} English */

/** @type {import('./translation.js').Translation<English>} */
export const joining = {
  title: 'Ligen verbinden',
  theLeague: 'die Liga',
  intro: name =>
    `Wurde eine andere Liga getrennt angelegt, können Sie sie zu einer Staffel von ${name} machen. Ihre Ergebnisse und Webadressen bleiben erhalten.`,
  consequences: [
    'Die Administratoren jeder Liga können in beiden Ligen arbeiten.',
    'Ist eine Mannschaft bereits von der einen Liga in die andere gewechselt, endet ihre alte Meldung.',
    'Zum Start der nächsten Saison werden die Mannschaften samt Kadern, Finanzen und Konten übernommen.',
    'Von da an gelten für alle Staffeln die strengeren Datenschutzeinstellungen der beiden Ligen.',
    'Bis zum Start der nächsten Saison können Sie die Ligen wieder trennen.'
  ],
  add: 'Liga als Staffel hinzufügen',
  league: 'Liga',
  choose: 'Liga auswählen',
  noneLeft: 'Auf diesem Server gibt es keine andere Liga.',
  signInHelp: 'Geben Sie als Nachweis, dass Sie die andere Liga verwalten, die Zugangsdaten ihres Administrators ein.',
  userName: 'Benutzername in der anderen Liga',
  userNameExample: 'liga/name',
  password: 'Passwort',
  next: 'Weiter',
  noOtherLeague: 'Dieses Konto verwaltet keine andere Liga.',
  leagueName: 'Name der gemeinsamen Liga',
  leagueOf: place => `Liga ${place}`,
  clubs: 'Vereine mit mehreren Mannschaften',
  clubsNotSaved: 'Einige Vereine konnten nicht gespeichert werden. Legen Sie sie unter Mannschaften, Vereine an.',
  name: 'Name der Staffel',
  upper: 'Einordnung in der Liga',
  below: name => `Unter ${name}`,
  noPromotion: 'Kein Auf- und Abstieg',
  up: 'Anzahl der Aufsteiger',
  down: 'Anzahl der Absteiger',
  tier: 'Spielklasse (1 ist die höchste)',
  age_group: 'Altersklasse (optional)',
  join: 'Ligen verbinden',
  joined: (divisions, league) => `Jetzt Teil von ${league}: ${divisions}.`,
  joinedLeagues: 'Verbundene Ligen',
  separate: 'Trennen',
  separateLeague: name => `${name} trennen`,
  confirmSeparate: name =>
    `${name} wieder zu einer eigenen Liga machen? Die Administratoren verlieren den Zugriff auf die jeweils andere Liga.`,
  separated: name => `${name} ist wieder eine eigene Liga.`,
  visibility: {
    title: 'Öffentliche Seiten',
    theSetting: 'die Einstellung',
    label: 'Alle können Tabellen, Spielpläne und Ergebnisse sehen',
    public: 'Diese Liga ist öffentlich.',
    private: 'Diese Liga ist privat. Nur wer ein Konto hat, kann sie sehen.',
    mixed: names => `Nur einige Staffeln sind öffentlich. Privat: ${names.join(', ')}.`,
    makePrivate: 'Alle auf privat stellen',
    address: 'Adresse zum Teilen',
    copy: 'Adresse kopieren',
    copied: 'Kopiert',
    names: 'Festlegen, ob Spielernamen angezeigt werden'
  }
};
