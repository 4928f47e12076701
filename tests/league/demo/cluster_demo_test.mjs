// `touchline demo --cluster`, with its real processes.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { describe, test } from 'node:test';
import { builtProgram } from '../../support/built_program.mjs';
import { RealCluster, eventually } from '../../support/cluster/real_cluster.mjs';
import { outputOf, runProgram } from '../../support/machine.mjs';

const program = builtProgram('touchline');
const arsenal = 'team/england/arsenal-fc';

/** A demo that is started from an empty folder, and has a TMPDIR of its own. */
class ClusterDemo {
  output = '';

  /** @param {import('node:test').TestContext} t */
  constructor(t) {
    this.folder = mkdtempSync(path.join(os.tmpdir(), 'touchline-cluster-demo-'));
    this.temporary = path.join(this.folder, 'tmp');
    mkdirSync(this.temporary);
    t.after(async () => {
      this.child?.kill('SIGKILL');
      await eventually(() => this.processes().length === 0, 'the processes end');
      rmSync(this.folder, { recursive: true, force: true });
    });
  }

  /**
   * @param {string[]} command
   * @param {Record<string, string>} [variables]
   */
  spawn([file, ...words], variables = {}) {
    const env = { ...process.env, TMPDIR: this.temporary, ...variables };
    this.child = spawn(file, words, { cwd: this.folder, env });
    for (const stream of [this.child.stdout, this.child.stderr]) stream.on('data', x => (this.output += x));
    this.ended = new Promise(done => this.child.once('close', done));
  }

  /** Starts it and waits for its instructions. */
  async start(pace, { file = program, variables = {} } = {}) {
    this.spawn([file, 'demo', '--cluster', '--pace', String(pace)], variables);
    await this.prints(/Press Ctrl-C to stop/u);
  }

  /** @param {RegExp} pattern */
  async prints(pattern) {
    const isOver = () => this.child.exitCode !== null && this.child.stdout.closed;
    await eventually(() => pattern.test(this.output) || isOver(), String(pattern), 180000);
    assert.match(this.output, pattern);
  }

  /** Runs a line in the shell, which must find the demo without any option. */
  shell(line, ...options) {
    return outputOf(program, ['shell', ...options], { cwd: this.folder, input: `${line}\n` });
  }

  /** The ids of the processes that have inherited this demo's TMPDIR. */
  processes() {
    const isOurs = id => {
      try {
        return readFileSync(`/proc/${id}/environ`, 'utf8').includes(`TMPDIR=${this.temporary}\0`);
      } catch {
        return false;
      }
    };
    return readdirSync('/proc').filter(x => /^\d+$/u.test(x) && isOurs(x));
  }

  async endsWith(status) {
    assert.equal(await this.ended, status, this.output);
    assert.deepEqual(this.processes(), []);
    assert.deepEqual(readdirSync(this.temporary), []);
  }
}

