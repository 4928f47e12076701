// A front on a data directory of its own, as somebody starts it who has never seen the program.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { machine, runProgram } from '../machine.mjs';
import { eventually, pause } from '../cluster/real_cluster.mjs';

const program = path.join(process.env.TOUCHLINE_BINARY_DIR, 'touchline');

export class RealFront {
  constructor(name = 'office', of = program) {
    this.program = of;
    this.folder = mkdtempSync(path.join(os.tmpdir(), `touchline-${name}-`));
    this.data = path.join(this.folder, 'data');
    this.said = '';
    this.environment = process.env;
  }

  /** Begins, or begins again on the same data and the same port. */
  async start(...more) {
    this.port ??= (await machine.freePorts(1, 0))[0];
    this.base = `http://127.0.0.1:${this.port}`;
    this.child = machine.spawn(
      this.program,
      await this.serverWords(more),
      { stdio: ['ignore', 'ignore', 'pipe'], cwd: this.folder, env: this.environment }
    );
    this.child.stderr.on('data', x => (this.said += x));
    await eventually(
      async () => (await fetch(this.base + '/readyz').catch(() => null))?.ok,
      `the front is ready: ${this.said}`
    );
  }

  serverWords(more) {
    return ['front', '--data-dir', this.data, '--listen', `127.0.0.1:${this.port}`, ...more];
  }

  /** The options with which a command reaches the server. */
  commandOptions() {
    return ['--data-dir', this.data];
  }

  /** Where the first account is made, as the start says it. */
  firstLink() {
    return eventually(() => /http:\S+\/#\/first\/\S+/.exec(this.said)?.[0], 'the first code');
  }

  /** Runs a command about the same data directory, while the front runs. */
  run(input, ...words) {
    return runProgram(this.program, [...words, ...this.commandOptions()], { input, cwd: this.folder });
  }

  /** Runs a command that must succeed, and returns its output. */
  async mustRun(...words) {
    const { status, output, errors } = await this.run('', ...words);
    assert.equal(status, 0, output + errors);
    return output;
  }

  async kill() {
    const ended = new Promise(done => this.child.once('close', done));
    this.child.kill('SIGKILL');
    await ended;
  }

  async stop() {
    this.child?.kill('SIGKILL');
    await pause(100);
    rmSync(this.folder, { recursive: true, force: true });
  }
}
