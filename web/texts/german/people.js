// German texts of the People page.
import { many } from './grammar.js';

/** @typedef {typeof import('../../people/texts/people.js').texts} English */

/** @type {import('./translation.js').Translation<English>} */
export const people = {
  title: 'Personen',
  theLeague: 'die Liga',
  theAccounts: 'die Konten',
  tabs: { officials: 'Funktionäre', squads: 'Kader', referees: 'Schiedsrichter', everyone: 'Alle' },
  noTeams: 'Diese Liga hat noch keine Mannschaften',
  noTeamsHelp: 'Fügen Sie sie unter „Mannschaften und Vereine“ hinzu.',
  clubs: 'Vereinsvertreter',
  clubsHelp: 'Vereinsvertreter melden Ergebnisse und halten ihre Kader aktuell.',
  notInvited: 'Noch kein Vereinsvertreter',
  invite: 'Einladen',
  inviteFor: name => `Vereinsvertreter von ${name} einladen`,
  inviteAll: count => `Links für ${many(count, 'Verein', 'Vereine')} ohne Vertreter erstellen`,
  creating: 'Links werden erstellt …',
  links: count => `${many(count, 'Link', 'Links')} zum Versenden`,
  linksHelp:
    'Jeder Link gilt nur einmal. Versenden Sie die Links jetzt: Sie werden nicht noch einmal angezeigt.',
  asText: 'Alle Links als Text anzeigen',
  copyAll: 'Alle kopieren',
  createLink: 'Link erstellen',
  close: 'Schließen',
  name: 'Name',
  contact: 'Telefon oder E-Mail',
  optional: 'Optional',
  administrators: 'Administratoren',
  inviteAdministrator: 'Administrator einladen',
  referees: 'Schiedsrichter und Leser',
  refereesHelp:
    'Schiedsrichter setzen Sie unter „Diese Woche“ an. Danach können diese die Spielberichte zu ihren Spielen abgeben.',
  inviteReferee: 'Schiedsrichter einladen',
  others: 'Weitere Konten',
  otherAccount: 'Konto anderer Art anlegen',
  notAll: count => `Nur die ersten ${count} Konten werden angezeigt.`,
  whoMay: 'Was die einzelnen Rollen dürfen',
  states: { active: 'aktiv', invited: 'eingeladen', suspended: 'gesperrt' },
  onlyTeams: names => `Nur ${names.join(', ')}`,
  manage: 'Verwalten',
  manageAccount: name => `Konto von ${name} verwalten`,
  newLink: 'Neuen Link erstellen',
  resetPassword: 'Passwort zurücksetzen',
  confirmReset: name =>
    `${name} wird abgemeldet und kann sich erst mit dem neuen Link wieder anmelden. Fortfahren?`,
  handOver: 'Übergeben',
  handOverHelp: name =>
    `${name} verliert den Zugriff. Der Nachfolger erhält einen Link und wählt ein neues Passwort.`,
  successor: 'Name des Nachfolgers',
  coverClub: 'Zugriff auf alle Mannschaften des Vereins geben',
  leaveClub: 'Auf die aktuellen Mannschaften beschränken',
  rights: 'Rolle oder Mannschaften ändern',
  suspend: 'Sperren',
  restore: 'Zugriff wiederherstellen',
  unlock: 'Fehlgeschlagene Anmeldeversuche zurücksetzen'
};
