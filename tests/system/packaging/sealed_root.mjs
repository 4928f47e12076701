// Runs programs as process 1 and as a normal user, in a read-only root that has only what a test puts there.
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { after } from 'node:test';
import { eventually } from '../../support/cluster/real_cluster.mjs';

assert.ok(process.env.TOUCHLINE_OWN_NETWORK, 'run this test with tests/system/packaging/own_network');
// A server that inherited this variable would warn that it is not a known setting.
delete process.env.TOUCHLINE_OWN_NETWORK;

export const work = fs.mkdtempSync(path.join(os.tmpdir(), 'touchline-roots-'));
const running = new Set();
after(async () => {
  await Promise.all([...running].map(x => x.stop('SIGKILL')));
  fs.rmSync(work, { recursive: true, force: true });
});

/** A new folder that belongs to `user`, which is "UID:GID". */
export function folderOf(user) {
  const folder = fs.mkdtempSync(path.join(work, 'volume-'));
  execFileSync('chown', [user, folder]);
  return folder;
}

export const quoted = words => words.map(x => `'${x.replaceAll("'", "'\\''")}'`).join(' ');

export class Process {
  text = '';

  /** With `isWrapped`, the program of interest is the command's only child. */
  constructor([command, ...words], { isWrapped, ...options } = {}) {
    this.isWrapped = isWrapped;
    this.child = spawn(command, words, options);
    for (const x of [this.child.stdout, this.child.stderr]) x.setEncoding('utf8').on('data', y => (this.text += y));
    running.add(this);
    this.ended = new Promise(done => this.child.once('close', done)).finally(() => running.delete(this));
  }

  get pid() {
    return this.isWrapped ? Number(execFileSync('pgrep', ['-P', `${this.child.pid}`])) : this.child.pid;
  }

  async until(isTrue) {
    const check = async () => (await isTrue()) || assert.ok(running.has(this), 'the process has ended');
    return await eventually(check, 'the process', 180_000).catch(why => assert.fail(`${why.message}\n${this.text}`));
  }

  prints(pattern) {
    return this.until(() => pattern.exec(this.text));
  }

  ready(port = 8080) {
    return this.until(async () => (await fetch(`http://127.0.0.1:${port}/readyz`).catch(() => null))?.ok);
  }

  /** Waits for a successful end, and returns everything that was printed. */
  async output() {
    assert.equal(await this.ended, 0, this.text);
    return this.text;
  }

  stop(signal = 'SIGTERM') {
    try {
      if (running.has(this)) process.kill(this.pid, signal);
    } catch {
      // The wrapped program has just ended, or has not started yet.
      this.child.kill('SIGKILL');
    }
    return this.ended;
  }
}

export class SealedRoot {
  /** `defaults` are options of `command`. */
  constructor(folder, defaults) {
    this.folder = folder;
    this.defaults = defaults;
    for (const x of ['dev', 'proc', 'tmp']) fs.mkdirSync(this.file(x), { recursive: true });
  }

  file(name) {
    return path.join(this.folder, name);
  }

  write(name, content) {
    fs.mkdirSync(path.dirname(this.file(name)), { recursive: true });
    fs.rmSync(this.file(name), { force: true });
    fs.writeFileSync(this.file(name), content);
  }

  withDefaults(options = {}) {
    const merged = key => ({ ...this.defaults[key], ...options[key] });
    return { cwd: '/', ...this.defaults, ...options, env: merged('env'), volumes: merged('volumes') };
  }

  /** The options are `user`, `cwd`, `env`, and `volumes`, which maps paths in the root to folders outside. */
  command(words, options) {
    const { user, cwd, env, volumes } = this.withDefaults(options);
    const [uid, gid] = user.split(':');
    const enter = ['/usr/bin/unshare', '--root', this.folder, '--wd', cwd, '--setuid', uid, '--setgid', gid];
    for (const x of Object.keys(volumes)) fs.mkdirSync(this.file(x), { recursive: true });
    const lines = [
      ['mount', '-o', 'bind,ro', this.folder, this.folder],
      ['mount', '-t', 'proc', 'proc', this.file('proc')],
      ['mount', '-t', 'tmpfs', '-o', 'mode=755', 'tmpfs', this.file('dev')],
      ['cp', '-a', '/dev/null', '/dev/urandom', this.file('dev')],
      ...Object.entries(volumes).map(([to, from]) => ['mount', '--bind', from, this.file(to)]),
      ['exec', 'env', '-i', ...Object.entries(env).map(x => x.join('=')), ...enter, ...words]
    ];
    return ['unshare', '--mount', '--pid', '--fork', 'sh', '-ec', lines.map(quoted).join('\n')];
  }

  start(words, options) {
    return new Process(this.command(words, options), { isWrapped: true });
  }
}
