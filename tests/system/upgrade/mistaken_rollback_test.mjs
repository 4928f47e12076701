// What a node does with data in the folder `aside`, where release 0.2.0 puts a format that it cannot read.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { after, before, test } from 'node:test';
import { RestartableCluster } from '../../support/cluster/restartable_cluster.mjs';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { unpack } from '../../support/league/stored_files.mjs';

// The stored empty node has two partitions. A short journal is quicker to copy.
const edit = text =>
  text.replace('partitions = 6', 'partitions = 2').replace('replicas =', 'limits { journal-bytes = 1048576 }\n replicas =');
const cluster = new RestartableCluster({ name: 'rollback', edit });
const ids = [1, 2, 3];
const files = ['data.mdb', 'journal'];
const at = (...parts) => path.join(cluster.folder, ...parts);

function copyData(from, to) {
  for (const file of files) fs.cpSync(at(from, file), at(to, file));
}

/** Gives a node these data in `aside`, and those in its directory. */
function arrange(id, aside, own) {
  fs.rmSync(at(`node-${id}`, 'aside'), { recursive: true, force: true });
  for (const file of files) fs.rmSync(at(`node-${id}`, file), { force: true });
  copyData(aside, `node-${id}/aside`);
  if (own) copyData(own, `node-${id}`);
}

/** Starts node 1 without its peers, and checks that it leaves `aside` as it is. */
async function assertLeftAside() {
  const read = () => files.map(x => fs.readFileSync(at('node-1/aside', x)));
  const [first, second] = read();
  fs.writeFileSync(at('node-1.log'), '');
  cluster.startNode(1);
  await eventually(() => fs.readFileSync(at('node-1.log'), 'utf8').includes('is listening'), 'the start');
  await cluster.stopNode(1);
  assert.ok(read()[0].equals(first) && read()[1].equals(second));
}

before(async () => {
  await cluster.start(3);
  await cluster.completePartitions();
  await cluster.run('', 'send', 'team.create', '--id', 'ash', 'league=town.1', 'name=Ash');
  await Promise.all(ids.map(id => cluster.stopNode(id)));
  for (const id of ids) copyData(`node-${id}`, `sound-${id}`);
  unpack('2c41290-empty-node', at('empty'));
  unpack('2c41290-three', at('old'));
});
after(() => cluster.stop());

test('damaged data stay aside', async () => {
  arrange(1, 'sound-1', 'empty');
  const file = at('node-1/aside/data.mdb');
  fs.writeFileSync(file, fs.readFileSync(file, 'latin1').replaceAll('touchline/journal', 'touchline/journaL'), 'latin1');
  await assertLeftAside();
});

test('data that release 0.2.0 can read stay aside, because it had a reason', async () => {
  arrange(1, 'old/node-1', 'empty');
  await assertLeftAside();
});

test('quarantined data stay aside, also when the node restarts before it has rejoined', async () => {
  arrange(1, 'sound-1');
  await assertLeftAside();
  await assertLeftAside();
});

test('data that were stored since are not overwritten', async () => {
  arrange(1, 'sound-1', 'old/node-1');
  cluster.startNode(1);
  await eventually(() => cluster.nodes.get(1).exitCode !== null, 'the refusal');
  assert.match(fs.readFileSync(at('node-1.log'), 'utf8'), /created with \d+ partitions|belongs to the cluster trial/u);
  assert.ok(fs.existsSync(at('node-1/aside/data.mdb')));
});

test('sound data are moved back, also after an interrupted attempt, and the cluster starts', async () => {
  for (const id of ids) arrange(id, `sound-${id}`, 'empty');
  fs.renameSync(at('node-2/aside/journal'), at('node-2/journal'));
  await cluster.start(3, cluster.ports);
  assert.match(await cluster.run('', 'send', 'team.list', 'league=town.1'), /"Ash"/u);
  assert.deepEqual(ids.filter(id => fs.existsSync(at(`node-${id}`, 'aside'))), []);
});
