// Finds and runs the programs that setup/kubernetes installs.
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';

export const root = fileURLToPath(new URL('../../..', import.meta.url));
export const chart = path.join(root, 'packaging/helm/touchline');
export const chartVersion = fs.readFileSync(path.join(chart, 'Chart.yaml'), 'utf8').match(/^version: (.*)/m)[1];

const cache =
  process.env.TOUCHLINE_CACHE ??
  path.join(process.env.XDG_CACHE_HOME ?? path.join(os.homedir(), '.cache'), 'touchline');
// Nothing else is inherited, so that no program finds the user's own clusters, proxies or cloud accounts.
const environment = { PATH: `${cache}/kubernetes/bin:${process.env.PATH}`, KUBECONFIG: '/dev/null' };

/** The reason to skip a test that needs these programs, or false. */
export function lacks(...names) {
  const missing = names.filter(name => !fs.existsSync(path.join(cache, 'kubernetes/bin', name)));
  return missing.length > 0 && `needs ${missing.join(' and ')}, which setup/kubernetes installs`;
}

/** Resolves to a program's standard output, or rejects with all its output. */
export function run(program, args, { input = '', env, cwd } = {}) {
  return new Promise((resolve, reject) => {
    const child = execFile(program, args, { cwd, env: { ...environment, ...env }, maxBuffer: 1 << 26 }, (error, out) =>
      error ? reject(new Error(error.message + out)) : resolve(out)
    );
    child.stdin.on('error', () => {}).end(input);
  });
}

/** Turns {name: value} into --name=value. */
export const flags = values => Object.entries(values).map(([name, value]) => `--${name}=${value}`);

/** Servers that keep their files and logs in one folder. */
export class Servers {
  #children = [];

  constructor(folder) {
    this.folder = folder;
  }

  path(name) {
    return path.join(this.folder, name);
  }

  /** Writes text, or anything else as JSON, and returns the file's path. */
  write(name, content) {
    fs.mkdirSync(path.dirname(this.path(name)), { recursive: true });
    fs.writeFileSync(this.path(name), typeof content === 'string' ? content : JSON.stringify(content), { mode: 0o600 });
    return this.path(name);
  }

  start(program, args) {
    const log = this.path(`${path.basename(program)}.log`);
    const file = fs.openSync(log, 'a');
    const child = spawn(program, args, {
      cwd: this.folder,
      env: { ...environment, HOME: this.folder },
      stdio: ['ignore', file, file]
    });
    fs.closeSync(file);
    this.#children.push({ child, log, ended: once(child, 'exit') });
  }

  /** Waits until `attempt` gives a true value without throwing. Fails at once if a server has exited. */
  async until(what, attempt, seconds = 300) {
    let last = '';
    for (const deadline = Date.now() + seconds * 1000; Date.now() < deadline; await sleep(1000)) {
      const failed = this.#children.find(({ child }) => child.exitCode !== null);
      if (failed)
        throw new Error(`${failed.child.spawnfile} has exited:\n${fs.readFileSync(failed.log, 'utf8').slice(-2000)}`);
      try {
        const result = await attempt();
        if (result) return result;
      } catch (error) {
        last = error.message;
      }
    }
    throw new Error(`Timed out waiting for ${what}. ${last}`);
  }

  async stop() {
    for (const { child, ended } of this.#children.splice(0).reverse()) {
      child.kill('SIGKILL');
      await ended;
    }
  }
}
