// German texts about deciding player registrations, and about age limits.
import { many } from './grammar.js';

/** @typedef {typeof import('../../squads/texts/registrations.js').texts} English */

/** @type {import('./translation.js').Translation<English>} */
export const registrations = {
  wants: count => `Möchte ${count} Spieler anmelden.`,
  flagged: count => `${many(count, 'Spieler hat', 'Spieler haben')} die Altersprüfung nicht bestanden.`,
  rejected: count => `Bei ${many(count, 'Spieler', 'Spielern')} wurde eine frühere Anmeldung abgelehnt.`,
  rejectedBefore: reason => `Eine frühere Anmeldung dieses Spielers wurde abgelehnt${reason ? `: ${reason}` : '.'}`,
  approveOthers: count => `Die übrigen ${count} freigeben`,
  review: 'Spieler prüfen',
  approveAll: count => `Alle ${count} freigeben`,
  approveRest: count => `Die ${count} innerhalb der Altersgrenzen freigeben`,
  approve: 'Freigeben',
  reject: 'Ablehnen',
  dispense: 'Ausnahme genehmigen',
  of: (verb, player) => `${verb}: ${player}`,
  rejectReason: 'Grund der Ablehnung',
  dispenseReason: 'Grund der Ausnahme (optional)',
  reasonNote: 'Der Verein sieht diesen Text.',
  rejectSubmit: 'Anmeldung ablehnen',
  age: (years, born) => `${many(years, 'Jahr', 'Jahre')}, geboren am ${born}`,
  ageOn: (years, date, born) => `${many(years, 'Jahr', 'Jahre')} am ${date}, geboren am ${born}`,
  notInSquad: 'Nicht im Kader',
  inSquadAs: name => `Im Kader als ${name}`,
  alreadyRegistered: 'Bereits angemeldet',
  findings: {
    TOO_OLD: 'Über der Altersgrenze',
    TOO_YOUNG: 'Unter dem Mindestalter',
    NO_DATE_OF_BIRTH: 'Kein Geburtsdatum'
  },
  dispensation: 'Ausnahmegenehmigung',

  limits: {
    none: 'Keine Altersgrenzen',
    under: (under, date) => `Spieler müssen am ${date} unter ${under} Jahre alt sein.`,
    over: (over, date) => `Spieler müssen am ${date} mindestens ${over} Jahre alt sein.`,
    between: (over, under, date) => `Spieler müssen am ${date} mindestens ${over} und unter ${under} Jahre alt sein.`,
    help: 'Spieler außerhalb der Grenzen oder ohne Geburtsdatum brauchen Ihre Ausnahmegenehmigung. Die Grenzen gelten auch in der nächsten Saison, und der Stichtag rückt um ein Jahr vor.',
    noCompetitions: 'Noch keine Wettbewerbe',
    noCompetitionsHelp: 'Erstellen Sie zuerst den Spielplan einer Staffel und legen Sie dann die Altersgrenzen fest.',
    toTeams: 'Zu Mannschaften und Vereinen',
    edit: 'Bearbeiten',
    editOf: name => `Altersgrenzen von ${name} bearbeiten`,
    underField: 'Unter (Jahre)',
    overField: 'Mindestens (Jahre)',
    emptyNote: 'Leer lassen, wenn es keine Grenze gibt.',
    cutOff: 'Stichtag (optional)',
    cutOffNote: 'An diesem Tag zählt das Alter. Ohne Angabe gilt der 31. August zu Beginn der Saison.',
    registration: 'Die Liga muss Spieler vor ihrem Einsatz freigeben',
    lineUps: 'Vereine melden Aufstellungen',
    unchecked: 'Das Alter wird bei Anmeldungen und Aufstellungen geprüft. Schalten Sie mindestens eines davon ein.',
    save: 'Altersgrenzen speichern',
    saved: name => `Die Altersgrenzen von ${name} wurden gespeichert.`
  }
};
