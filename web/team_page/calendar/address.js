// The address of a calendar, and the links that hand it to a calendar app.
import { holder } from '../../components/account.js';
import { postSecret } from '../../components/credentials.js';
import { leaguePath, pyramidOf } from '../../shared/route.js';
import { texts } from '../texts/team.js';

/** @typedef {import('../../shared/route.js').Competition} Competition */

/**
 * A team's calendar follows it into the next season. Without a team it is the whole competition's.
 * @param {Competition} where
 * @param {string} [team]
 */
export function calendarAddress(where, team) {
  const path = team
    ? `/v1/leagues/${encodeURIComponent(where.league)}/teams/${encodeURIComponent(team)}/`
    : leaguePath(where);
  return `${location.origin}${path}fixtures.ics`;
}

/** @type {Map<string, string>} An account may have only a few keys, so one serves all calendars. */
const keys = new Map();

/**
 * The address for a private league, with a key that works without a password.
 * @param {Competition} where
 * @param {string} [team]
 */
export async function privateCalendarAddress(where, team) {
  const owner = `${holder()?.token} ${pyramidOf(where.league)}`;
  if (!keys.has(owner)) {
    const link = await postSecret('/v1/links', { name: texts.calendar.linkName, league: where.league });
    keys.set(owner, link.key);
  }
  return `${calendarAddress(where, team)}?key=${keys.get(owner)}`;
}

/**
 * The links that subscribe to a calendar, the one that suits this device first.
 * @param {string} address
 */
export function subscriptionLinks(address) {
  const webcal = address.replace(/^https?:/u, 'webcal:');
  const app = { words: texts.calendar.app, link: { href: webcal } };
  const href = `https://calendar.google.com/calendar/render?cid=${encodeURIComponent(webcal)}`;
  const google = {
    words: texts.calendar.google,
    link: { href, target: '_blank', rel: 'noopener noreferrer' }
  };
  // Android has no app that opens webcal: addresses.
  return navigator.userAgent.includes('Android') ? [google, app] : [app, google];
}
