// Where the site opens for somebody who is signed in.
import { to, toLeague } from '../shared/route.js';
import { firstCompetition, usualLeague } from '../shared/start.js';
import { isOfficial, me } from '../signed_in/catalogue.js';
import { ownLeague, rolesIn } from './roles.js';
import { committeePages, managesMatches } from '../signed_in/committee.js';

/** @param {Api.LeagueEntry[]} entries */
const managedOf = entries => entries.filter(x => isOfficial(me(), x.league) || committeePages(x.league).length > 0);

/**
 * The league that they run; '' for none.
 * @param {Api.LeagueEntry[]} entries
 */
export function managedLeague(entries) {
  const managed = managedOf(entries);
  return usualLeague(managed) || managed[0]?.pyramid || '';
}

/**
 * The page with their work; '' if they have none, and undefined while loading.
 * @param {Api.LeagueEntry[]} entries
 */
export function workPage(entries) {
  const roles = rolesIn(ownLeague() || usualLeague(entries));
  if (!roles) return undefined;
  if (roles.hasClub || roles.referees) return to('due');
  const managed = managedOf(entries);
  const league = usualLeague(managed);
  const first = firstCompetition(managed.filter(managesMatches), league) ?? firstCompetition(managed, league);
  if (first) return toLeague(first, committeePages(first.league)[0] ?? 'weekend');
  return !managed.length && isOfficial(me()) ? '#/office/new' : '';
}
