// `sandbox` as its operator runs it, with a script on standard input.
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync } from 'node:fs';
import path from 'node:path';
import { isSanitized } from '../../support/build_settings.mjs';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { freePorts } from '../../support/free_ports.mjs';

export const skip = isSanitized && 'the simulator needs a build without sanitizers';

/**
 * Makes backups of the demo league.
 * @param {string} program
 * @param {string} folder The working directory.
 * @param {...string[]} backups The arguments of each `backup` command.
 */
export async function backUpDemo(program, folder, ...backups) {
  const [port] = await freePorts(1, 0);
  const temporary = mkdtempSync(path.join(folder, 'demo-'));
  const demo = spawn(program, ['demo', '--listen', `127.0.0.1:${port}`], {
    env: { ...process.env, TMPDIR: temporary },
    stdio: ['ignore', 'pipe', 'inherit']
  });
  const ended = once(demo, 'close');
  try {
    await Promise.race([once(demo.stdout, 'data'), ended]);
    const data = path.join(temporary, readdirSync(temporary)[0]);
    for (const words of backups) execFileSync(program, ['backup', ...words, '--data-dir', data], { cwd: folder });
  } finally {
    demo.kill();
    await ended;
  }
}

/** Its answer marks the end of another command's output, and needs no cluster. */
const endMark = { line: 'help exit', answer: /^\{"command":"exit".*\n/mu };

export class Sandbox {
  /** Standard output and standard error, in order, as far as no command has taken them. */
  output = '';

  /**
   * @param {string} program
   * @param {string} folder Has its TMPDIR, and is its working directory.
   * @param {string[]} words
   * @param {Record<string, string>} [variables]
   */
  constructor(program, folder, words, variables = {}) {
    this.temporary = mkdtempSync(path.join(folder, 'tmp-'));
    const all = [program, 'sandbox', ...words, '--format', 'json', '--keep-going'];
    this.child = spawn('/bin/sh', ['-c', 'exec "$@" 2>&1', 'sh', ...all], {
      cwd: folder,
      env: { ...process.env, ...variables, TMPDIR: this.temporary },
      stdio: ['pipe', 'pipe', 'inherit']
    });
    this.child.stdout.setEncoding('utf8').on('data', x => (this.output += x));
    this.child.stdin.on('error', () => {});
    /** @type {Promise<number>} */
    this.ended = new Promise(done => this.child.once('close', done));
  }

  /** Waits for the shell, and sets `greeting`, `page`, `account` and `password`. */
  async opened() {
    this.greeting = await this.print('');
    const { page, account, password } = await this.must('sandbox status');
    return Object.assign(this, { page, account, password });
  }

  /** Everything that a line prints. */
  async print(line) {
    this.child.stdin.write(`${line}\n${endMark.line}\n`);
    await eventually(() => endMark.answer.test(this.output) || this.child.exitCode !== null, line, 300000);
    const end = endMark.answer.exec(this.output);
    assert.ok(end, `the sandbox has ended:\n${this.output}`);
    const text = this.output.slice(0, end.index);
    this.output = this.output.slice(end.index + end[0].length);
    return text;
  }

  /** The result of a command that must succeed. */
  async must(line) {
    const text = await this.print(line);
    assert.doesNotMatch(text, /^\w+: line \d+: /mu);
    return JSON.parse(text.trimEnd().split('\n').at(-1));
  }

  /** Waits until an effect that fits is listed, and returns it. */
  effect(fits) {
    return eventually(async () => (await this.must('sandbox effects')).effects.find(fits), `an effect ${fits}`);
  }

  /** Waits for the end, checks that no file is left, and returns the exit status. */
  async finished() {
    const status = await this.ended;
    assert.deepEqual(readdirSync(this.temporary), []);
    return status;
  }

  async stop() {
    this.child.kill();
    await this.ended;
  }
}
