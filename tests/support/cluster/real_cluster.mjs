// A cluster of real processes with fronts, and the program's commands against it.
import { mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { builtProgram } from '../built_program.mjs';
import { machine } from '../machine.mjs';

export const pause = ms => machine.pause(ms);

/** Waits until `isTrue` answers with something; throws after `patienceMs`. */
export async function eventually(isTrue, what, patienceMs = 60000) {
  const end = Date.now() + patienceMs;
  for (;;) {
    const found = await isTrue();
    if (found) return found;
    if (Date.now() > end) throw new Error(`waited too long: ${what}`);
    await pause(100);
  }
}

/** For the tokens of long tests, which on a slow machine can outlast the default of 15 minutes. */
export const longTokenMs = 3600000;

/** An `edit` for tests that expect idle actors to be in memory, however slow the machine is. */
export const keepingIdleActors = text => text.replace('touchline {', 'touchline {\n  idle-timeout = 1h');

export class RealCluster {
  /**
   * `front` is what its section says beside the address; `program` is in the build folder. `edit`
   * changes the text of the configuration, and `environmentOf` adds variables for a node's id.
   */
  constructor({
    name = 'page',
    front = 'public-reads = true',
    program = 'touchline',
    edit = text => text,
    environmentOf = () => ({})
  } = {}) {
    this.edit = edit;
    this.environmentOf = environmentOf;
    this.program = builtProgram(program);
    this.name = name;
    this.front = front;
    this.folder = mkdtempSync(path.join(os.tmpdir(), `touchline-${name}-`));
    this.nodes = new Map();
    this.running = new Set();
  }

  /** Starts nodes 1 to `count`, each with a front, on `ports` or on free ones. */
  async start(count, ports) {
    this.ports = ports ?? (await machine.freePorts(count, 0));
    // A front's port is a prefix and the id of its node.
    this.fronts = await machine.freePorts(count, 1);
    const prefix = (this.fronts[0] - 1) / 10;
    const nodes = this.ports.map(
      (port, i) => `    {
      id = ${i + 1},
      host = "127.0.0.1",
      port = ${port},
      data-directory = "${path.join(this.folder, 'node-' + (i + 1))}"
    }`
    );
    this.configuration = path.join(this.folder, 'cluster.conf');
    writeFileSync(
      this.configuration,
      this.edit(`cluster {
  name = "${this.name}"
  replicas = ${count}
  nodes = [
${nodes.join(',\n')}
  ]
}
touchline {
  partitions = 6
  data-directory = "${path.join(this.folder, 'embedded')}"
}
front {
  listen = "127.0.0.1:${prefix}{id}"
  ${this.front}
}
`)
    );
    for (let id = 1; id <= count; ++id) this.startNode(id);
    for (let id = 1; id <= count; ++id)
      await eventually(() => this.isReady(id), `the front of node ${id} is ready`, 60000);
  }

  startNode(id) {
    const log = openSync(path.join(this.folder, `node-${id}.log`), 'a');
    const words = ['node', '--config', this.configuration, '--id', String(id)];
    const child = machine.spawn(this.program, words, {
      stdio: ['ignore', log, log],
      env: { ...process.env, ...this.environmentOf(id) }
    });
    this.nodes.set(id, child);
  }

  kill(id) {
    this.nodes.get(id).kill('SIGKILL');
  }

  base(id) {
    return `http://127.0.0.1:${this.fronts[id - 1]}`;
  }

  async isReady(id) {
    try {
      return (await fetch(this.base(id) + '/readyz')).ok;
    } catch {
      return false;
    }
  }

  /** Waits until every node's replicas vote, so that the cluster can lose any one node. */
  async untilFormed() {
    for (const id of this.nodes.keys())
      await eventually(async () => (await fetch(`${this.base(id)}/readyz?scope=node`)).ok, `node ${id} has caught up`);
  }

  /** Begins a command against the cluster. */
  begin(...words) {
    const nodes = this.ports.map(x => `127.0.0.1:${x}`).join(',');
    const child = machine.spawn(this.program, [...words, '--connect', nodes], {
      stdio: ['pipe', 'pipe', 'pipe'],
      env: this.token ? { ...process.env, TOUCHLINE_TOKEN: this.token } : process.env
    });
    this.running.add(child);
    child.output = '';
    child.errors = '';
    child.stdout.on('data', x => (child.output += x));
    child.stderr.on('data', x => (child.errors += x));
    child.ended = new Promise(done =>
      child.once('close', status => {
        this.running.delete(child);
        done(status);
      })
    );
    return child;
  }

  /** Runs a command to its end; what it printed. */
  async run(input, ...words) {
    const child = this.begin(...words);
    child.stdin.end(input);
    const status = await child.ended;
    if (status !== 0) throw new Error(`${words.join(' ')}: ${child.errors}`);
    return child.output;
  }

  /** The code that makes whoever has it the first operator, as the log of node 1 says it. */
  firstCode() {
    const log = path.join(this.folder, 'node-1.log');
    return eventually(() => /\/#\/first\/(\S+)/.exec(readFileSync(log, 'utf8'))?.[1], 'the code');
  }

  /** An account with a password. */
  async account(name, role, password) {
    const made = await this.run('', 'account', 'create', name, '--role', role);
    const code = /[^\s"]+:\d+:[^\s"]+/.exec(made)[0];
    await this.run(`${password}\n${password}\n`, 'account', 'activate', code);
  }

  /** Commands act for this account from here on: a cluster that has an operator takes nobody's. */
  async actAs(name, password) {
    this.token = (await this.run(`${password}\n`, 'account', 'login', name)).trim();
  }

  async stop() {
    for (const child of this.running) child.kill('SIGKILL');
    for (const child of this.nodes.values()) child.kill('SIGKILL');
    await pause(200);
    rmSync(this.folder, { recursive: true, force: true });
  }
}
