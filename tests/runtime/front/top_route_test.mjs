// GET /v1/cluster/top on a cluster with one busy actor, and the absence of the demo's routes.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { BusyBank } from '../../support/cluster/busy_bank.mjs';
import { eventually } from '../../support/cluster/real_cluster.mjs';

const bank = new BusyBank();
const top = query => bank.succeed('GET', `/v1/cluster/top?${query}`);
const namesIn = sample => sample.rows.map(x => x.name);

before(() => bank.launch());
after(() => bank.stop());

test('the busiest actor comes first, with its figures and its place', async () => {
  const sample = await eventually(async () => {
    const x = await top('pattern=account/*');
    const [first, second] = x.rows;
    return first.messages_per_second > 0 && first.state_bytes > 0 && second.messages_per_second === 0 && x;
  }, 'one busy account');
  const [first] = sample.rows;
  const { node, partition } = await bank.succeed('GET', '/v1/cluster/state?address=account/hot');
  assert.deepEqual([first.name, first.partitions, first.nodes.length], ['account/hot', [partition], 1]);
  await eventually(async () => (await top('pattern=account/hot')).rows[0]?.nodes[0] === node, 'the same node');
  assert.deepEqual([sample.rows.length, sample.matching_rows, sample.total.actors], [20, 61, 61]);
});

test('rows can be sorted, reversed and limited', async () => {
  const byName = 'pattern=account/idle-*&sort=name&limit=2';
  assert.deepEqual(namesIn(await top(byName)), ['account/idle-0', 'account/idle-1']);
  assert.deepEqual(namesIn(await top(`${byName}&reverse=true`)), ['account/idle-9', 'account/idle-8']);
});

test('a group has as many members as its row says', async () => {
  for (const group of ['kind', 'tenant', 'partition', 'node'])
    await eventually(async () => {
      const [{ name, actors }] = (await top(`pattern=account/*&group=${group}&sort=actors`)).rows;
      const members = await top(`pattern=account/*&within=${group}&name=${name}&limit=100`);
      return actors > 1 && members.rows.length === actors;
    }, `the members of a ${group}`);
});

test('a wrong parameter is named', async () => {
  const mistakes = {
    'sort=speed': ['sort', /messages, time, .* or actors/u],
    'group=colour': ['group', /kind, tenant, partition or node/u],
    'within=colour': ['within', /kind, tenant, partition or node/u],
    'name=account': ['within', /With `name`/u],
    'reverse=yes': ['reverse', /true or false/u],
    'limit=1001': ['limit', /1 to 1000/u],
    'order=name': ['order', /Unknown parameter/u]
  };
  for (const [query, [field, detail]] of Object.entries(mistakes)) {
    const { status, body } = await bank.ask('GET', `/v1/cluster/top?${query}`);
    assert.deepEqual([status, body.field], [422, field], query);
    assert.match(body.detail, detail);
  }
  assert.equal((await bank.ask('GET', `/v1/cluster/top?pattern=${'x'.repeat(2000)}`)).status, 422);
});

test("an ordinary cluster has none of the demo's routes", async () => {
  for (const path of ['/v1/demo/fail-actor?address=account/hot', '/v1/demo/kill-node?node=3'])
    for (const token of [bank.token, null]) assert.equal((await bank.ask('POST', path, {}, token)).status, 404, path);
  const { paths } = await bank.succeed('GET', '/openapi.json');
  assert.ok('/v1/cluster/top' in paths);
  assert.ok(!Object.keys(paths).some(x => x.includes('demo')));
  assert.equal((await bank.succeed('GET', '/v1/cluster/supervisors')).demo, undefined);
});
