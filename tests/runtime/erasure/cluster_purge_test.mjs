// A person is erased from three real nodes that release 0.1.0 left, under load, with one node down
// and another killed halfway.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { cpSync, existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { after, before, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { eventually, pause, RealCluster } from '../../support/cluster/real_cluster.mjs';
import { tracesIn } from '../../support/storage/file_traces.mjs';

const archive = fileURLToPath(new URL('../../data/stored/29d063c-three.tar.xz', import.meta.url));
// The name and the ports are part of the stored data.
const cluster = new RealCluster({ name: 'trial' });
const ports = [23401, 23402, 23403];
const password = 'a whole sentence';
const jo = ['Jo Smith', '2011-07-23'];

const directory = id => path.join(cluster.folder, `node-${id}`);
const aside = id => path.join(directory(id), 'aside');
const run = (...words) => cluster.run('', ...words);
const send = (...words) => run('send', ...words, '--id', randomUUID());
const eraseWords = name => ['person', 'erase', '--league', 'sunday', '--name', name, '--yes'];

/** The text of a page of a node's gateway; undefined while it does not serve it. */
const page = (id, target) =>
  fetch(cluster.base(id) + target).then(
    x => x.text().then(text => (x.ok ? text : undefined)),
    () => undefined
  );

/** Like `eventually`, for states that last only a moment. */
async function asSoonAs(isTrue, what) {
  const end = Date.now() + 90000;
  while (!(await isTrue())) {
    assert.ok(Date.now() < end, `waited too long: ${what}`);
    await pause(10);
  }
}

async function kill(id) {
  cluster.kill(id);
  await eventually(() => cluster.nodes.get(id).signalCode, `node ${id} has ended`);
}

/** Starts a node, and returns the traces in its files at the moment of the first page that it serves. */
async function tracesWhenServing(id) {
  cluster.startNode(id);
  await asSoonAs(() => page(id, '/openapi.json'), `node ${id} serves`);
  cluster.nodes.get(id).kill('SIGSTOP');
  const traces = tracesIn(directory(id), jo);
  cluster.nodes.get(id).kill('SIGCONT');
  return traces;
}

/** Creates teams through node 1 until `stop` is called, which returns the acknowledged ones. */
function startLoad() {
  const teams = [];
  const load = { pauseMs: 10, isStopped: false };
  const writing = (async () => {
    for (let i = 0; !load.isStopped; i += 1) {
      const reply = await fetch(`${cluster.base(1)}/v1/leagues/load-${i >> 5}/teams`, {
        method: 'POST',
        headers: { 'Content-Type': 'application/json', Authorization: `Bearer ${cluster.token}` },
        body: JSON.stringify({ team: `t${i}`, name: `Team ${i}` })
      }).catch(() => undefined);
      await reply?.text();
      if (reply?.ok) teams.push(`"Team ${i}"`);
      await pause(load.pauseMs);
    }
  })();
  const gets = count => {
    const wanted = teams.length + count;
    return eventually(() => teams.length >= wanted, 'commands are acknowledged', 60000);
  };
  const stop = async () => {
    load.isStopped = true;
    await writing;
    return teams;
  };
  return Object.assign(load, { gets, stop });
}

before(async () => {
  execFileSync('tar', ['-xf', archive, '--strip-components=1', '-C', cluster.folder]);
  for (const file of ['data.mdb', 'journal'])
    cpSync(path.join(directory(3), file), path.join(aside(3), file));
  await cluster.start(3, ports);
  await cluster.account('erika', 'operator', password);
  await cluster.actAs('erika', password);
  await run('upgrade', 'finish');
  const player = JSON.stringify({ date_of_birth: jo[1] });
  await send('player.update', 'league=sunday.1', 'team=anchor', 'shirt_number=9', `player=${player}`);
});

after(() => cluster.stop());

test('no file of any node has the person, and no command is lost', async t => {
  const load = startLoad();
  t.after(load.stop);
  await load.gets(10);
  await eventually(() => tracesIn(directory(3), [jo[1]]).length > 0, 'node 3 has the date');
  await kill(3);

  // Each of the search's many reads waits for the writes before it.
  load.pauseMs = 500;
  const erasing = cluster.begin(...eraseWords(jo[0]));
  await asSoonAs(async () => {
    assert.equal(erasing.exitCode, null, erasing.errors);
    return /^touchline_purge_pending 1/m.test(await page(2, '/metrics'));
  }, 'node 2 is purging');
  await kill(2);
  load.pauseMs = 10;
  assert.notDeepEqual(tracesIn(directory(2), jo), []);
  assert.deepEqual(await tracesWhenServing(2), []);
  assert.equal(await erasing.ended, 0, erasing.errors);
  assert.match(erasing.output, /are down.*\n +node 3$/m);
  for (const id of [1, 2]) assert.deepEqual(tracesIn(directory(id), jo), []);
  await load.gets(10);

  assert.notDeepEqual(tracesIn(aside(3), jo), []);
  assert.deepEqual(await tracesWhenServing(3), []);
  await load.gets(10);
  const acknowledged = await load.stop();

  // Node 3 has to stand in for node 1.
  await kill(1);
  const events = await run('export', '-');
  const missing = acknowledged.filter(x => !events.includes(x));
  assert.deepEqual(missing, []);
  assert.match(await run('audit'), /Everything adds up/);
  assert.deepEqual(await tracesWhenServing(1), []);
  assert.deepEqual(tracesIn(cluster.folder, jo), []);
});

test('the quarantined data has everything else, including what was only in its journal', () => {
  const events = execFileSync(cluster.program, ['export', '-', '--data-dir', aside(3)], {
    encoding: 'utf8',
    maxBuffer: 2 ** 28
  });
  assert.ok(events.includes('team/sunday/club-30'));
  assert.ok(events.includes('Removed p'));
});

test('quarantined data that cannot be read fails an erasure until it is deleted', async () => {
  const name = 'Kit Marlow';
  await send('player.add', 'league=sunday.1', 'team=anchor', `player=${JSON.stringify({ name })}`);
  mkdirSync(aside(2));
  writeFileSync(path.join(aside(2), 'data.mdb'), `not a data file: ${name}`);
  await assert.rejects(run(...eraseWords(name)), /Node 2 .*aside may still contain/);
  assert.ok(existsSync(path.join(aside(2), 'data.mdb')));
  await eventually(async () => /purge: node 2 /.test(await run('nodes')), 'nodes shows it');
  assert.ok(await cluster.isReady(2));
  assert.match(await run('erasure', 'list'), /cleaning files/);

  rmSync(aside(2), { recursive: true });
  const isComplete = async () => !/cleaning files/.test(await run('erasure', 'list'));
  await eventually(isComplete, 'the erasure is complete');
  assert.deepEqual(tracesIn(cluster.folder, [name]), []);
});
