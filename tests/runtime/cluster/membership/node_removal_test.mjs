// An operator removes nodes in the wrong order.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { test } from 'node:test';
import { eventually } from '../../../support/cluster/real_cluster.mjs';
import { RestartableCluster } from '../../../support/cluster/restartable_cluster.mjs';

test('a running node is not removed while its vote is needed, but a dead one is', { timeout: 180000 }, async t => {
  const cluster = new RestartableCluster({ name: 'removal' });
  t.after(() => cluster.stop());
  await cluster.start(3);
  await cluster.completePartitions();
  const run = (...words) => cluster.run('', ...words);
  const partitions = async () => JSON.parse(await run('partitions', '--format', 'json'));
  const isLed = async () => (await partitions()).every(x => x.leader);

  cluster.kill(2);
  await once(cluster.nodes.get(2), 'exit');
  await eventually(isLed, 'new leaders');
  await run('nodes', 'drain', '3');
  await assert.rejects(run('nodes', 'remove', '3'), /without a reachable majority.*Start or remove node 2 first/u);
  await run('send', 'team.create', '--id', 'ash', 'league=town.1', 'name=Ash');

  await run('nodes', 'remove', '2');
  await run('nodes', 'remove', '3');
  await eventually(() => cluster.nodes.get(3).exitCode !== null, 'node 3 has handed over its replicas', 60000);
  await eventually(isLed, 'node 1 leads alone');
  await run('send', 'team.create', '--id', 'elm', 'league=town.1', 'name=Elm');
  assert.equal(JSON.parse(await run('send', 'team.list', 'league=town.1')).teams.length, 2);
});
