// How the list of the busiest actors is sorted, filtered and grouped. The page's address holds these choices.
import { currentAddress, hashLink } from '../components/address.js';

/**
 * The parameters of /v1/cluster/top. An empty one has its default.
 * @typedef {Record<'pattern' | 'sort' | 'reverse' | 'group' | 'within' | 'name', string>} TopView
 */

/** @returns {TopView} */
export function currentView() {
  const { query } = currentAddress();
  const names = ['pattern', 'sort', 'reverse', 'group', 'within', 'name'];
  return /** @type {TopView} */ (Object.fromEntries(names.map(x => [x, query.get(x) ?? ''])));
}

/** @param {Partial<TopView> & {limit?: string}} view */
export const queryOf = view => String(new URLSearchParams(Object.entries(view).filter(([, value]) => value)));

/** @param {Partial<TopView>} view */
export const topHref = view => [hashLink('cluster', 'top'), queryOf(view)].filter(Boolean).join('?');
