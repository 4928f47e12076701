// Each gateway of a cluster lists at once what another one has acknowledged.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { teamsOf } from '../../support/league/town_league.mjs';
import { eventually, RealCluster } from '../../support/cluster/real_cluster.mjs';

const cluster = new RealCluster({ name: 'lists' });

const request = (node, method, path, body) =>
  fetch(cluster.base(node) + path, {
    method,
    headers: { Authorization: 'Bearer ' + cluster.token, 'Content-Type': 'application/json' },
    body: body && JSON.stringify(body)
  });

async function addLeague(node, key) {
  const season = { league_name: key, teams: teamsOf('one two'), start: '2099-09-06', end: '2099-12-20' };
  const account = { account: `${key}/sam`, name: 'Sam', role: 'VIEWER' };
  assert.ok((await request(node, 'POST', `/v1/leagues/${key}/seasons/2099-00/fixtures`, season)).ok);
  assert.ok((await request(node, 'POST', '/v1/accounts', account)).ok);
}

async function assertListed(node, key) {
  for (const path of ['/v1/accounts', '/v1/leagues', '/v1/search'])
    assert.match(await (await request(node, 'GET', path)).text(), new RegExp(key), `${path} at node ${node}`);
}

before(async () => {
  await cluster.start(3);
  await cluster.account('op', 'operator', 'correct horse');
  await cluster.actAs('op', 'correct horse');
});

after(() => cluster.stop());

test('a new league and its account are in the next list of every gateway', async () => {
  for (let i = 0; i < 6; ++i) {
    await addLeague((i % 3) + 1, `league-${i}`);
    await Promise.all([1, 2, 3].map(node => assertListed(node, `league-${i}`)));
  }
});

test('the lists go on when a node fails', async () => {
  cluster.kill(1);
  for (const node of [2, 3]) await eventually(async () => (await request(node, 'GET', '/v1/leagues')).ok, 'new leaders');
  await addLeague(2, 'later');
  for (const key of ['later', 'league-0']) await assertListed(3, key);
});
