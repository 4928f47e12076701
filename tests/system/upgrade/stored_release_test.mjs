// All that release 0.3.0 stored opens, and keeps a format that it reads until the upgrade is finished.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { after, test } from 'node:test';
import { password, Server } from '../../support/league/privacy_league.mjs';
import { RealCluster } from '../../support/cluster/real_cluster.mjs';
import { RealFront } from '../../support/front/real_front.mjs';
import { Receiver } from '../../support/front/webhook_receiver.mjs';
import { playedBy, settles, SmallLeague } from '../../support/league/small_leagues.mjs';
import { formatOf, unpack } from '../../support/league/stored_files.mjs';

const program = path.join(process.env.TOUCHLINE_BINARY_DIR, 'touchline');
const digest = text => createHash('sha256').update(text).digest('hex');

/** Digests of what release 0.3.0 prints for the demo league: its 644 events, and its first table. */
const released = {
  events: '13bb27547706a092865784272ccc7890bf6392933777261b572ca4a48b118c2b',
  table: '9e8e95ebde4af1d2552a6a88f5f4c436209d79750c65869192c588a485127fbe'
};
const getTable = 'send leaguetable.get league=millbrook.1 season=2026-27';
const getOakwood = 'send team.get league=millbrook.2 team=oakwood';
const erasedName = team => JSON.parse(team).squad.find(x => x.player === 'oakwood.13').name;

const receiver = await new Receiver().start();
after(() => receiver.stop());
const webhookSettings = `webhooks {\nhosts = ["${receiver.host}"]\n}`;

/** Uses a feature that release 0.3.0 does not have. */
async function addJsonWebhook(base) {
  const server = new Server(base);
  const user = 'millbrook/secretary';
  server.tokens[user] = (await server.must(undefined, 'POST', '/v1/tokens', { user, password: 'millbrook demo' })).token;
  await server.must(user, 'POST', '/v1/webhooks', { name: 'json', url: receiver.base, content_type: 'application/json' });
}

/** Unpacks the demo. `run` takes a command whose words have no spaces, and then any others. */
function demo(t) {
  const front = new RealFront('stored');
  t.after(() => front.stop());
  const { folder } = front;
  unpack('6b91ff90-demo', folder);
  const options = { cwd: folder, encoding: 'utf8', stdio: ['ignore', 'pipe', 'pipe'] };
  const run = (line, ...more) => execFileSync(program, [...line.split(' '), ...more], options);
  return { front, run, format: name => formatOf(path.join(folder, name)) };
}

test('the data directory is whole, and gets the new format and features together', async t => {
  const { front, run, format } = demo(t);
  const onData = line => run(`${line} --data-dir data`);
  assert.match(onData('upgrade check'), /1177 in 83 entities, all readable/u);
  assert.equal(digest(onData('export -')), released.events);
  assert.equal(digest(onData(getTable)), released.table);
  const [website] = JSON.parse(onData('send feed.subscriptions feed=tenant/millbrook')).subscriptions;
  assert.deepEqual([website.name, website.position], ['website', '228']);

  // The commands of 0.3.0 work meanwhile.
  onData('send team.create --id late league=millbrook.3 name=Late');
  onData('backup backups');
  onData('download millbrook again.league');
  onData('load again.league --replace --yes');
  onData('restore backups --league millbrook --running --yes');
  onData('person erase --league millbrook --id oakwood.12 --yes');
  onData('compact');
  writeFileSync(path.join(front.folder, 'server.conf'), `front {\n${webhookSettings}\n}\n`);
  await front.start('--config', 'server.conf');
  await assert.rejects(addJsonWebhook(front.base), /upgrade finish/u);
  await front.kill();
  assert.equal(format('data'), 7);

  onData('upgrade finish');
  assert.equal(format('data'), 9);
  await front.start('--config', 'server.conf');
  await addJsonWebhook(front.base);
  onData('compact');
  await front.kill();
  assert.equal(format('data'), 9);
  assert.equal(digest(onData(getTable)), released.table);
  assert.match(onData('audit'), /Everything adds up/u);
});

