// The commands that invite people to a league, and which accounts belong to which club.
import { read } from '../components/data.js';
import { pyramidOf, pyramidOfAccount, refreshAccounts } from '../signed_in/catalogue.js';
import { newUserName } from '../signed_in/keys.js';
import { emailLanguage, mailIn } from './mail.js';
import { send } from '../signed_in/outbox.js';
import { competitionsByTeam, teamId } from '../signed_in/league_season.js';

/**
 * A club, or a team that belongs to none.
 * @typedef {object} ClubView
 * @property {string} key
 * @property {string} name
 * @property {Api.Club} [club] Its Club, if it is one.
 * @property {{id: string, pyramid: string, team: string, name: string}[]} teams
 */

/** @typedef {{name: string, contact: string}} Person */

export const accountPath = account => /** @type {const} */ (`/v1/accounts/${encodeURIComponent(account)}`);

/**
 * The tenants of a League: its own, and those of the leagues that joined it.
 * @param {Api.League} league
 */
export const tenantsOf = league => [
  ...new Set([league.pyramid, ...league.divisions.flatMap(x => [x.league, ...x.former_keys]).map(pyramidOf)])
];

/**
 * The clubs of a LeagueSeason by name.
 * @param {Api.LeagueSeason} season
 * @returns {ClubView[]}
 */
export function clubsOf(season) {
  const divisions = competitionsByTeam(season);
  // Joined leagues may have teams of the same name.
  const isShared = name => divisions.filter(x => x.teams.some(y => y.name === name)).length > 1;
  const teams = divisions.flatMap(({ where, name: division, teams: members }) =>
    members.map(({ team, name }) => ({
      id: teamId(season.league.pyramid, where.league, team),
      pyramid: pyramidOf(where.league),
      team,
      name: isShared(name) ? `${name} (${division})` : name
    }))
  );
  const clubs = season.clubs.map(club => ({
    key: 'club/' + club.club,
    name: club.name,
    club,
    teams: teams.filter(x => club.teams.includes(x.id))
  }));
  const alone = teams
    .filter(x => !season.clubs.some(y => y.teams.includes(x.id)))
    .map(x => ({ key: 'team/' + x.id, name: x.name, teams: [x] }));
  return [...clubs, ...alone].filter(x => x.teams.length > 0).sort((x, y) => x.name.localeCompare(y.name));
}

/**
 * Whether an account has a team of a ClubView, under the key that it has or had.
 * @param {{account: string, teams: string[]}} account
 * @param {{pyramid: string, team: string}} place
 */
export function namesTeam(account, { pyramid, team }) {
  const own = pyramidOfAccount(account.account);
  return account.teams.some(id => {
    const [from, key] = id.includes('/') ? id.split('/') : [own, id];
    if (from === pyramid) return key === team;
    const carried = read(`/v1/leagues/${encodeURIComponent(from)}/carried-teams`).data?.teams ?? [];
    return carried.some(x => x.team === key && x.to_team === team && pyramidOf(x.to_league) === pyramid);
  });
}

/**
 * A link for parents has a team too, but does not act for it.
 * @param {Api.AccountDetails} account
 * @param {{pyramid: string, team: string}} place
 */
export const actsFor = (account, place) => account.role !== 'VIEWER' && namesTeam(account, place);

/**
 * Every team has an account from the start. Nobody has been given its link yet.
 * @param {Api.AccountDetails} x
 */
export const isUnclaimed = x =>
  x.role === 'TEAM_OWNER' &&
  !x.active &&
  !x.suspended &&
  Number(x.invitation) <= 1 &&
  Boolean(x.league) &&
  x.teams.length === 1;

/**
 * A link for a calendar or for parents is stored as an account.
 * @param {Api.AccountDetails} x
 */
export const isReadingLink = x => /-link-\d+$/u.test(x.account);

/** Sends a command, and reads the accounts again. */
export async function sendAboutAccounts(command) {
  const outcome = await send(command);
  refreshAccounts();
  return outcome;
}

const detailsOf = ({ name, contact }) => ({ name, contact, ...mailIn(contact) });

/**
 * An unchanged contact leaves the email address alone, which its holder may have set themselves.
 * @param {Person} person
 * @param {string} [formerContact]
 */
