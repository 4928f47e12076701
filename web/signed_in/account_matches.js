// The signed-in account's matches in all divisions and cups of a league, from one request.
import { holder } from '../components/account.js';
import { read } from '../components/data.js';

/**
 * The server's answer, as `read` gives it.
 * @param {string} pyramid
 * @param {Record<string, string>} [query] `season` or `team`.
 */
export function readMatches(pyramid, query = {}) {
  const account = encodeURIComponent(holder()?.account ?? '');
  const search = new URLSearchParams(query).toString();
  /** @type {Api.Query} */
  const end = search ? `?${search}` : '';
  return read(`/v1/pyramids/${encodeURIComponent(pyramid)}/accounts/${account}/matches${end}`);
}
