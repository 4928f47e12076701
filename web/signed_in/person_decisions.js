// Decisions about people. They read a whole league, so they are never saved offline.
import { refreshLeague } from '../shared/league_data.js';
import { ask } from './outbox.js';

const timeout = 120000;

/** @param {object} [body] Without it, the request is a GET. */
export const askAboutPeople = (path, body) => ask({ method: body ? 'POST' : 'GET', path, body, timeout });

/**
 * Records that two player keys or accounts are one person, or two.
 * @param {'merges' | 'distinctions'} decision
 */
export async function decide(decision, pyramid, person, other) {
  const path = /** @type {const} */ (`/v1/pyramids/${encodeURIComponent(pyramid)}/identities/${decision}`);
  const outcome = await askAboutPeople(path, { person, other });
  refreshLeague();
  return outcome;
}