export const updatePerson = (account, person, formerContact) =>
  sendAboutAccounts({
    method: 'PATCH',
    path: accountPath(account),
    body: person.contact === formerContact ? { name: person.name } : detailsOf(person),
    label: person.name
  });

/** A new link, which ends the account's password. */
export const newLink = account =>
  sendAboutAccounts({
    method: 'POST',
    path: `${accountPath(account)}/invitations`,
    body: {},
    label: account
  });

/** @param {string} account */
export const resetSecondFactor = account =>
  sendAboutAccounts({ method: 'DELETE', path: `${accountPath(account)}/second-factor`, label: account });

/** @param {Person} person */
export async function handOver(account, person) {
  let updated = await updatePerson(account, person);
  // A club's next official does not inherit a seat on the league's committee.
  if (updated.ok && updated.body.role === 'TEAM_OWNER' && updated.body.duties?.length > 0)
    updated = await sendAboutAccounts({
      method: 'PATCH',
      path: accountPath(account),
      body: { without_duties: true },
      label: account
    });
  const invited = updated.ok ? await newLink(account) : updated;
  if (!invited.ok || !invited.body.second_factor) return invited;
  // The successor does not have the former holder's authenticator app.
  const reset = await resetSecondFactor(account);
  return reset.ok ? invited : reset;
}

/**
 * Creates an account with a new user name.
 * @param {string} pyramid
 * @param {Person} person
 * @param {{role: string, teams?: string[], duties?: string[]}} rights
 * @param {Api.AccountDetails[]} accounts Those that exist.
 */
export async function createAccount(pyramid, person, rights, accounts) {
  const taken = new Set(accounts.map(x => x.account));
  for (;;) {
    const account = `${pyramid}/${newUserName(rights.role)}`;
    if (taken.has(account)) continue;
    const outcome = await sendAboutAccounts({
      method: 'POST',
      path: '/v1/accounts',
      body: /** @satisfies {Api.Request<'POST', '/v1/accounts'>} */ ({
        account,
        ...rights,
        ...detailsOf(person),
        ...emailLanguage()
      }),
      label: person.name
    });
    // Deleted accounts are in no list, but their names stay reserved.
    if (outcome.body?.phrase?.code !== 'account.name-of-deleted') return outcome;
  }
}

/**
 * Makes an account follow a club's teams, or stop following them.
 * @param {string} pyramid
 * @param {Api.Club} club
 * @param {string} account
 * @param {boolean} isOfficial
 */
export const setOfficial = (pyramid, club, account, isOfficial) =>
  sendAboutAccounts({
    method: 'PATCH',
    path: `/v1/pyramids/${encodeURIComponent(pyramid)}/clubs/${encodeURIComponent(club.club)}`,
    body: /** @satisfies {Api.Request<'PATCH', '/v1/pyramids/{}/clubs/{}'>} */ ({
      [isOfficial ? 'add_officials' : 'remove_officials']: [account]
    }),
    label: club.name
  });

/**
 * Invites an official for all of a club's teams. Without a name it uses a team's own account,
 * whose name follows the team's.
 * @param {string} pyramid
 * @param {ClubView} view
 * @param {Person} person
 * @param {Api.AccountDetails[]} accounts
 */
export async function inviteOfficial(pyramid, view, person, accounts) {
  const named = { ...person, name: person.name || view.name };
  const [first] = view.teams;
  const tenant = view.club ? pyramid : first.pyramid;
  const unclaimed = accounts.find(
    x =>
      x.account === `${tenant}/${view.club?.club ?? first.team}` &&
      isUnclaimed(x) &&
      view.teams.some(y => y.pyramid === tenant && x.teams.includes(y.team))
  );
  const teams = view.club?.teams ?? [first.team];
  const invited = await (unclaimed && !person.name
    ? handOver(unclaimed.account, named)
    : createAccount(tenant, named, { role: 'TEAM_OWNER', teams }, accounts));
  if (!invited.ok || !view.club) return invited;
  const added = await setOfficial(pyramid, view.club, invited.body.account, true);
  return added.ok ? invited : added;
}
