// Reads what the forms for coming matches need, so that it is on the device if the signal goes.
import { squadOf } from '../signed_in/catalogue.js';
import { isComing, needsMatchReport } from './due.js';

/** The number of a referee's open matches whose squads are read in advance. */
const mostPrepared = 8;

/**
 * @param {import('./own_matches.js').Team[]} teams
 * @param {import('./own_matches.js').RefereedMatch[]} appointments
 */
export function prepareForms(teams, appointments) {
  for (const { competitions, team } of teams) for (const league of competitions) squadOf({ league }, team);
  const reports = appointments.filter(needsMatchReport).slice(-mostPrepared / 2);
  for (const { where, match } of [...reports, ...appointments.filter(isComing)].slice(0, mostPrepared))
    for (const team of [match.home, match.away]) squadOf(where, team);
}
