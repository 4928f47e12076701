// How many partitions a cluster has when its configuration does not set the number.
import assert from 'node:assert/strict';
import { existsSync, readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import { after, test } from 'node:test';
import { eventually } from '../../../support/cluster/real_cluster.mjs';
import { RestartableCluster } from '../../../support/cluster/restartable_cluster.mjs';

const old = new RestartableCluster({ name: 'old' });
after(() => old.stop());

const teams = () => old.operate('send', 'team.list', 'league=town');

test('a new cluster has 12', async t => {
  const cluster = new RestartableCluster({ name: 'new' });
  t.after(() => cluster.stop());
  cluster.firstSetting = '';
  await cluster.start(1);
  assert.equal(await cluster.completePartitions(), 12);
});

test('a node keeps the number of its data directory', async () => {
  old.firstSetting = 'partitions = 2';
  await old.start(3);
  old.operate('send', 'team.create', 'league=town', 'name=Ash', '--id', 'ash');
  await old.completePartitions();
  old.setPartitions('');
  await old.stopNode(2);
  old.startNode(2);
  assert.equal(await old.completePartitions(), 2);
});

test("an empty node takes its cluster's number, whether it calls the others or is called", async () => {
  for (const id of [3, 1]) {
    await old.stopNode(id);
    rmSync(old.directory(id), { recursive: true });
    old.startNode(id);
    await eventually(() => old.isReady(id), `node ${id} is ready`);
    assert.equal(await old.completePartitions(), 2);
    assert.match(readFileSync(`${old.directory(id)}.log`, 'utf8'), /the cluster has 2 partitions; restarting/u);
  }
  assert.match(teams(), /Ash/u);
  // A node that added up its content by the wrong partitions would be quarantined.
  for (const id of [1, 2, 3]) assert.ok(!existsSync(path.join(old.directory(id), 'aside')));
});

test("a restore keeps the backup's number", () => {
  const backups = path.join(old.folder, 'backups');
  old.operate('backup', backups);
  const printed = old.operate('restore', backups, '--data-dir', path.join(old.folder, 'copy'));
  assert.match(printed, /a new cluster with 2 partitions/u);
});

test('an empty node does not tell a program a number that it only guesses', async () => {
  for (const id of [1, 2, 3]) old.kill(id);
  await Promise.all([1, 2, 3].map(id => old.stopNode(id)));
  rmSync(old.directory(3), { recursive: true });
  old.startNode(3);
  const refusal = () => old.run('', 'partitions').catch(why => why.message);
  await eventually(async () => /has not joined its cluster yet/u.test(await refusal()), 'the refusal');
});
