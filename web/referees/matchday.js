// One date's matches and a league's referees, as the pages that appoint referees read them.
import { read } from '../components/data.js';
import { isByGoals, isScheduled } from '../shared/match_rules.js';
import { accountsOf } from '../signed_in/catalogue.js';
import { deskOf } from '../signed_in/desk.js';
import { aboutOf } from '../signed_in/matches.js';
import { latest, send } from '../signed_in/outbox.js';
import { leaguePath, pyramidOf } from '../shared/route.js';
import { actsFor, clubsOf, isReadingLink, isUnclaimed, tenantsOf } from '../accounts/invitations.js';
import { matchKey, refereeOf, titleOf } from '../fixtures/league_matches.js';
import { divisionsOf, seasonPath, teamId } from '../signed_in/league_season.js';
import { texts } from './texts/referees.js';
import { isOnlyTreasurer, managesMatches } from '../signed_in/committee.js';

/** @typedef {import('../fixtures/league_matches.js').LeagueMatch} LeagueMatch */
/** @typedef {import('./referee_plan.js').PlanMatch & {item: LeagueMatch, ground: string}} MatchdayMatch */

/**
 * @typedef {object} Matchday
 * @property {MatchdayMatch[]} matches In order of kick-off.
 * @property {import('./referee_plan.js').PlanReferee[]} referees By name.
 * @property {import('./referee_plan.js').Choices} saved Including what waits on this device.
 */

/** Referees have accounts that can only read. */
const isRefereeAccount = x => x.role === 'VIEWER' && !x.duties?.length;

/**
 * Gives a test for the own account of a team that has withdrawn, was a duplicate or has left the league.
 * @param {Api.LeagueSeason} season
 * @returns {(account: Api.AccountDetails) => boolean}
 */
function formerTeamsOf(season) {
  const departed = divisionsOf(season).flatMap(({ where, entry }) => {
    const { withdrawn = [], mergers = [] } = entry.list?.rules ?? {};
    const teams = [...withdrawn.map(x => x.team), ...mergers.map(x => x.duplicate)];
    return teams.map(team => `${pyramidOf(where.league)}/${team}`);
  });
  return x =>
    x.role === 'TEAM_OWNER' && (x.league ? departed.includes(x.account) : x.account.endsWith(`/${x.teams[0]}`));
}

/**
 * The accounts that can be appointed, as `read` gives them.
 * @param {Api.LeagueSeason} season
 * @returns {{data: Api.AccountDetails[], problem: any}}
 */
function readCandidates(season) {
  const sources = tenantsOf(season.league).map(accountsOf);
  const isFormerTeam = formerTeamsOf(season);
  const data = sources
    .flatMap(x => x.data?.accounts ?? [])
    .filter(x => !x.suspended && !isReadingLink(x) && !isUnclaimed(x) && !isOnlyTreasurer(x) && !isFormerTeam(x));
  return /** @type {any} */ (sources.find(x => !x.data)) ?? { data, problem: null };
}

/**
 * Whether a competition appoints referees, or its league has some to appoint.
 * @param {Api.LeagueSeason} season
 */
export const usesReferees = (season, where) =>
  Boolean(deskOf(where)?.rules?.referees || readCandidates(season).data?.some(isRefereeAccount));

/** @param {LeagueMatch} item */
export const aboutReferee = item => `${aboutOf(item.division.where, item.match)}/referee`;

/**
 * The account that is appointed to a match and has not declined; empty for none.
 * @param {LeagueMatch} item
 * @returns {string}
 */
export function appointedTo(item) {
  const stored = refereeOf(item);
  const standing = stored && stored.state !== 'REFUSED' ? stored.account : '';
  return latest(aboutReferee(item))?.body.account ?? standing;
}

/**
 * The officials of the clubs that play in a match, with the name of their club.
 * @param {LeagueMatch} match
 * @param {string} pyramid
 * @param {{officials: Api.AccountDetails[], name: string, club?: Api.Club, teams: any[]}[]} clubs
 */
function officialsAt({ division, match }, pyramid, clubs) {
  const ids = [match.home, match.away].map(x => teamId(pyramid, division.where.league, x));
  const playing = clubs.filter(x => x.teams.some(team => ids.includes(team.id)));
  return new Map(playing.flatMap(club => club.officials.map(x => [x.account, club.name])));
}

/** @param {LeagueMatch} item */
const declinedBy = ({ division: { entry }, match }) =>
  [...entry.declined, ...entry.referees]
    .filter(x => x.number === match.number && x.state === 'REFUSED')
    .map(x => x.account);

