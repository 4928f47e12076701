// People are shown by name, and not by the user name that they sign in with.
import { accountsOf, me, pyramidOfAccount } from './catalogue.js';

/**
 * For administrators. It gives the user name of an account that has no name or cannot be read.
 * @param {string} account
 */
export function holderName(account) {
  if (!account) return '';
  if (account === me()?.account) return me().name || account;
  const pyramid = pyramidOfAccount(account);
  // A league's administrator cannot read the accounts that belong to no league.
  if (!pyramid && pyramidOfAccount(me()?.account ?? '')) return account;
  const { data, problem } = accountsOf(pyramid);
  return data || problem ? data?.accounts.find(x => x.account === account)?.name || account : '…';
}