describe('the cluster demo', { concurrency: 2 }, () => {
  test('ends with the undisturbed tables after a failed actor and two killed nodes', async t => {
    const demo = new ClusterDemo(t);
    await demo.start(100);
    assert.match(await demo.shell('help'), /^ +fail .*\n +kill /mu);

    // Moving its partition unloads the actor.
    await demo.shell(`pin ${arsenal} 2`);
    const restart = JSON.parse(await demo.shell(`fail ${arsenal}`, '--format', 'json'));
    assert.equal(restart.has_restarted, true);
    assert.ok(restart.snapshot_position > 0);
    assert.ok((await demo.shell('supervisors')).includes(arsenal));
    // A snapshot does not depend on when an actor was created, or on whether it was in memory then.
    await demo.shell('send team.create league=town.1 name=ash');
    assert.match(await demo.shell('fail team/town/ash'), /restarted it from its snapshot/u);
    // Nothing sends messages to this one.
    const account = 'identity/england/arsenal-fc';
    await demo.shell(`passivate ${account}`).catch(error => assert.match(error.message, /not in memory/u));
    assert.match(await demo.shell(`fail ${account}`), /Its supervisor restarted it/u);
    await assert.rejects(demo.shell('fail team/england/nobody'), /no actor team\/england\/nobody/u);
    await assert.rejects(demo.shell('kill 4'), /There is no node 4/u);

    await demo.shell('kill 1');
    await demo.prints(/node-1 is down[^]*matches played/u);
    await assert.rejects(demo.shell('kill 1'), /Node 1 is not running/u);
    await demo.shell('kill 2');
    await demo.prints(/node-2 is down[^]*node-1 has been restarted[^]*matches played/u);
    await demo.prints(/All tables are identical/u);
    await demo.endsWith(0);
    assert.equal(demo.output.match(/won by .* identical$/gmu).length, 4);
  });

  test('fails if a table differs from that of the undisturbed run', async t => {
    const demo = new ClusterDemo(t);
    await demo.start(400);
    // The nodes go on, but the season cannot end before the deduction.
    demo.child.kill('SIGSTOP');
    await demo.shell(
      'send table.adjust league=england.1 season=2018-19 team=arsenal-fc points=-1 date=2018-09-01 reason=test'
    );
    demo.child.kill('SIGCONT');
    await demo.endsWith(1);
    assert.match(demo.output, /^Premier League .* DIFFERENT\nChampionship .* identical$/mu);
    assert.match(demo.output, /The tables differ/u);
  });

  test('needs only the program, ignores settings of a real server, and cleans up when interrupted', async t => {
    const demo = new ClusterDemo(t);
    const file = path.join(demo.folder, 'touchline');
    copyFileSync(program, file);
    const variables = { TOUCHLINE_DATA_DIRECTORY: path.join(demo.folder, 'real') };
    await demo.start(1, { file, variables });
    assert.equal(demo.processes().length, 5, 'the demo, its launcher and three nodes');

    const active = async kind => (await demo.shell(`top ${kind}/*`)).match(/([\d.]+) messages\/s/u)[1] > 0;
    for (const kind of [
      'fixture-manager',
      'stats-manager',
      'team',
      'team-manager',
      'sponsor-manager',
      'transfer-manager'
    ])
      await eventually(() => active(kind), `${kind} gets messages`);

    const [, account, password] = /as "(.+)" with the password "(.+)"/u.exec(demo.output);
    const pages = demo.output.match(/http:\/\/127\.0\.0\.1:\d+\/\S*/gu);
    assert.equal(new Set(pages).size, 3);
    for (const page of pages) {
      assert.equal((await fetch(page)).status, 200);
      const reply = await fetch(new URL(`/v1/accounts/${account}/tokens`, page), {
        method: 'POST',
        headers: { 'Content-Type': 'application/json' },
        body: JSON.stringify({ password })
      });
      const headers = { Authorization: `Bearer ${(await reply.json()).token}` };
      assert.equal((await fetch(new URL('/v1/cluster/supervisors', page), { headers })).status, 200);
    }

    demo.child.kill('SIGINT');
    await demo.endsWith(130);
    assert.deepEqual(readdirSync(demo.folder).sort(), ['tmp', 'touchline']);
  });

  test('cleans up when it is killed', async t => {
    const demo = new ClusterDemo(t);
    await demo.start(1);
    demo.child.kill('SIGKILL');
    await eventually(() => demo.processes().length === 0, 'the nodes end');
    assert.deepEqual(readdirSync(demo.temporary), []);
  });

  test('stays up after the season in a terminal, until Ctrl-C', async t => {
    const demo = new ClusterDemo(t);
    demo.spawn(['script', '-qec', `exec '${program}' demo --cluster --pace 10000`, '/dev/null']);
    await demo.prints(/All tables are identical[^]*still running/u);
    assert.match(await demo.shell('table england.1 2018-19'), /Arsenal FC +38/u);
    demo.child.stdin.write('\x03');
    await demo.endsWith(0);
  });

  test('has no controls on an ordinary cluster, even one with its name', async t => {
    const cluster = new RealCluster({ name: 'demo' });
    t.after(() => cluster.stop());
    await cluster.start(1);
    assert.doesNotMatch(await cluster.run('help\n', 'shell'), /^ +(?:fail|kill) /mu);
    await assert.rejects(cluster.run('kill 1\n', 'shell'), /command/u);
    await assert.rejects(cluster.run(`fail ${arsenal}\n`, 'shell'), /command/u);
  });

  test('refuses options that do not go together', async () => {
    for (const options of ['--pace 5', '--cluster --pace 0', '--cluster --listen 127.0.0.1:8080'])
      assert.equal((await runProgram(program, ['demo', ...options.split(' ')])).status, 2, options);
  });
});
