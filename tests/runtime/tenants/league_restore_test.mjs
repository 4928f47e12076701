// One league is restored from a backup into a cluster of three real nodes, while another is in use.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import path from 'node:path';
import { after, before, test } from 'node:test';
import { Server } from '../../support/league/privacy_league.mjs';
import { TownLeague, year } from '../../support/league/town_league.mjs';
import { eventually, RealCluster } from '../../support/cluster/real_cluster.mjs';

const cluster = new RealCluster({ name: 'restore', front: 'limits { requests-per-second = 100000 }' });
const backups = path.join(cluster.folder, 'backups');
const restore = ['restore', backups, '--league', 'town.1', '--running'];
let server, town, other, saved;

const result = (league, number) =>
  league.send('POST', `${league.at(1)}/results`, { number, score: { home: number, away: 0 } });
const table = () => server.ask('op', 'GET', `${town.at(1)}/table`);

before(async () => {
  await cluster.start(3);
  const password = 'a whole sentence here';
  await cluster.account('op', 'operator', password);
  await cluster.actAs('op', password);
  server = new Server(cluster.base(1));
  server.tokens.op = cluster.token;
  [town, other] = await Promise.all(['town', 'other'].map(x => new TownLeague(server, x).create()));
  await result(town, 1);
  saved = await table();
  await cluster.run('', 'backup', backups);
  await result(town, 2);
});

after(() => cluster.stop());

test('nothing changes without confirmation', async () => {
  const present = await table();
  await assert.rejects(cluster.run('', ...restore), /download town FILE[^]*Nothing was changed/);
  const unknownLeague = restore.map(word => (word === 'town.1' ? 'nowhere' : word));
  await assert.rejects(cluster.run('', ...unknownLeague, '--yes'), /no records/);
  assert.deepEqual(await table(), present);
});

test('a restore survives the death of the command and of a node', async () => {
  const loading = new AbortController();
  let changes = 0;
  const load = (async () => {
    for (; !loading.signal.aborted; ++changes) {
      await other.send('PATCH', '/v1/pyramids/other', { settings: { name: `Name ${changes}` } });
    }
  })();
  const first = cluster.begin(...restore, '--yes');
  while ((await table()).status !== 409) assert.equal(first.exitCode, null, first.errors);
  first.kill('SIGKILL');
  await first.ended;
  assert.match((await table()).text, /is being loaded/);
  const isLocked = async target => (await server.ask('op', 'GET', target)).status === 409;
  const downloads = ['/v1/leagues/town/data', '/v1/pyramids/town/money/accounts.xlsx'];
  for (const target of [`${town.at(1)}/history`, `${town.season}/history`, ...downloads])
    await eventually(() => isLocked(target), target);

  const second = cluster.run('', ...restore, '--yes');
  cluster.kill(3);
  await second.catch(() => cluster.run('', ...restore, '--yes'));
  loading.abort();
  await load;
  assert.deepEqual(await table(), saved);
  assert.equal((await other.get('/v1/pyramids/other/league')).settings.name, `Name ${changes - 1}`);
  cluster.startNode(3);
  await eventually(() => cluster.isReady(3), 'the node is back', 60000);
  await result(town, 2);
  await cluster.run('', 'audit');
});

test('a deleted league comes back', async () => {
  const present = await table();
  await cluster.run('', 'backup', backups);
  const list = spawnSync(cluster.program, ['backup', 'list', backups, '--format', 'json']);
  const moment = new Date(JSON.parse(list.stdout).at(-1).moment_ms).toISOString().slice(0, -1).replace('T', ' ');
  await town.send('POST', '/v1/pyramids/town/deletion', { confirm: 'town', grace_days: 0 });
  await eventually(async () => (await town.get('/v1/pyramids/town/deletion')).stage === 'NO_DELETION', 'the deletion');
  await cluster.run('', 'backup', backups);
  await assert.rejects(cluster.run('', ...restore, '--yes'), /had been deleted.*--at/);
  await cluster.run('', ...restore, '--yes', '--at', moment);
  assert.deepEqual(await table(), present);
  await town.createCup('ash bay cove dale', [7, 8]);
  const { leagues } = await town.get('/v1/leagues');
  assert.deepEqual(leagues.find(x => x.league === 'town.1').seasons, [year]);
});
