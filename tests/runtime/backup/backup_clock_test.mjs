// Backups of real servers whose clocks jump and are corrected.
import assert from 'node:assert/strict';
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { after, describe, test } from 'node:test';
import { ShiftedClock, day, hour, year } from '../../support/cluster/shifted_clock.mjs';
import { freePorts } from '../../support/free_ports.mjs';
import { eventually } from '../../support/cluster/real_cluster.mjs';

const program = path.join(process.env.TOUCHLINE_BINARY_DIR ?? '', 'touchline');
const top = fs.mkdtempSync(path.join(os.tmpdir(), 'touchline-backup-clock-'));
/** @type {import('node:child_process').ChildProcess[]} */
const started = [];
const timeoutMs = 120000;

after(() => {
  for (const x of started) x.kill('SIGKILL');
  fs.rmSync(top, { recursive: true, force: true });
});

/** Nodes that each have their own clock. Commands use the first node's. */
class Nodes {
  folder = fs.mkdtempSync(path.join(top, 'nodes-'));
  /** @type {ShiftedClock[]} */
  clocks = [];
  /** @type {import('node:child_process').ChildProcess[]} */
  processes = [];
  clock = new ShiftedClock(top);
  copies = 0;

  /** @param {number} count @param {string} [schedule] The settings of the section `backup`. */
  static async start(count, schedule) {
    const out = new Nodes();
    const ports = await freePorts(count, 0);
    const nodes = ports.map(
      (port, i) => `{id = ${i + 1}, host = "127.0.0.1", port = ${port}, data-directory = "n${i + 1}"}`
    );
    fs.writeFileSync(
      path.join(out.folder, 'nodes.conf'),
      `cluster {\nname = "trial"\nnodes = [${nodes.join(',\n')}]\n}\ntouchline {\npartitions = 3\n}\n` +
        (schedule ? `backup {\nfolder = "backups"\n${schedule}\n}\n` : '')
    );
    out.clocks = ports.map((_, i) => (i === 0 ? out.clock : new ShiftedClock(top)));
    await out.resume();
    return out;
  }

  async resume() {
    this.processes = this.clocks.map((clock, i) => {
      const log = fs.openSync(path.join(this.folder, 'log'), 'a');
      const words = ['node', '--config', 'nodes.conf', '--id', String(i + 1)];
      return spawn(program, words, { cwd: this.folder, env: clock.env, stdio: ['ignore', log, log] });
    });
    started.push(...this.processes);
    const isReady = async () => (await this.attempt('audit --config nodes.conf')).status === 0;
    await eventually(isReady, 'the nodes answer', timeoutMs);
  }

  stop() {
    return Promise.all(this.processes.map(x => x.kill() && once(x, 'exit')));
  }

  log() {
    return fs.readFileSync(path.join(this.folder, 'log'), 'utf8');
  }

  /**
   * @param {string} line The arguments, separated by spaces.
   * @returns {Promise<{status: unknown, text: string}>}
   */
  attempt(line) {
    return new Promise(done =>
      execFile(program, line.split(' '), { cwd: this.folder, env: this.clock.env }, (error, out, errors) =>
        done({ status: error ? error.code : 0, text: error ? out + errors : out })
      )
    );
  }

  /** @param {string} line */
  async run(line) {
    const { status, text } = await this.attempt(line);
    assert.equal(status, 0, `${line}: ${text}`);
    return text;
  }

  /** @param {string} team */
  add(team, league = 'town.1') {
    return this.run(`send team.create league=${league} team=${team} name=${team} --id ${team} --config nodes.conf`);
  }

  backUp() {
    return this.run('backup backups --config nodes.conf');
  }

  /** @returns {Promise<{number: number, moment_ms: number, earliest_ms: number, file: string}[]>} */
  async list() {
    const { status, text } = await this.attempt('backup list backups --format json');
    return status === 0 ? JSON.parse(text) : [];
  }

  /** Waits for a backup that begins after this call and is dated `seconds` ahead of the real time. */
  nextBackup(seconds = 0, sinceMs = Date.now()) {
    const isMade = async () => {
      const dateMs = ((await this.list()).at(-1)?.moment_ms ?? NaN) - seconds * 1000;
      return dateMs >= sinceMs && dateMs <= Date.now();
    };
    return eventually(isMade, `a backup with a clock error of ${seconds} s`, timeoutMs);
  }

  /** The teams in a restore. */
  async restored(moment = '') {
    const copy = `copy-${++this.copies}`;
    await this.run(`restore backups --data-dir ${copy}${moment && ` --at ${moment}`}`);
    const events = await this.run(`export - --data-dir ${copy}`);
    return [...new Set([...events.matchAll(/"team\/\w+\/(\w+)"/g)].map(x => x[1]))].sort().join(' ');
  }
}

const now = () => new Date().toISOString();

