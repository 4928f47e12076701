// Linearizable reads against three real nodes, checked from outside.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { eventually } from '../../../support/cluster/real_cluster.mjs';
import { faults, registers, RegisterWorkload, successesPerFault } from './register_workload.mjs';

const workload = new RegisterWorkload(1);
const { cluster } = workload;
const linearizable = { level: 'linearizable' };

async function total(name) {
  const values = await Promise.all(cluster.ids.map(id => cluster.metric(id, `touchline_${name}_total`)));
  return values.reduce((a, b) => a + b);
}

before(() => workload.start());
after(() => cluster.stop());

test('the command line and the shell send linearizable reads on request only', async () => {
  const send = ['send', 'ground.list', 'pyramid=ash'];
  const shell = (...words) => cluster.run(words.join(' ') + '\n', 'shell');
  for (const run of [(...words) => cluster.run('', ...words), shell]) {
    const before = await total('linearizable_reads');
    assert.match(await run(...send), /first/);
    assert.equal(await total('linearizable_reads'), before);
    assert.match(await run(...send, '--linearizable'), /first/);
    assert.equal(await total('linearizable_reads'), before + 1);
  }
});

test('a read that is computed in the background cannot be linearizable', async () => {
  const sent = cluster.run('', 'send', 'forecast.get', 'league=ash', 'season=2099-00', '--linearizable');
  await assert.rejects(sent, /cannot be linearizable/);
});

test('reads wait for a majority, and share its confirmation', async () => {
  const leader = await cluster.leaderOf(0);
  const followers = cluster.ids.filter(id => id !== leader).map(id => cluster.nodes.get(id));
  const count = name => cluster.metric(leader, `touchline_${name}_total`);
  const get = (league, query = '') =>
    workload.request(leader, 'GET', `/v1/pyramids/${league}/grounds${query}`, linearizable);
  const led = await eventually(async () => {
    for (const register of registers) {
      const before = await count('linearizable_reads');
      await get(register);
      if ((await count('linearizable_reads')) > before) return register;
    }
    return undefined;
  }, 'a register on the leader');
  const [reads, confirmations] = [await count('linearizable_reads'), await count('read_confirmations')];

  for (const x of followers) x.kill('SIGSTOP');
  let answered = 0;
  // The queries differ, because the gateway sends equal reads only once.
  const replies = Array.from({ length: 10 }, (_, i) => get(led, `?grounds=g${i}`).finally(() => ++answered));
  try {
    await eventually(async () => (await count('linearizable_reads')) >= reads + 10, 'the reads have arrived');
    assert.equal(answered, 0);
  } finally {
    for (const x of followers) x.kill('SIGCONT');
  }
  for (const reply of await Promise.all(replies)) assert.equal(reply.status, 200);
  assert.ok((await count('read_confirmations')) <= confirmations + 2);
});

test('histories are linearizable under kills, pauses and partitions', async t => {
  await workload.run(Object.keys(faults), 'linearizable', round => {
    t.diagnostic(JSON.stringify(round));
    assert.ok(round.reads >= successesPerFault && round.writes >= successesPerFault);
  });
  assert.ok(workload.countSince(0).unknown > 0, 'some writes have an unknown outcome');
  assert.deepEqual(workload.violations(), []);
});

test('the same check fails without the confirmation', async t => {
  assert.deepEqual(workload.violations(), []);
  // One round is enough, unless leadership has just moved or the machine is overloaded.
  for (let round = 0; round < 5 && workload.violations().length === 0; ++round)
    await workload.run(['pause in a partition'], 'leader', x => t.diagnostic(JSON.stringify(x)));
  const [violation] = workload.violations();
  assert.match(violation?.reason ?? 'no violation', /must come before the other/);
  t.diagnostic(JSON.stringify(violation));
});
