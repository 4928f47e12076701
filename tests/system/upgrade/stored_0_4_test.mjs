// All that release 0.4.0 stored opens, and its features work before the upgrade is finished.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import path from 'node:path';
import { test } from 'node:test';
import { RealCluster } from '../../support/cluster/real_cluster.mjs';
import { RealFront } from '../../support/front/real_front.mjs';
import { formatOf, unpack } from '../../support/league/stored_files.mjs';

const program = path.join(process.env.TOUCHLINE_BINARY_DIR, 'touchline');
const digest = text => createHash('sha256').update(text).digest('hex');

/** Digests of what release 0.4.0 prints for the demo league: its events, and its first table. */
const released = {
  events: '94f82d063a5f298aa55a4035011472d2aeab88c22ab9924aeabe5009ee4d514c',
  table: '15c1befd9dc41605d484fd014dfed87e060da9045c49f7e78f458a70226cc8df'
};
const getTable = 'send leaguetable.get league=millbrook.1 season=2026-27';
const balanced = /307500 owed by clubs.*Everything adds up/su;

/** Unpacks the demo. `run` takes a command whose words have no spaces. */
function demo(t) {
  const front = new RealFront('stored');
  t.after(() => front.stop());
  unpack('89018977-demo', front.folder);
  const options = { cwd: front.folder, encoding: 'utf8', stdio: ['ignore', 'pipe', 'pipe'], maxBuffer: 1 << 26 };
  return { front, run: line => execFileSync(program, line.split(' '), options) };
}

test('the data directory is whole before and after the upgrade is finished', async t => {
  const { front, run } = demo(t);
  const onData = line => run(`${line} --data-dir data`);
  assert.match(onData('upgrade check'), /1278 in 80 entities, all readable.*0 would change.*keeps working/su);
  assert.equal(digest(onData('export -')), released.events);
  assert.equal(digest(onData(getTable)), released.table);
  assert.match(onData('audit'), balanced);

  await front.start();
  assert.match(onData('nodes'), /features of version 0\.5\.0 are not enabled yet/u);
  onData('token create scoreboard --allow team.list');
  onData('shell -c effects');
  onData('upgrade finish');
  assert.doesNotMatch(onData('nodes'), /not enabled yet/u);
  await front.kill();
  assert.equal(formatOf(path.join(front.folder, 'data')), 9);
  assert.equal(digest(onData(getTable)), released.table);
  assert.match(onData('audit'), balanced);
});

test('the backups are restored, and the league file is loaded', t => {
  const { run } = demo(t);
  assert.match(run('backup verify backups'), /1278 records of 80 entities in 2 backups/u);
  assert.match(run('upgrade check --backup backups'), /all readable.*keeps working/su);
  run('restore backups --data-dir restored');
  assert.equal(digest(run('export - --data-dir restored')), released.events);
  assert.match(run('load millbrook.league --data-dir loaded'), /Loaded 1276 records/u);
  for (const directory of ['restored', 'loaded']) {
    assert.equal(digest(run(`${getTable} --data-dir ${directory}`)), released.table);
    assert.match(run(`audit --data-dir ${directory}`), balanced);
  }
});

test('three killed, encrypted nodes go on, before and after the upgrade is finished', async t => {
  const edit = text =>
    text
      .replace('partitions = 6', 'partitions = 3\nencryption {\nkey-file = "storage.key"\n}')
      .replace(/id = (\d),/gu, (line, id) => `${line} zone = "${'abc'[id - 1]}",`);
  const cluster = new RealCluster({ name: 'stored', front: '', edit });
  t.after(() => cluster.stop());
  unpack('89018977-three', cluster.folder);
  const ids = [1, 2, 3];
  const run = line => cluster.run('', ...line.split(' '));

  await cluster.start(3);
  assert.equal(digest(await run(getTable)), released.table);
  assert.equal(JSON.parse(await run('send team.get league=sunday.1 team=last-one')).name, 'Last One');
  await run('send team.create --id late league=sunday.1 name=Late');
  await run('shell -c effects');
  await assert.rejects(cluster.run('', 'shell', '-c', 'pin team/sunday/late 2'), /upgrade is not finished/u);
  assert.match(await run('partitions transfer 1 2'), /This will not last/u);
  assert.doesNotMatch(await run('partitions'), /pinned/u);
  await run('upgrade finish');
  assert.match(await run('partitions transfer 1 2'), /stays pinned/u);
  for (const id of ids) cluster.kill(id);
  await Promise.all(ids.map(id => once(cluster.nodes.get(id), 'exit')));

  await cluster.start(3, cluster.ports);
  assert.doesNotMatch(await run('nodes'), /not enabled yet/u);
  assert.equal(JSON.parse(await run('send team.list league=sunday.1')).teams.length, 2);
  assert.match(await run('upgrade check'), /all readable/u);
  assert.match(await run('audit'), /Everything adds up/u);
});