describe('backups under a wrong clock', { concurrency: 2 }, () => {
  for (const seconds of [year, -hour])
    test(`a clock error of ${seconds} s leaves no command out, and every real time can be restored`, async () => {
      const nodes = await Nodes.start(1);
      await nodes.add('ash');
      await nodes.backUp();
      await nodes.add('box');
      const before = now();
      nodes.clock.shift(seconds);
      await nodes.add('elm');
      // Nothing else is ever written to this league.
      await nodes.add('fir', 'city.1');
      if (seconds < 0) {
        await nodes.backUp();
        assert.equal(await nodes.restored(), 'ash box elm fir');
      }
      nodes.clock.shift(0);
      await nodes.add('oak');
      const later = now();
      await nodes.add('yew');
      const sinceMs = Date.now();
      await nodes.backUp();
      await nodes.stop();
      await nodes.nextBackup(0, sinceMs);
      await nodes.run('backup verify backups');
      assert.equal(await nodes.restored(), 'ash box elm fir oak yew');
      assert.equal(await nodes.restored(later), 'ash box elm fir oak');
      assert.equal(await nodes.restored(before), 'ash box');
    });

  test('a backup from the future expires nothing and claims no time', async () => {
    const nodes = await Nodes.start(1);
    await nodes.add('ash');
    const before = now();
    await nodes.backUp();
    await nodes.add('elm');
    await nodes.stop();
    nodes.clock.shift(year);
    const expire = () => nodes.run('backup expire backups --after-days 90');
    assert.match(await expire(), /^No further[^]*--before/);
    await nodes.run('backup backups --data-dir n1');
    assert.match(await expire(), /^No further/);
    nodes.clock.shift(0);
    const later = now();
    for (const line of ['backup verify backups', `restore backups --data-dir none --at ${later}`]) {
      const { status, text } = await nodes.attempt(line);
      assert.equal(status, 1);
      assert.match(text, /date of backup 2, .* is in the future/);
    }
    assert.equal(await nodes.restored(), 'ash elm');
    await nodes.run('backup backups --data-dir n1');
    await nodes.run('backup verify backups');
    assert.equal(await nodes.restored(later), 'ash elm');
    assert.equal(await nodes.restored(before), 'ash');
  });

  test('a daily schedule follows each correction, also over a restart, and expires nothing', async () => {
    const nodes = await Nodes.start(1, 'every = 24h\nexpire-after-days = 90');
    await nodes.nextBackup(0, 0);
    await nodes.add('ash');
    const before = now();
    /** @param {number} seconds */
    const shift = seconds => {
      const sinceMs = Date.now();
      nodes.clock.shift(seconds);
      return nodes.nextBackup(seconds, sinceMs);
    };
    await shift(year);
    await shift(0);
    assert.match(nodes.log(), /backup 2 in .* is dated in the future/);
    await nodes.add('elm');
    await shift(10 * year);
    await nodes.stop();
    nodes.clock.shift(0);
    const sinceMs = Date.now();
    await nodes.resume();
    await nodes.nextBackup(0, sinceMs);
    await shift(-year);
    await shift(0);
    await nodes.stop();
    assert.deepEqual((await nodes.list()).map(x => x.earliest_ms), [0, 0, 0, 0, 0, 0, 0]);
    assert.equal(await nodes.restored(before), 'ash');
    assert.equal(await nodes.restored(), 'ash elm');
  });

  test('a backup from the future is not fresh while new backups fail', async () => {
    const nodes = await Nodes.start(1);
    const at = (/** @type {string} */ name) => path.join(nodes.folder, name);
    await nodes.stop();
    // A node refuses to continue backups that have more than its data.
    fs.cpSync(at('n1'), at('older'), { recursive: true });
    await nodes.resume();
    await nodes.add('ash');
    await nodes.stop();
    for (const seconds of [-3 * day, year]) {
      nodes.clock.shift(seconds);
      await nodes.run('backup backups --data-dir n1');
    }
    fs.rmSync(at('n1'), { recursive: true });
    fs.renameSync(at('older'), at('n1'));
    nodes.clock.shift(0);
    const [port] = await freePorts(1, 5);
    fs.appendFileSync(at('nodes.conf'), `backup {\nfolder = "backups"\n}\nfront {\nlisten = "127.0.0.1:${port}"\n}\n`);
    await nodes.resume();
    const isStale = async () => {
      const metrics = await fetch(`http://127.0.0.1:${port}/metrics`).then(x => x.text(), String);
      return Number(/^touchline_backup_age_seconds (\d+)/m.exec(metrics)?.[1]) >= 3 * day;
    };
    await eventually(isStale, 'the age is that of the first backup', timeoutMs);
    await nodes.stop();
  });

  test('three nodes that share a folder go on while one of their clocks is wrong', async () => {
    const nodes = await Nodes.start(3, 'every = 1s\nkeep = 2\nexpire-after-days = 90');
    await nodes.add('ash');
    const before = now();
    await nodes.nextBackup();
    for (const [team, seconds] of Object.entries({ elm: year, fir: -year, oak: 0 })) {
      nodes.clocks[1]?.shift(seconds);
      await nodes.add(team, `${team}.1`);
      await nodes.nextBackup();
    }
    await nodes.stop();
    assert.equal(await nodes.restored(), 'ash elm fir oak');
    assert.equal(await nodes.restored(before), 'ash');
  });
});
