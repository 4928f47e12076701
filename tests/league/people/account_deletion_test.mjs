// Accounts are deleted through the API and the command line, and nothing keeps hold of them.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { accountPath, password, Server } from '../../support/league/privacy_league.mjs';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { RealNode } from '../../support/cluster/real_node.mjs';

const front = new RealNode('account-deletion');
let server;

const season = '/v1/leagues/u14/seasons/2026-27';
const op = (...request) => server.must('op', ...request);
const statusOf = async (...request) => (await server.ask(...request)).status;
const remove = (who, account) => server.ask(who, 'DELETE', accountPath(account));
const listed = async () => (await op('GET', '/v1/accounts?pyramid=u14')).accounts.map(x => x.account);

async function add(account, role, more = {}) {
  await server.activate(account, await op('POST', '/v1/accounts', { account, name: 'Pat', role, ...more }));
}

async function assertRefused(reply, status, code) {
  const { status: given, text } = await reply;
  assert.deepEqual([given, JSON.parse(text).phrase?.code], [status, code], text);
}

before(async () => {
  await front.start();
  server = new Server(front.base);
  const [, code] = /first\/(\S+)/u.exec(await front.firstLink());
  await server.must(undefined, 'POST', '/v1/first-account', { code, account: 'op', name: 'Op', password });
  await server.signIn('op');
  const teams = ['ash', 'elm', 'fir', 'oak'].map(team => ({ team, name: team }));
  for (const team of teams) await op('POST', '/v1/leagues/u14/teams', team);
  const fixtures = ['ash', 'elm', 'fir'].map((home, i) => ({ number: i + 1, home, away: 'oak', date: `2026-09-0${i + 1}` }));
  await op('POST', `${season}/fixtures`, { league_name: 'U14', teams, fixtures });
  await op('PATCH', `${season}/desk`, { rules: { referees: true } });
  await op('POST', '/v1/pyramids/u14/clubs', { club: 'oaks', name: 'Oaks', teams: ['oak'] });
  await add('u14/admin', 'LEAGUE_ADMINISTRATOR');
  await add('pub/admin', 'LEAGUE_ADMINISTRATOR');
});

after(() => front.stop());

/** An official who also referees the match `number`. Returns the key of their link. */
async function addBusyAccount(account, number) {
  await add(account, 'TEAM_OWNER', { teams: ['oak'], mail: 'pat@example.org' });
  await op('PATCH', '/v1/pyramids/u14/clubs/oaks', { add_officials: [account] });
  const dates = `/v1/pyramids/u14/referees/${encodeURIComponent(account)}/availability`;
  await op('PUT', dates, { unavailable: [{ start: '2027-01-01' }] });
  await op('PUT', `${season}/fixtures/${number}/referee`, { account, name: 'Pat' });
  return (await server.must(account, 'POST', '/v1/links', { name: 'Parents' })).key;
}

const appointed = async () =>
  (await op('GET', `${season}/desk`)).appointments.map(x => `${x.number} ${x.account}`);

async function assertGone(account, key) {
  await eventually(async () => (await statusOf(account, 'GET', accountPath(account))) === 401, 'the token ends');
  assert.equal(await statusOf(undefined, 'GET', `${season}/fixtures.ics?key=${key}`), 401);
  assert.ok(!(await listed()).includes(account));
  const isReleased = async () =>
    (await op('GET', '/v1/pyramids/u14/clubs')).clubs[0].officials.length === 0 &&
    (await op('GET', '/v1/pyramids/u14/availability')).referees.length === 0 &&
    (await op('GET', '/v1/pyramids/u14/retention')).deleted_accounts.length === 0 &&
    (await appointed()).length === 1;
  await eventually(isReleased, 'the club and the referees let go');
  assert.deepEqual(await appointed(), ['1 u14/pat']);
  const { output } = await front.run('', 'send', 'mail.get', 'pyramid=u14');
  assert.equal(JSON.parse(output).subscribers ?? 0, 0);
  const signIn = server.ask(undefined, 'POST', '/v1/tokens', { user: 'pat@example.org', password });
  await assertRefused(signIn, 401, 'sign-in.wrong-email-or-password');
}

test('the holder deletes their own account, and played matches keep their referee', async () => {
  const key = await addBusyAccount('u14/pat', 2);
  await op('PUT', `${season}/fixtures/1/referee`, { account: 'u14/pat', name: 'Pat' });
  await op('POST', `${season}/results`, { number: 1, score: { home: 1, away: 0 } });
  assert.equal(await statusOf(undefined, 'GET', `${season}/fixtures.ics?key=${key}`), 200);
  assert.ok((await listed()).includes('u14/pat'));
  assert.equal((await remove('pub/admin', 'u14/pat')).status, 403);
  assert.equal((await remove('u14/pat', 'u14/admin')).status, 403);
  await assertRefused(remove('u14/admin', 'u14/pat-link-1'), 409, 'account.link-not-deleted');
  await server.must('u14/pat', 'DELETE', accountPath('u14/pat'));
  assert.equal(await statusOf('u14/pat', 'GET', accountPath('u14/pat')), 401);
  await assertGone('u14/pat', key);
});

test('the same follows from entity.delete, which an erasure uses', async () => {
  const key = await addBusyAccount('u14/sam', 3);
  assert.equal((await front.run('', 'shell', '--yes', '-c', 'delete identity/u14/sam')).status, 0);
  await assertGone('u14/sam', key);
});

test('a deleted name cannot be used again, and signing in does not reveal it', async () => {
  const again = server.ask('op', 'POST', '/v1/accounts', { account: 'u14/pat', name: 'Pat', role: 'VIEWER' });
  await assertRefused(again, 409, 'account.name-of-deleted');
  await assertRefused(remove('op', 'u14/pat'), 404, 'account.deleted');
  await assertRefused(remove('op', 'u14/nobody'), 404, 'account.unknown');
  const signIn = server.ask(undefined, 'POST', accountPath('u14/pat', '/tokens'), { password });
  await assertRefused(signIn, 401, 'sign-in.wrong-password');
});

test("a team's own account, an operator and the last administrator stay", async () => {
  await assertRefused(remove('u14/admin', 'u14/oak'), 409, 'account.team-not-deleted');
  await assertRefused(remove('op', 'op'), 409, 'account.operator-not-deleted');
  await op('POST', '/v1/accounts', { account: 'u14/invited', name: 'Ivy', role: 'LEAGUE_ADMINISTRATOR' });
  for (const who of ['op', 'u14/admin'])
    await assertRefused(remove(who, 'u14/admin'), 409, 'account.last-administrator');
  const { errors } = await front.run('', 'account', 'delete', 'u14/admin', '--yes');
  assert.match(errors, /only administrator/);
  await add('u14/next', 'LEAGUE_ADMINISTRATOR');
  await server.must('u14/admin', 'DELETE', accountPath('u14/admin'));
});

test('the command needs --yes, and the audit passes', async () => {
  assert.match((await front.run('', 'account', 'delete', 'u14/invited')).errors, /--yes/);
  assert.ok((await listed()).includes('u14/invited'));
  const { output, errors } = await front.run('', 'account', 'delete', 'u14/invited', '--yes');
  assert.match(output, /Deleted the account u14\/invited/, errors);
  assert.ok(!(await listed()).includes('u14/invited'));
  const audit = await front.run('', 'audit');
  assert.equal(audit.status, 0, audit.output + audit.errors);
});
