// Leagues are deleted through the API and the command line.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { after, before, test } from 'node:test';
import { Server } from '../../support/league/privacy_league.mjs';
import { accountPath, addAccount, password } from '../../support/league/old_leagues.mjs';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { RealNode } from '../../support/cluster/real_node.mjs';
import { machine } from '../../support/machine.mjs';

const front = new RealNode('deletion');
let server;

const dayMs = 86400000;
const deletion = key => `/v1/pyramids/${key}/deletion`;
const table = key => `/v1/leagues/${key}/seasons/2026-27/table`;
const statusOf = async (...request) => (await server.ask(...request)).status;
const stageOf = async key => (await server.must('op', 'GET', deletion(key))).stage;

async function addresses() {
  const { actors } = JSON.parse(await front.mustRun('shell', '-c', 'actors --limit 10000', '--format', 'json'));
  return actors.filter(x => x.position > 0).map(x => x.address);
}

const isOfLeague = x => /^(?!league-deletion|tenant-marker|identity\/u14$)[^/]+\/u1[46]\b/.test(x);

/** A deleted entity that gets a message is listed until it leaves memory again. */
const awaitNothingLeft = () =>
  eventually(async () => !(await addresses()).some(isOfLeague), 'no entity of the league is left');

const send = (...words) => front.mustRun('send', ...words, '--id', randomUUID());

async function addLeague(key) {
  const teams = ['ash', 'oak'].map(team => ({ team, name: team }));
  for (const team of teams) await server.must('op', 'POST', `/v1/leagues/${key}/teams`, team);
  const season = { league_name: key, teams, start: '2026-09-06', end: '2027-04-25' };
  await server.must('op', 'POST', `/v1/leagues/${key}/seasons/2026-27/fixtures`, season);
}

before(async () => {
  await front.start();
  server = new Server(front.base);
  const [, code] = /first\/(\S+)/u.exec(await front.firstLink());
  const first = { code, account: 'op', name: 'Op', password };
  await server.must(undefined, 'POST', '/v1/first-account', first);
  await server.signIn('op');
  for (const key of ['u14', 'u16', 'pub']) await addLeague(key);
  await addAccount(server, 'op', 'u14/admin', 'LEAGUE_ADMINISTRATOR', { mail: 'ann@example.org' });
  await addAccount(server, 'op', 'u16/admin', 'LEAGUE_ADMINISTRATOR');
  await addAccount(server, 'op', 'u14/coach', 'TEAM_OWNER', { teams: ['oak'] });
  // An account of the server that is named like the league.
  await addAccount(server, 'op', 'u14', 'VIEWER');
  await server.must('u14/admin', 'POST', '/v1/pyramids/u14/joined-leagues', {
    joining: 'u16',
    token: server.tokens['u16/admin'],
    divisions: [{ league: 'u16', name: 'Under 16', tier: 1, age_group: 'U16' }]
  });
  await server.must('op', 'PUT', '/v1/leagues/u14/interpretation', {
    statements: [{ parameter: 'dates', value: 'day' }]
  });
});

after(() => front.stop());

test('a request needs confirmation, the right role and the whole league', async () => {
  const request = (who, key, body) => statusOf(who, 'POST', deletion(key), body);
  assert.equal(await request('u14/admin', 'u14', {}), 422);
  assert.equal(await request('u14/coach', 'u14', { confirm: 'u14' }), 403);
  assert.equal(await request('u14/admin', 'pub', { confirm: 'pub' }), 403);
  assert.equal(await request('u14/admin', 'u14', { confirm: 'u14', grace_days: 0 }), 403);
  assert.equal(await request('op', 'u14', { confirm: 'u14', grace_days: 31 }), 422);
  assert.equal(await request('op', 'u14.1', { confirm: 'u14.1' }), 422);
  assert.equal(await request('op', 'u16', { confirm: 'u16' }), 409);
  assert.equal(await statusOf('op', 'DELETE', deletion('u14')), 409);
  assert.equal(await stageOf('u14'), 'NO_DELETION');
});

