// A league is deleted in a cluster of three nodes, and the node that does the work is killed.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { after, test } from 'node:test';
import { eventually, pause, RealCluster } from '../../support/cluster/real_cluster.mjs';
import { machine, runProgram } from '../../support/machine.mjs';

const cluster = new RealCluster({ name: 'deletion' });
const nodes = [1, 2, 3];

after(() => cluster.stop());

const send = (...words) => cluster.run('', 'send', ...words, '--id', randomUUID());
const logOf = id => readFileSync(path.join(cluster.folder, `node-${id}.log`), 'utf8');

/** Runs a command on the data directory of a node that has stopped. */
async function offline(id, ...words) {
  const directory = path.join(cluster.folder, `node-${id}`);
  const { output, errors } = await runProgram(cluster.program, [...words, '--data-dir', directory]);
  return output + errors;
}

test('another node finishes the deletion, and no node keeps anything', async () => {
  await cluster.start(3);
  for (const league of ['gone', 'kept'])
    for (const team of ['ash', 'elm'])
      await send('team.create', `league=${league}`, `team=${team}`, `name=${team}`);
  await send('pyramid.delete', 'pyramid=gone', 'confirm=gone', 'grace_days=0');
  const workers = () => nodes.filter(id => logOf(id).includes('deleting the league gone'));
  // The deletion takes only a few simulated milliseconds.
  for (const end = Date.now() + 60000; workers().length === 0; await pause(1))
    assert.ok(Date.now() < end, 'the deletion starts');
  const [worker] = workers();
  cluster.kill(worker);
  const isDone = async () => !(await send('deletion.get', 'pyramid=gone')).includes('stage');
  await eventually(isDone, 'the deletion ends', 90000);
  // A real node can finish before it is killed.
  if (machine.simulation) assert.equal(workers().length, 2, 'another node has taken over');
  cluster.startNode(worker);
  await eventually(() => cluster.isReady(worker), 'the node is back', 60000);
  await assert.rejects(send('team.create', 'league=gone.2', 'name=Late'), /has been deleted/);

  await eventually(async () => {
    const partitions = JSON.parse(await cluster.run('', 'partitions', '--format', 'json'));
    return partitions.every(x => {
      const replicas = Object.values(x.replicas);
      const commit = Math.max(...replicas.map(y => y.commit_index));
      return replicas.length === 3 && replicas.every(y => y.applied_index === commit);
    });
  }, 'all replicas have applied everything');
  for (const id of nodes) cluster.nodes.get(id).kill('SIGKILL');
  for (const id of nodes) {
    const child = cluster.nodes.get(id);
    await eventually(() => child.signalCode, 'the node has stopped');
    for (const address of ['team/gone/ash', 'team-manager/gone', 'identity/gone/elm'])
      assert.match(await offline(id, 'history', address), /has been deleted/, `${address} on node ${id}`);
    assert.match(await offline(id, 'history', 'team/kept/ash'), /"position":1/);
  }
});
