// What approving an application sends, one by one or all at once.
import { pyramidPath } from '../../signed_in/league_season.js';
import { send } from '../../signed_in/outbox.js';
import { comparable } from '../../signed_in/team_names.js';

/** @typedef {import('../../signed_in/league_season.js').Where} Where */

/**
 * The key of the existing club to propose for an application. Anyone can type a club's name, so it
 * is proposed only for one of its officials.
 * @param {Api.EntryApplication} entry
 * @param {Api.Club[]} clubs
 */
export const proposedClub = (entry, clubs) =>
  entry.outcome?.club ??
  clubs.find(x => entry.clubs.includes(x.club) && comparable(x.name) === comparable(entry.club_name))?.club ??
  '';

/** @param {Api.EntryApplication} entry */
export const canInvite = entry => Boolean(entry.applicant.mail) && !entry.outcome?.invited;

/**
 * @param {Where} where
 * @param {Api.EntryApplication} entry
 * @param {Api.Request<'POST', '/v1/pyramids/{}/entries/{}/approval'>} body
 */
export const sendApproval = (where, entry, body) =>
  send({
    method: 'POST',
    path: `${pyramidPath(where)}entries/${entry.application}/approval`,
    body,
    label: body.name ?? entry.team_name
  });

/**
 * Approves applications as they were sent, and goes on after a refusal.
 * @param {Where} where
 * @param {Api.EntryApplication[]} entries
 * @param {Api.Club[]} clubs
 * @returns {Promise<{team: string, reason: string}[]>} Those that were refused.
 */
export async function approveAll(where, entries, clubs) {
  const refusals = [];
  /** The clubs that these approvals have created, so that an applicant's teams share one. */
  const created = new Map();
  for (const entry of entries) {
    const applicant = JSON.stringify([entry.applicant.mail.toLowerCase(), comparable(entry.club_name)]);
    const club = created.get(applicant) ?? proposedClub(entry, clubs);
    const outcome = await sendApproval(where, entry, { club, without_account: !canInvite(entry) || Boolean(club) });
    if (!outcome.ok) refusals.push({ team: entry.team_name, reason: outcome.body?.detail ?? '' });
    else if (entry.applicant.mail) created.set(applicant, outcome.body.outcome.club);
  }
  return refusals;
}
