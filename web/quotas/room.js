// The server checks each command against the quotas. A form that sends several asks first, so that
// it does not stop halfway.
import { number } from '../components/formats.js';
import { me, readRights } from '../signed_in/catalogue.js';
import { ask } from '../signed_in/outbox.js';
import { texts } from './texts/quotas.js';

/**
 * Gives a refusal like those of `send`, or nothing if there is room or that is not known.
 * Only administrators can read the usage.
 * @param {string} pyramid
 * @param {Api.Given<Api.LeagueQuotas>} added
 * @param {boolean} [isWholeLeague] The numbers include what the league has already.
 */
export async function checkRoom(pyramid, added, isWholeLeague = false) {
  if (!readRights().data?.has_quotas || me()?.role !== 'LEAGUE_ADMINISTRATOR') return undefined;
  const { ok, body } = await ask({ method: 'GET', path: `/v1/pyramids/${encodeURIComponent(pyramid)}/usage` });
  for (const [name, count] of ok ? Object.entries(added) : []) {
    const limit = body.quotas?.[name];
    const total = count + (isWholeLeague ? 0 : body.used[name]);
    if (limit && count && total > limit)
      return { ok: false, status: 0, body: { detail: texts.noRoom(texts.names[name], number(total), number(limit)) } };
  }
  return undefined;
}