test('the league works during the grace period, and any administrator can cancel', async () => {
  const begun = Date.now();
  await server.must('u14/admin', 'POST', deletion('u14'), { confirm: 'u14' });
  const request = await server.must('u16/admin', 'GET', deletion('u14'));
  assert.equal(request.requested_by, 'u14/admin');
  assert.equal(Math.floor((Number(request.due_ms) - begun) / dayMs), 30);
  await server.must('u14/admin', 'POST', deletion('u14'), { confirm: 'u14' });
  await front.kill();
  await front.start();
  assert.deepEqual(await server.must('op', 'GET', deletion('u14')), request);
  await server.must('u14/admin', 'POST', '/v1/leagues/u14/teams', { name: 'Newcomers' });
  await server.must('u16/admin', 'DELETE', deletion('u14'));
  assert.equal(await stageOf('u14'), 'NO_DELETION');
});

test('an operator deletes an account, but not an operator', async () => {
  const unconfirmed = await front.run('', 'shell', '-c', 'delete identity/u14/coach');
  assert.match(unconfirmed.errors, /--yes/);
  await front.mustRun('shell', '--yes', '-c', 'delete identity/u14/coach');
  const own = accountPath('u14/coach');
  await eventually(async () => (await statusOf('u14/coach', 'GET', own)) === 401, 'the token ends');
  assert.equal(await statusOf('op', 'GET', own), 404);
  const refused = await front.run('', 'shell', '--yes', '-c', 'delete identity/op');
  assert.match(refused.errors, /is an operator/);
});

test('everything of a joined league goes, even if the server is killed halfway', async () => {
  const others = (await addresses()).filter(x => !isOfLeague(x));
  const otherTable = await server.must('op', 'GET', table('pub'));
  await send('pyramid.delete', 'pyramid=u14', 'confirm=u14', 'grace_days=0');
  let stage = '';
  while (!['CLOSING_KEYS', 'ERASING_DATA', 'NO_DELETION'].includes(stage)) stage = await stageOf('u14');
  // A real server can finish between two requests.
  if (machine.simulation) assert.notEqual(stage, 'NO_DELETION');
  await front.kill();
  await front.start();
  await eventually(async () => (await stageOf('u14')) === 'NO_DELETION', 'the deletion ends');

  await awaitNothingLeft();
  const left = await addresses();
  assert.ok(left.includes('identity/u14'));
  assert.deepEqual(others.filter(x => !left.includes(x)), []);
  assert.deepEqual(await server.must('op', 'GET', table('pub')), otherTable);
  for (const key of ['u14', 'u16']) assert.equal(await statusOf('op', 'GET', table(key)), 404);
  assert.equal(await statusOf('u14/admin', 'GET', table('u14')), 401);
  const { leagues } = await server.must('op', 'GET', '/v1/leagues');
  assert.deepEqual(leagues.map(x => x.league), ['pub']);
  await front.mustRun('audit');
  const history = await front.run('', 'history', 'team-manager/u14');
  assert.match(history.errors, /has been deleted/);
});

test('the email index no longer names its accounts', async () => {
  const indexes = (await addresses()).filter(x => /^email-index\/[0-9a-f]{32}$/.test(x));
  assert.ok(indexes.length > 0);
  for (const address of indexes)
    assert.doesNotMatch(await front.mustRun('send', 'emailindex.get', `digest=${address.slice(12)}`), /u14/);
});

test('late commands and imports say that the league was deleted, and create nothing', async () => {
  const teams = ['ash', 'elm'].map(team => ({ team, name: team }));
  const season = { league_name: 'Late', teams, start: '2030-09-01', end: '2031-05-01' };
  const matches = [{ date: '2030-08-06', team1: 'Oak', team2: 'Yew' }];
  for (const [path, body] of [
    ['/v1/leagues/u14/seasons/2030-31/fixtures', season],
    ['/v1/leagues/u16.7/seasons/2030-31/fixtures', season],
    ['/v1/leagues/u14/teams', { name: 'Late' }],
    ['/v1/accounts', { account: 'u14/late', name: 'Late', role: 'VIEWER' }],
    ['/v1/imports?file=late.json&into=u14&season=2030-31', { name: 'Late 2030/31', matches }]
  ]) {
    const { status, text } = await server.ask('op', 'POST', path, body);
    assert.equal(status, 404, `${path}: ${text}`);
    assert.match(text, /league with the key .*has been deleted/, path);
  }
  await awaitNothingLeft();
});
