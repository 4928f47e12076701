// The accounts of club officials, referees and committee members, and what each of them must not do.
import { accountPath } from '../../../support/league/privacy_league.mjs';
import { anyDate, scheduledMatch } from '../choices.mjs';
import { secretary, visitor } from '../client.mjs';
import { invariant } from '../findings.mjs';
import { pounds } from '../model/money.mjs';
import { unless, without } from '../model/values.mjs';

const hasRights = invariant('a role can do its own work');
const isForbidden = invariant('a request without the right is forbidden');
const changesNothing = invariant('a forbidden request changes nothing');

export const pyramidOf = key => key.split('.')[0];

/** Signs an account in. It is invited when it is first needed, because hashing a password is slow. */
async function signedIn({ client, records }, account, invite) {
  const activated = (records.accounts ??= new Set());
  if (!activated.has(account)) await client.activate(account, (await invite()).invitation_code);
  else if (!client.tokens.has(account)) await client.signIn(account);
  activated.add(account);
  return account;
}

function viewer(league, account, duties) {
  const body = { account, name: 'Sam Volunteer', role: 'VIEWER', duties };
  return signedIn(league, account, () => league.client.must('POST', '/v1/accounts', body));
}

/** Each team has an account from the start. */
export function officialOf(league, team) {
  const account = `${pyramidOf(league.homes[team])}/${team}`;
  return signedIn(league, account, () => league.client.must('POST', accountPath(account, '/invitations'), {}));
}

export const refereeIn = (league, key) => viewer(league, `${pyramidOf(key)}/referee`, []);
const treasurerOf = (league, key) => viewer(league, `${pyramidOf(key)}/treasurer`, ['treasurer']);
const secretaryOf = (league, key) => viewer(league, key.replace('.', '/secretary-'), [`secretary:${key}`]);

/** The administrator, or now and then the secretary of this competition. */
export const forMatchWork = (league, key) => (league.random.chance(0.2) ? secretaryOf(league, key) : secretary);

/** The administrator, or now and then the treasurer of this competition's league. */
export const forMoneyWork = (league, key) => (league.random.chance(0.4) ? treasurerOf(league, key) : secretary);

/**
 * Sends a command that the account has the right to send. It may still be refused for another reason.
 * @param {string | Promise<string>} account
 */
export async function sendAs(league, account, method, path, body) {
  const reply = await league.send(method, path, body, await account);
  if ((await account) !== secretary) league.expect(hasRights, unless(![401, 403].includes(reply.status), reply.line));
  return reply;
}

/** Each role's account, for a request about the home team of a match. The referee is not appointed to it. */
const accountsFor = (league, { key, match }) => ({
  visitor: () => visitor,
  referee: () => refereeIn(league, key),
  official: () => officialOf(league, match.home),
  opponent: () => officialOf(league, match.away),
  treasurer: () => treasurerOf(league, key),
  secretary: () => secretaryOf(league, key),
  'other secretary': () =>
    secretaryOf(
      league,
      league.competitions.find(x => x !== key && pyramidOf(x) === pyramidOf(key))
    )
});

/** Requests about a match and its home team, each after the roles that the manual allows to send it. */
function requestsFor(league, { key, match: { number, home: team } }) {
  const [at, root] = [rest => league.path(key, rest), `/v1/pyramids/${pyramidOf(key)}`];
  const [score, amount, reason] = [{ home: 1, away: 0 }, pounds(900), 'Conduct'];
  const someoneElse = `${pyramidOf(key)}/someone-else`;
  const goal = { id: 1, kind: 'GOAL', team };
  return {
    'enter a result': [['secretary'], 'POST', at('/results'), { number, score }],
    'move a match': [['secretary'], 'PATCH', at(`/fixtures/${number}`), { date: anyDate(league) }],
    'deduct points': [['secretary'], 'POST', at('/adjustments'), { team, points: -1, reason }],
    'suspend a player': [['secretary'], 'POST', at('/suspensions'), { team, name: 'Lee', matches: 1, reason }],
    'appoint a referee': [
      ['secretary'],
      'PUT',
      at(`/fixtures/${number}/referee`),
      { account: someoneElse, name: 'Al' }
    ],
    "send the league's match report": [['secretary'], 'POST', at('/match-reports'), { number, text: reason }],
    "send a referee's report": [['secretary'], 'POST', at('/match-reports'), { number, score, account: someoneElse }],
    'report a score': [['official'], 'POST', at('/reports'), { team, number, score }],
    'record a live goal': [['official'], 'POST', at('/live-entries'), { team, number, entry: goal }],
    'ask to rearrange': [['official'], 'POST', at('/requests'), { team, number, postponed: true, reason }],
    'withdraw a team': [[], 'POST', at('/withdrawals'), { team }],
    'change the rules': [[], 'PATCH', at(''), { rules: { meetings: 1 } }],
    'switch cards off': [[], 'PATCH', at('/desk'), { rules: { cards: false, red_card_fine: amount } }],
    'change the tariff': [['treasurer'], 'PATCH', at('/desk'), { rules: { red_card_fine: amount } }],
    'fine a team': [['treasurer'], 'POST', league.teamPath(team, '/fines'), { amount, reason }],
    'record a payment': [['treasurer'], 'POST', `${root}/money/payments`, { payments: [{ team, amount }] }],
    'waive a fine': [['treasurer'], 'POST', `${root}/money/entries/1/reversal`, { reason }],
    'start the next season': [[], 'POST', `${root}/seasons/${league.season}/rollover`, {}],
    'read who owes what': [['treasurer'], 'GET', `${root}/money`],
    'read applications': [[], 'GET', `${root}/entries`],
    'read all reports and suspensions': [['secretary'], 'GET', at('/desk')]
  };
}

/** One role tries several requests that it has no right to send. */
async function exceedRights(league) {
  const { random, client } = league;
  const chosen = scheduledMatch(league, (_, key) => key.startsWith('vale.'));
  const [accounts, requests] = [accountsFor(league, chosen), requestsFor(league, chosen)];
  const role = random.pick(Object.keys(accounts));
  const allowed = Object.keys(requests).filter(x => requests[x][0].includes(role));
  const [account, before] = [await accounts[role](), league.now];
  for (const name of random.sample(without(Object.keys(requests), allowed), 6)) {
    const [, method, path, body] = requests[name];
    const { status, line } = await client.callInvalid(method, path, body, account);
    league.expect(isForbidden, unless(status === (account === visitor ? 401 : 403), line));
  }
  await league.read();
  await league.checkUnchanged(changesNothing, before);
  return true;
}

export const actions = {
  'send requests without the right': { weight: 3, beforeSeason: true, run: exceedRights }
};
