// What the signed-in person may open as an administrator, a treasurer or a competition secretary.
import { leagueEntry } from '../shared/league_data.js';
import { belongsTo, isOfficial, me } from './catalogue.js';
import { competitionsOf } from './league_season.js';

export const treasurerDuty = 'treasurer';
export const secretaryPrefix = 'secretary:';

/** @param {Api.AccountDetails | null} account */
export const isTreasurer = account => Boolean(account?.duties?.includes(treasurerDuty));

/**
 * The keys of a competition secretary's divisions and cups.
 * @param {Api.AccountDetails | null} account
 */
export const secretaryKeys = account =>
  (account?.duties ?? []).filter(x => x.startsWith(secretaryPrefix)).map(x => x.slice(secretaryPrefix.length));

/**
 * The server shows such an account no players, so it cannot referee.
 * @param {Api.AccountDetails} account
 */
export const isOnlyTreasurer = account =>
  account.role === 'VIEWER' && isTreasurer(account) && secretaryKeys(account).length === 0;

/** @param {{league: string}} where */
export const administers = where => isOfficial(me(), where.league);

/**
 * Whether they manage a competition's matches.
 * @param {{league: string}} where
 */
export function managesMatches({ league }) {
  if (administers({ league })) return true;
  const entry = leagueEntry(league);
  const keys = [league, entry?.league, ...(entry?.former_keys ?? [])];
  return secretaryKeys(me()).some(x => keys.includes(x));
}

/** @param {Api.LeagueSeason} season */
export const managedCompetitions = season => competitionsOf(season).filter(x => managesMatches(x.where));

const secretaryPages = ['weekend', 'appointments', 'schedule', 'mend', 'discipline', 'history'];

/**
 * The pages that their committee roles give them in a league, starting with the one to open first.
 * @param {string} league The key of the league or of one of its competitions.
 */
export function committeePages(league) {
  const who = me();
  if (!who?.duties?.length || !belongsTo(who, league)) return [];
  return [
    ...(secretaryKeys(who).length > 0 ? secretaryPages : []),
    ...(secretaryKeys(who).some(key => leagueEntry(key)?.cup) ? ['cups'] : []),
    ...(isTreasurer(who) ? ['money'] : []),
    'home',
    ...(isOnlyTreasurer(who) ? [] : ['table', 'scorers', 'office'])
  ];
}

/** @param {{league: string, page: string, rest: string[]}} where The address of an admin page. */
export function mayOpen(where) {
  if (administers(where)) return true;
  if (where.page === 'pitches') return managesMatches(where);
  if (where.page === 'cups' && where.rest[0]) return where.rest[0] === 'manage' && managesMatches(where);
  return committeePages(where.league).includes(where.page);
}
