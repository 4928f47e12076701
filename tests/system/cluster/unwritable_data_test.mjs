// Servers whose data files are lost, or whose disk is full, can still be inspected and backed up.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { describe, test } from 'node:test';
import { FaultyServer, program, run } from '../../league/alerts/faulty_server.mjs';
import { eventually, RealCluster } from '../../support/cluster/real_cluster.mjs';

const lostFiles = 'touchline_troubles{trouble="data-files-lost"}';
const noMount = 'needs the right to mount a tmpfs';

/** Runs commands with one configuration, and remembers which teams were acknowledged. */
class Operator {
  constructor(folder, config) {
    Object.assign(this, { folder, config, teams: [] });
  }

  async run(...words) {
    return (await run(program, [...words, '--config', this.config])).stdout;
  }

  async addTeam(name) {
    await this.run('send', 'team.create', 'league=town.1', `name=${name}`, '--id', name);
    this.teams.push(name);
  }

  async checkBackup() {
    await this.run('backup', this.file('backup'));
    await this.checkCopy('restore', this.file('backup'));
  }

  async checkDownload() {
    await this.run('download', 'town', this.file('league'));
    await this.checkCopy('load', this.file('league'));
  }

  /** Checks that a backup or a league's file has every acknowledged team. */
  async checkCopy(command, source) {
    const directory = ['--data-dir', this.file(command)];
    await run(program, [command, source, ...directory]);
    const { stdout } = await run(program, ['send', 'team.list', 'league=town.1', ...directory]);
    for (const name of this.teams) assert.ok(stdout.includes(`"${name}"`), `${name} is missing after ${command}`);
  }

  file(name) {
    return path.join(this.folder, name);
  }
}

/** Each gets the data directory, and an earlier copy of it. */
const accidents = {
  'the directory is deleted': data => fs.rmSync(data, { recursive: true }),
  'data.mdb is deleted': data => fs.rmSync(`${data}/data.mdb`),
  'the directory is swapped for an earlier copy': (data, copy) => {
    fs.rmSync(data, { recursive: true });
    fs.renameSync(copy, data);
  }
};

describe('unwritable data', { concurrency: 2 }, () => {
  for (const command of ['front', 'node']) {
    for (const [name, happen] of Object.entries(accidents))
      test(`${command}: ${name}`, async t => {
        const server = await FaultyServer.create(t, command);
        const operator = new Operator(server.folder, server.config);
        await server.start();
        await operator.addTeam('Ash');
        await run('cp', ['-a', server.file('disk/data'), server.file('copy')]);
        await operator.addTeam('Birch');
        happen(server.file('disk/data'), server.file('copy'));
        await assert.rejects(operator.addTeam('Cedar'), /while it was in use/);
        await operator.checkBackup();
        await server.untilMetric(lostFiles, 1);
        assert.equal((await server.get('/readyz')).status, 503);
        assert.match((await server.untilEmail('The data files were deleted or replaced')).text, /data\.mdb/);
      });

    test(`${command}: the directory is moved away and back`, async t => {
      const server = await FaultyServer.create(t, command);
      const operator = new Operator(server.folder, server.config);
      await server.start();
      fs.renameSync(server.file('disk/data'), server.file('moved'));
      await server.untilMetric(lostFiles, 1);
      assert.notEqual(await server.launch().ended, 0, 'a second server must not start empty');
      fs.renameSync(server.file('moved'), server.file('disk/data'));
      await server.until(async () => (await server.get('/readyz')).ok, 'the server is ready again');
      await operator.addTeam('Ash');
    });

    test(`${command}: the disk fills up`, async t => {
      const server = await FaultyServer.create(t, command);
      if (!server.mountDisk()) return t.skip(noMount);
      const operator = new Operator(server.folder, server.config);
      await server.start();
      await operator.addTeam('Ash');
      server.fillDisk();
      await server.failToWrite();
      await operator.checkBackup();
      await operator.checkDownload();
    });

    test(`${command}: the server starts on a full disk`, async t => {
      const server = await FaultyServer.create(t, command);
      if (!server.mountDisk()) return t.skip(noMount);
      const operator = new Operator(server.folder, server.config);
      await server.start();
      await operator.addTeam('Ash');
      // Without free pages in its data file, the server cannot even record its start.
      await operator.run('compact');
      await server.stop('SIGKILL');
      fs.rmSync(server.file('disk/data/door'), { force: true });
      server.fillDisk();
      server.child = server.launch();
      await server.untilEmail('The disk is full');
      assert.match(await operator.run('shell', '-c', 'nodes'), /no space/);
      await operator.checkBackup();

      server.freeDisk();
      await server.until(async () => (await server.get('/readyz'))?.ok, 'the server is ready');
      await operator.addTeam('Birch');
      if (command === 'front') await server.until(() => fs.existsSync(server.file('disk/data/door')), 'the file');
    });
  }

  test('a cluster carries on without one node, and can be backed up without any', async t => {
    const cluster = new RealCluster({ name: 'lost-files' });
    t.after(() => cluster.stop());
    await cluster.start(3);
    await cluster.untilFormed();
    const operator = new Operator(cluster.folder, cluster.configuration);
    const data = id => path.join(cluster.folder, `node-${id}`);
    await operator.addTeam('Ash');
    fs.rmSync(`${data(1)}/journal`);
    await eventually(async () => !(await cluster.isReady(1)), 'node 1 is not ready');
    // Node 1 will lack this team, so the backup must read the others.
    await operator.addTeam('Birch');
    await eventually(async () => (await cluster.isReady(2)) && cluster.isReady(3), 'the others are ready');
    for (const id of [1, 2, 3]) fs.rmSync(data(id), { recursive: true });
    for (const id of [2, 3]) await eventually(async () => !(await cluster.isReady(id)), `node ${id} is not ready`);
    await operator.checkBackup();
  });
});