/** @param {LeagueMatch[]} all */
function countByReferee(all) {
  const counts = new Map();
  for (const item of all) {
    const { score } = item.match;
    const account = (score ? isByGoals(score) : isScheduled(item.match)) && appointedTo(item);
    if (account) counts.set(account, (counts.get(account) ?? 0) + 1);
  }
  return counts;
}

/**
 * Also lists an appointed account that is suspended or belongs to no league.
 * @param {Api.AccountDetails[]} accounts
 * @param {LeagueMatch[]} ofDate
 * @param {LeagueMatch[]} others
 * @param {string[]} unavailable
 */
function refereesOf(accounts, ofDate, others, unavailable) {
  const elsewhere = countByReferee(others);
  /** @type {(Api.Appointment & {role?: undefined})[]} */
  const appointed = ofDate.flatMap(x => refereeOf(x) ?? []).filter(x => !accounts.some(y => y.account === x.account));
  const people = new Map([...appointed, ...accounts].map(x => [x.account, x]));
  return [...people.values()]
    .map(x => ({
      account: x.account,
      name: x.name,
      isRegular: Boolean(x.role) && (isRefereeAccount(x) || elsewhere.has(x.account)),
      isUnavailable: unavailable.includes(x.account),
      elsewhere: elsewhere.get(x.account) ?? 0
    }))
    .sort((x, y) => x.name.localeCompare(y.name));
}

/**
 * A matchday, as `read` gives data.
 * @param {Api.LeagueSeason & {focus?: string}} season
 * @param {LeagueMatch[]} all Its matches.
 * @param {string} date Empty for a match without a date, which overlaps with nothing.
 * @param {string} [also] The key of a match to include even if it is postponed or void.
 * @returns {{data: Matchday, problem: any}}
 */
export function readMatchday(season, all, date, also) {
  const { pyramid } = season.league;
  const accounts = readCandidates(season);
  /** @type {Api.Query} */
  const part = season.focus ? `?league=${encodeURIComponent(season.focus)}` : '';
  const day = date
    ? read(`${seasonPath({ league: pyramid, season: season.season })}/matchdays/${date}${part}`)
    : { data: { matches: [], unavailable: [] }, problem: null };
  const missing = [accounts, day].find(x => !x.data);
  if (missing) return /** @type {any} */ (missing);
  const keys = day.data.matches.map(x => matchKey(x.league, x.number));
  const clubs = clubsOf(season).map(club => ({
    ...club,
    officials: accounts.data.filter(x => club.teams.some(team => actsFor(x, team)))
  }));
  const ofDate = all
    .filter(x => x.key === also || keys.includes(x.key) || (x.match.date === date && isScheduled(x.match)))
    .sort((x, y) => x.match.time.localeCompare(y.match.time));
  const matches = ofDate.map(item => {
    const known = day.data.matches[keys.indexOf(item.key)];
    return {
      key: item.key,
      item,
      ground: known?.ground ?? '',
      isOpen: isScheduled(item.match) && managesMatches(item.division.where),
      overlaps: known?.overlaps.map(i => keys[i]) ?? [],
      declined: declinedBy(item),
      connected: officialsAt(item, pyramid, clubs)
    };
  });
  const others = all.filter(x => !ofDate.includes(x));
  const referees = refereesOf(accounts.data, ofDate, others, day.data.unavailable);
  const saved = new Map(ofDate.map(x => [x.key, appointedTo(x)]));
  return { data: { matches, referees, saved }, problem: null };
}

/**
 * Switches appointments on in a competition, if they are off.
 * @param {import('../signed_in/league_season.js').Where} where
 */
export function switchOnReferees(where) {
  if (deskOf(where)?.rules?.referees) return;
  send({
    method: 'PATCH',
    path: `${leaguePath(where)}desk`,
    body: { rules: { referees: true } },
    about: `${where.league}/${where.season}/referees`,
    label: texts.switchOn
  });
}

/**
 * The command that appoints a referee, or removes the appointment.
 * @param {LeagueMatch} item
 * @param {{account: string, name: string}} [referee]
 */
export const appointment = (item, { account, name } = { account: '', name: '' }) => ({
  method: 'PUT',
  path: `${leaguePath(item.division.where)}fixtures/${item.match.number}/referee`,
  body: /** @satisfies {Api.Request<'PUT', '/v1/leagues/{}/seasons/{}/fixtures/{}/referee'>} */ ({ account, name }),
  about: aboutReferee(item),
  label: texts.labelOf(titleOf(item))
});
