// Texts about deciding player registrations, and about age limits.
import { translated } from '../../components/language.js';
import { many } from '../../texts/english_grammar.js';

export const texts = translated('registrations', {
  wants: count => `Wants to register ${many(count, 'player')}.`,
  flagged: count => `${many(count, 'player')} did not pass the age check.`,
  rejected: count => `${many(count, 'player')} had an earlier registration rejected.`,
  rejectedBefore: reason => `An earlier registration of this player was rejected${reason ? `: ${reason}` : '.'}`,
  approveOthers: count => `Approve the other ${count}`,
  review: 'Review players',
  approveAll: count => `Approve all ${count}`,
  approveRest: count => `Approve the ${count} within the limits`,
  approve: 'Approve',
  reject: 'Reject',
  dispense: 'Grant dispensation',
  of: (verb, player) => `${verb}: ${player}`,
  rejectReason: 'Reason for the rejection',
  dispenseReason: 'Reason for the dispensation (optional)',
  reasonNote: 'The club can see this.',
  rejectSubmit: 'Reject registration',
  age: (years, born) => `Age ${years}, born ${born}`,
  ageOn: (years, date, born) => `Age ${years} on ${date}, born ${born}`,
  notInSquad: 'Not in the squad',
  inSquadAs: name => `In the squad as ${name}`,
  alreadyRegistered: 'Already registered',
  findings: {
    TOO_OLD: 'Over the age limit',
    TOO_YOUNG: 'Under the minimum age',
    NO_DATE_OF_BIRTH: 'No date of birth'
  },
  dispensation: 'Dispensation',

  limits: {
    none: 'No age limits',
    under: (under, date) => `Players must be under ${under} on ${date}.`,
    over: (over, date) => `Players must be ${over} or over on ${date}.`,
    between: (over, under, date) => `Players must be at least ${over} and under ${under} on ${date}.`,
    help: 'Players outside the limits, or without a date of birth, need a dispensation from you. The limits carry over to the next season, and the cut-off date moves on by a year.',
    noCompetitions: 'No competitions yet',
    noCompetitionsHelp: 'Create a division’s fixtures first, then set its age limits.',
    toTeams: 'Go to Teams and clubs',
    edit: 'Edit',
    editOf: name => `Edit the age limits of ${name}`,
    underField: 'Under (years)',
    overField: 'At least (years)',
    emptyNote: 'Leave empty for no limit.',
    cutOff: 'Cut-off date (optional)',
    cutOffNote: 'Ages are counted on this date. By default, 31 August at the start of the season.',
    registration: 'The league must approve players before they play',
    lineUps: 'Clubs submit line-ups',
    unchecked: 'Ages are checked in registrations and line-ups. Switch on at least one of them.',
    save: 'Save age limits',
    saved: name => `The age limits of ${name} were saved.`
  }
});
