// Three encrypted nodes go through kills, compaction, an erasure, a clock jump and a league's restore, while a writer, a
// subscriber, a webhook and scheduled backups carry on. Everything is then compared with the acknowledged commands.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { mkdirSync } from 'node:fs';
import path from 'node:path';
import { after, before, test } from 'node:test';
import { ShiftedClock, year } from '../../support/cluster/shifted_clock.mjs';
import { tracesIn } from '../../support/storage/file_traces.mjs';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { Receiver, startLeague } from '../../support/front/webhook_receiver.mjs';
import { BackedUpCluster } from './backed_up_cluster.mjs';
import { eventsIn, finesIn, Ledger, withoutRepeats } from './ledger.mjs';

const erased = 'Zofia Quillfeather';
const kept = 'Marta Longbarrow';
const filter = { message: 'team.fine,entity.delete' };

const receiver = await new Receiver().start();
let clock;
const cluster = new BackedUpCluster({
  name: 'ledger',
  front: `webhooks {\nhosts = ["${receiver.host}"]\ntimeout = 2s\n}\nlimits { requests-per-second = 100000 }`,
  backup: 'every = 3s\nexpire-after-days = 90',
  environmentOf: id => (id === 2 ? clock.env : {})
});
const ledger = new Ledger(cluster);
const inFolder = name => path.join(cluster.folder, name);
const run = (...words) => cluster.run('', ...words);
const consumers = { subscriber: () => ledger.pulled, webhook: () => receiver.calls.map(x => x.event) };

let writer;
let subscriber;
/** The fines of the league `park` that its restore undoes. */
let undone;

/** Waits until the writer has had further commands acknowledged, so that each step happens under load. */
async function moreCommands() {
  const wanted = ledger.fines.town.length + 5;
  await Promise.race([writer, subscriber, eventually(() => ledger.fines.town.length >= wanted, 'more commands', 120000)]);
}

async function killAndRestart(id) {
  const ended = once(cluster.nodes.get(id), 'exit');
  cluster.kill(id);
  await ended;
  await moreCommands();
  cluster.startNode(id);
  await eventually(() => cluster.isReady(id), `node ${id} is ready again`, 60000);
  await moreCommands();
}

async function consumersHave(league) {
  for (const [name, events] of Object.entries(consumers)) {
    const hasLast = () => finesIn(withoutRepeats(events()), league).includes(ledger.fines[league].at(-1));
    await eventually(hasLast, `the ${name} has the last fine of ${league}`, 90000);
  }
}

/** The second of two further backups has begun after this call. */
async function scheduledBackup() {
  const wanted = cluster.backupCount() + 2;
  await eventually(() => cluster.backupCount() >= wanted, 'scheduled backups', 90000);
}

function assertMatchesLedger(exported) {
  const events = eventsIn(exported);
  assert.deepEqual(finesIn(events, 'town'), ledger.fines.town);
  assert.deepEqual(finesIn(events, 'park'), ledger.fines.park.filter(x => !undone.includes(x)));
  assert.ok(events.some(x => x.address === 'team/grace/ash'), 'the league in its grace period exists');
  assert.ok(exported.includes(kept) && !exported.includes(erased));
}

before(
  async () => {
    clock = new ShiftedClock(cluster.folder);
    mkdirSync(inFolder('by-hand'));
    await cluster.start();
    cluster.token = (await startLeague(cluster.base(1), await cluster.firstCode())).tokens.op;
    const squad = [erased, kept].map((name, i) => ({ name, shirt_number: i + 1 }));
    for (const league of ['town', 'park', 'grace'])
      await ledger.request('POST', `/v1/leagues/${league}.1/teams`, { team: 'ash', name: 'Ash', ...(league === 'park' && { squad }) });
    await ledger.request('POST', '/v1/pyramids/grace/deletion', { confirm: 'grace' });
    await ledger.request('POST', '/v1/subscriptions', { name: 'mirror', filter });
    await ledger.request('POST', '/v1/webhooks', { name: 'site', url: `${receiver.base}/site`, filter, private_data: true });
    await ledger.fine('town');
    await ledger.fine('park', 5);
    writer = ledger.keepFining('town');
    subscriber = ledger.keepPulling('mirror');
  },
  { timeout: 180000 }
);

after(async () => {
  ledger.isFining = ledger.isPulling = false;
  await Promise.allSettled([writer, subscriber]);
  receiver.stop();
  await cluster.stop();
});

test('a node is killed, and all nodes compact', async () => {
  await killAndRestart(1);
  await run('compact');
});

test('a person is erased after a backup', async () => {
  await run('backup', inFolder('by-hand'));
  const backedUp = ledger.fines.park.length;
  await ledger.fine('park', 5);
  undone = ledger.fines.park.slice(backedUp);
  await run('person', 'erase', '--league', 'park', '--name', erased, '--yes');
  await consumersHave('park');
});

test('one clock jumps a year ahead, and its node is killed and starts with it', async () => {
  clock.shift(year);
  await eventually(async () => /clock-in-doubt/.test(await run('nodes')), 'the clock is in doubt');
  await moreCommands();
  await killAndRestart(2);
  await scheduledBackup();
  clock.shift(0);
  await moreCommands();
});

test('a league is restored from the backup before the erasure, and another node is killed', async () => {
  await run('restore', inFolder('by-hand'), '--league', 'park', '--running', '--yes');
  // The notice is another entity's event, so a fine that follows at once could overtake it.
  for (const [name, events] of Object.entries(consumers))
    await eventually(() => withoutRepeats(events()).some(x => x.message === 'tenant.replaced'), `the ${name} has the notice`, 90000);
  await ledger.fine('park', 3);
  await killAndRestart(3);
  await ledger.fine('park', 3);
  await run('compact');
});

test('the cluster has stored every acknowledged command once, and in order', async () => {
  ledger.isFining = false;
  await writer;
  assertMatchesLedger(await run('export', '-'));
  await run('audit');
  assert.equal((await ledger.request('GET', '/v1/pyramids/grace/deletion')).stage, 'GRACE_PERIOD');
  for (const id of [1, 2, 3]) assert.deepEqual(tracesIn(inFolder(`node-${id}`), [erased, kept]), []);
  await eventually(async () => !/job-failing/.test(await run('nodes')), 'no job is failing');
});

test('the subscriber and the webhook got every command in order, and were told of the restore', async () => {
  await consumersHave('town');
  await consumersHave('park');
  for (const [name, received] of Object.entries(consumers)) {
    const events = withoutRepeats(received());
    for (const league of ['town', 'park']) assert.deepEqual(finesIn(events, league), ledger.fines[league], name);
    assert.deepEqual(events.filter(x => x.message !== 'team.fine').map(x => x.message), ['tenant.replaced'], name);
    const replaced = events.findIndex(x => x.message === 'tenant.replaced');
    assert.equal(finesIn(events.slice(0, replaced), 'park').at(-1), undone.at(-1), name);
  }
});

test('the scheduled backups restore the same data', async () => {
  await scheduledBackup();
  ledger.isPulling = false;
  await subscriber;
  await Promise.all([...cluster.nodes.values()].map(node => node.kill('SIGKILL') && once(node, 'exit')));
  assertMatchesLedger(cluster.restoreAndExport());
  assert.deepEqual(tracesIn(inFolder('restored'), [erased]), []);
});
