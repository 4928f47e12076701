// An operator pins an actor in the shell of a real cluster.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { eventually, keepingIdleActors, RealCluster } from '../../../support/cluster/real_cluster.mjs';

test('`pin` moves an actor, lists what moves with it, and shows in `partitions`', { timeout: 180000 }, async t => {
  const cluster = new RealCluster({ name: 'pin', edit: keepingIdleActors });
  t.after(() => cluster.stop());
  await cluster.start(3);
  await cluster.untilFormed();
  const shell = (line, ...options) => cluster.run('', 'shell', '-c', line, ...options);
  const json = async line => JSON.parse(await shell(line, '--format', 'json'));
  await shell('season simulate --teams 12 --seed 7');
  const { actors } = await json('actors * --limit 1000');
  const teams = actors.filter(x => x.kind === 'team');
  const { address, partition, node } = teams.find(x => teams.some(y => y !== x && y.partition === x.partition));
  const [first, second] = [(node % 3) + 1, ((node + 1) % 3) + 1];

  const pinned = await json(`pin ${address} ${first}`);
  const neighbours = teams.filter(x => x.partition === partition && x.address !== address);
  assert.deepEqual(
    pinned.other_entities.find(x => x.kind === 'team'),
    { kind: 'team', entities: neighbours.length, has_more: false, example: neighbours[0].address }
  );

  const text = await shell(`pin ${address} ${second}`);
  assert.match(text, new RegExp(`replaces the partition's pin to node ${first}`, 'u'));
  assert.match(text, new RegExp(`^team +${neighbours.length} +${neighbours[0].address}$`, 'mu'));
  await eventually(async () => (await json(`actors ${address}`)).actors[0]?.node === second, 'the actor has moved');
  const csv = () => shell('partitions', '--format', 'csv');
  await eventually(async () => (await csv()).split(/\r?\n/u)[partition + 1].endsWith(`,${second},held`), 'the pin');
  assert.match(
    await csv(),
    /^partition,leader,term,voters,committed,lag,last-snapshot,log,replicas,pinned,pin-state\s/u
  );
  assert.match(await shell('partitions'), new RegExp(`^Partition ${partition} is pinned to node ${second}\\.`, 'mu'));

  await shell(`unpin ${address}`);
  await eventually(async () => (await json('partitions')).every(x => x.pin === null), 'the pin is cancelled');
});
