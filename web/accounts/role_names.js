// An account's roles in words.
import { leagueEntry } from '../shared/league_data.js';
import { isTreasurer, secretaryKeys } from '../signed_in/committee.js';
import { texts } from '../signed_in/texts/committee.js';
import { texts as office } from '../signed_in/texts/office.js';

/** @param {Api.AccountDetails} account */
export function roleNames(account) {
  const competitions = secretaryKeys(account).map(key => leagueEntry(key)?.name ?? key);
  return [
    (account.role !== 'VIEWER' || !account.duties?.length) && office.roles[account.role],
    isTreasurer(account) && texts.treasurer,
    competitions.length > 0 && texts.secretaryFor(competitions.join(', '))
  ]
    .filter(Boolean)
    .join(' · ');
}
