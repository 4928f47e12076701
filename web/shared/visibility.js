// Whether a league can be read without signing in.
import { holder } from '../components/account.js';
import { read } from '../components/data.js';
import { loadedOffice } from './lazy.js';

/**
 * For a league that the page has been able to read. One that has not chosen follows the server's
 * setting.
 * @param {string} league The key of a league or of one of its competitions.
 * @returns {boolean | undefined} Undefined while loading.
 */
export function isPublic(league) {
  if (!holder()) return true;
  const rules = read(`/v1/leagues/${encodeURIComponent(league)}/rules`);
  const rights = loadedOffice()?.readRights();
  if (![rules, rights].every(x => x?.data || x?.problem)) return undefined;
  const audience = rules.data?.disclosure?.audience;
  if (audience === 'EVERYBODY') return true;
  return Boolean(rules.data && audience !== 'OWN_ACCOUNTS' && rights?.data?.public_reads);
}
