// The application in tests/data/seats, built against an installed Touchline, on nodes that are restarted as systemd would.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { copyFileSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { RealCluster, eventually } from '../../support/cluster/real_cluster.mjs';
import { Installed } from '../packaging/installed.mjs';
import { Project, source, succeed, useCompilerCache, useFastLinker } from './project.mjs';

export class Seats extends Project {
  constructor() {
    const installed = new Installed();
    useCompilerCache(installed.folder);
    useFastLinker();
    super(path.join(source, 'tests/data/seats'), path.join(installed.folder, 'seats'));
    this.installed = installed;
    this.configure('-GNinja', `-DCMAKE_PREFIX_PATH=${installed.prefix}`);
  }

  patch(file) {
    succeed('git', ['apply', '-p0', file], { cwd: this.folder });
  }

  /** Builds the sources as they are now, and returns the path of a copy of the program. */
  release(name) {
    this.compile('seats');
    const program = path.join(this.folder, name);
    copyFileSync(path.join(this.build, 'seats'), program);
    return program;
  }
}

export class SeatsCluster extends RealCluster {
  /** `supervision` is the text of that section. */
  constructor(program, supervision = '') {
    const edit = text => text.replace('partitions = 6', `partitions = 6\n  supervision {\n${supervision}\n}`);
    super({ name: 'seats', front: '', edit });
    this.program = program;
    this.restarts = true;
    /** The nodes that ended without being asked to, in order. */
    this.crashes = [];
    this.stopped = new Set();
  }

  async launch(count = 3) {
    await this.start(count);
    await this.untilHealthy();
    await this.account('olga', 'operator', 'correct horse battery staple');
    await this.actAs('olga', 'correct horse battery staple');
    return this;
  }

  startNode(id) {
    super.startNode(id);
    this.stopped.delete(id);
    this.nodes.get(id).once('exit', status => {
      if (this.stopped.has(id)) return;
      this.crashes.push(id);
      if (this.restarts && status !== 2) setTimeout(() => this.stopped.has(id) || this.startNode(id), 500);
    });
  }

  /** Returns the exit status. */
  async stopNode(id, signal = 'SIGTERM') {
    const child = this.nodes.get(id);
    this.stopped.add(id);
    if (child.exitCode === null && child.signalCode === null) {
      child.kill(signal);
      await once(child, 'exit');
    }
    return child.exitCode;
  }

  async upgradeNode(id, program) {
    await this.stopNode(id);
    this.program = program;
    this.startNode(id);
    await this.untilHealthy();
  }

  async stop() {
    for (const id of this.nodes.keys()) this.stopped.add(id);
    await super.stop();
  }

  async untilHealthy() {
    for (const id of this.nodes.keys()) await eventually(() => this.isReady(id), `node ${id} is ready`);
    const isComplete = x => x.leader && Object.keys(x.replicas).length === this.nodes.size && x.lag === 0;
    await eventually(
      () =>
        this.run('', 'partitions', '--format', 'json').then(
          text => JSON.parse(text).every(isComplete),
          () => false
        ),
      'every partition has all its replicas'
    );
  }

  logs() {
    return [...this.nodes.keys()].map(id => readFileSync(path.join(this.folder, `node-${id}.log`), 'utf8')).join('');
  }

  shell(line) {
    return this.run('', 'shell', '--yes', '-c', line);
  }

  async deadLetters() {
    return (await this.ask('GET', '/v1/cluster/dead-letters')).body.dead_letters;
  }

  /** Sends a request to one node. */
  async request(id, method, target, body, headers = {}) {
    const response = await fetch(this.base(id) + target, {
      method,
      headers: { 'content-type': 'application/json', authorization: `Bearer ${this.token}`, ...headers },
      body: body && JSON.stringify(body)
    });
    return { status: response.status, headers: response.headers, body: await response.json() };
  }

  /** Sends a request to one node after the other until one of them answers it, as a client with retries would. */
  ask(method, target, body, headers) {
    let id = 0;
    return eventually(async () => {
      const answer = await this.request((id++ % this.nodes.size) + 1, method, target, body, headers).catch(() => null);
      return answer && ![429, 503, 504].includes(answer.status) && answer;
    }, `an answer to ${method} ${target}`);
  }

  async succeed(method, target, body, headers) {
    const answer = await this.ask(method, target, body, headers);
    assert.equal(answer.status, 200, JSON.stringify(answer.body));
    return answer.body;
  }
}