test('a suspension that a conceded walkover served before the upgrade stays served', async t => {
  const { front, run } = demo(t);
  const invitation = run('account create op --role operator --name Op --data-dir data').trim().split(/\s/u).at(-1);
  writeFileSync(path.join(front.folder, 'server.conf'), 'front {\nlimits { requests-per-second = 100000 }\n}\n');
  await front.start('--config', 'server.conf');
  const server = new Server(front.base);
  await server.must(undefined, 'POST', '/v1/accounts/op/activation', { invitation, password });
  await server.signIn('op');
  const league = await SmallLeague.create(server, 'vale', ['ash birch cedar elm', 'fir gorse']);
  const [first, second, third] = (await league.matches(1)).filter(playedBy('ash'));
  const concede = ({ number, home }) =>
    league.send('POST', league.path(1, '/results'), { number, score: { award: home === 'ash' ? 'TO_AWAY' : 'TO_HOME' } });
  const left = division => async () => (await league.send('GET', league.path(division, '/desk'))).suspensions.map(x => x.left);
  await league.result(1, first, 1, 0);
  await league.send('POST', league.path(1, '/suspensions'), { team: 'ash', name: 'Ann', number: first.number, matches: 3 });
  await concede(second);
  await settles(left(1), [2], 'the suspension before the upgrade');

  await front.kill();
  run('upgrade finish --data-dir data');
  await front.start('--config', 'server.conf');
  server.base = front.base;
  await concede(third);
  await league.move('ash', 2);
  await settles(left(2), [2], 'the suspension after another walkover and a move');
});

test('both backups are restored, with the later erasure', t => {
  const { run, format } = demo(t);
  assert.match(run('backup verify backups'), /1175 records of 83 entities in 2 backups/u);
  run('restore backups --data-dir latest');
  assert.equal(format('latest'), 9);
  assert.equal(digest(run('export - --data-dir latest')), released.events);
  assert.match(run('restore backups --data-dir first --at', '2026-12-30 03:22:39.111'), /Restored 1159 records/u);
  assert.equal(erasedName(run(`${getOakwood} --data-dir first`)), 'Removed player');
  assert.equal(digest(run(`${getTable} --data-dir first`)), released.table);
});

test('the league file is loaded', t => {
  const { run, format } = demo(t);
  assert.match(run('load millbrook.league --data-dir loaded'), /Loaded 1159 records/u);
  assert.equal(format('loaded'), 9);
  assert.equal(digest(run(`${getTable} --data-dir loaded`)), released.table);
  assert.match(run('audit --data-dir loaded'), /Everything adds up/u);
});

test('three killed, encrypted nodes go on, and all have the new format when the upgrade is finished', async t => {
  const edit = text =>
    text
      .replace('partitions = 6', 'partitions = 3\nencryption {\nkey-file = "storage.key"\n}')
      .replace(/id = (\d),/gu, (line, id) => `${line} zone = "${'abc'[id - 1]}",`);
  const cluster = new RealCluster({ name: 'stored', front: webhookSettings, edit });
  t.after(() => cluster.stop());
  unpack('6b91ff90-three', cluster.folder);
  const ids = [1, 2, 3];
  const run = line => cluster.run('', ...line.split(' '));
  const killAll = async () => {
    for (const id of ids) cluster.kill(id);
    await Promise.all(ids.map(id => once(cluster.nodes.get(id), 'exit')));
    return ids.map(id => formatOf(path.join(cluster.folder, `node-${id}`)));
  };

  await cluster.start(3);
  assert.equal(digest(await run(getTable)), released.table);
  assert.equal(JSON.parse(await run('send team.get league=sunday.1 team=last-one')).name, 'Last One');
  await run('send team.create --id late league=sunday.1 name=Late');
  await assert.rejects(addJsonWebhook(cluster.base(1)), /upgrade finish/u);
  assert.deepEqual(await killAll(), [8, 8, 8]);

  await cluster.start(3, cluster.ports);
  await run('upgrade finish');
  assert.deepEqual(await killAll(), [10, 10, 10]);

  await cluster.start(3, cluster.ports);
  await addJsonWebhook(cluster.base(1));
  assert.equal(JSON.parse(await run('send team.list league=sunday.1')).teams.length, 2);
  assert.match(await run('upgrade check'), /all readable/u);
  assert.match(await run('audit'), /Everything adds up/u);
});

test('the ID of a name without a key is the one that release 0.3.0 gave it', async t => {
  const { front } = demo(t);
  await front.start();
  const server = new Server(front.base);
  const user = 'millbrook/secretary';
  const { token } = await server.must(undefined, 'POST', '/v1/tokens', { user, password: 'millbrook demo' });
  server.tokens[user] = token;
  const { person } = await server.must(user, 'GET', '/v1/pyramids/millbrook/people/red-lion.1');
  assert.deepEqual(person.ids, ['red-lion.1', 'name-f4b884f6c68f']);
});
