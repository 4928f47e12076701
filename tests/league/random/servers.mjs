// The simulated servers of a run: one `front`, one `node`, or a cluster of three nodes, each on its own host.
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { mailServer } from '../../support/simulator/emails.mjs';
import { hostAddress, Simulation } from '../../support/simulator/simulation.mjs';

/** The middle of the first season, so that some matches are in the past and others are not. */
export const startDate = '2027-01-06T09:00Z';

/** A cluster must serve requests again this long after a link has broken. */
const failoverMs = 5000;

// Heartbeats make an idle second of a cluster as expensive as several commands. So it is woken less often while days
// pass, and the league waits for a command's flows but not for the later housekeeping.
const clusterSkipSteps = 3;
const clusterQuietMs = 20;

const configurationFile = 'touchline.conf';
const httpPort = 8080;

const baseOf = host => `http://${hostAddress(host)}:${httpPort}`;

function clusterSection(nodeIds, data) {
  const nodeOf = id =>
    `{ id = ${id}, host = "${hostAddress(id)}", port = 7401, data-directory = "${data}/node-${id}" }`;
  return `cluster {
  name = "random"
  election-timeout = 1500ms
  heartbeat = 300ms
  connection-timeout = 2s
  nodes = [${nodeIds.map(nodeOf).join(', ')}]
}`;
}

export class Servers {
  /** The node that gets the requests. */
  gateway = 1;
  /** @type {{node: number} | undefined} The node that a fault affects, until `repair`. */
  #fault;
  #kind;
  #simulation;
  #running = new Map();
  #started = [];
  #folders = 0;

  /** @param {'front' | 'node' | 'cluster'} kind */
  constructor(kind, seed) {
    this.#kind = kind;
    this.isCluster = kind === 'cluster';
    this.nodeIds = this.isCluster ? [1, 2, 3] : [1];
    this.#simulation = new Simulation({ seed, date: startDate });
    this.replaceData();
  }

  request = request => this.#simulation.request(baseOf(this.gateway), request);
  now = () => this.#simulation.now();
  pause = ms => this.#simulation.pause(ms);
  skip = ms => this.#simulation.skip(ms, this.isCluster ? clusterSkipSteps : undefined);
  emails = () => this.#simulation.emails;
  settle = () => this.#simulation.settle(this.isCluster ? clusterQuietMs : undefined);
  eventually = (isTrue, what) => this.#simulation.eventually(isTrue, what);

  get isHealthy() {
    return !this.#fault;
  }

  /** A path at which nothing exists yet. */
  newFolder() {
    return `folder-${++this.#folders}`;
  }

  /** Later commands and starts use empty data directories. */
  replaceData() {
    const data = this.newFolder();
    const isFront = this.#kind === 'front';
    const text = `${isFront ? '' : clusterSection(this.nodeIds, data)}
touchline {
  data-directory = "${data}"
  partitions = ${this.isCluster ? 3 : 2}
}
front {
  listen = "${hostAddress(isFront ? 1 : '{id}')}:${httpPort}"
  limits { requests-per-second = 100000, burst = 100000 }
}
mail {
  server = "${mailServer.host}"
  port = ${mailServer.port}
  tls = "none"
  from = "league@example.org"
  address = "https://league.example.org"
}
`;
    writeFileSync(path.join(this.#simulation.folder, configurationFile), text);
  }

  /** @returns {Promise<{output: string, problems: string[]}>} `problems` is empty if the command succeeded. */
  async run(...words) {
    const all = [...words, '--config', configurationFile];
    const { status, output, errors } = await this.#simulation.run(all, { host: this.gateway });
    return { output, problems: status === 0 ? [] : [`${words.join(' ')}: ${output}${errors}`] };
  }

  /** Starts the servers that are not running, and waits until all are ready. */
  async start() {
    const simulation = this.#simulation;
    for (const id of this.nodeIds.filter(x => !this.#running.has(x))) {
      const words = this.#kind === 'front' ? ['front'] : ['node', '--id', id];
      const child = simulation.spawn(simulation.program, [...words, '--config', configurationFile], { host: id });
      this.#running.set(id, child);
      this.#started.push({ id, child });
    }
    for (const id of this.nodeIds) await this.#untilReady(id, this.isCluster ? '/readyz?scope=node' : '/readyz');
    if (this.isCluster) await this.#untilReady(this.gateway, '/readyz');
  }

  #untilReady(id, path) {
    const child = this.#running.get(id);
    return this.eventually(async () => {
      if (child.exitCode !== null) throw new Error(`node ${id} has ended: ${child.errors.slice(-500)}`);
      return (await this.#simulation.request(baseOf(id), { path }).catch(() => undefined))?.status === 200;
    }, `node ${id} is ready`);
  }

  async shutDown(signal, ids = this.nodeIds) {
    const children = ids.map(id => this.#running.get(id));
    for (const child of children) child.kill(signal);
    for (const child of children) await child.ended();
    for (const id of ids) this.#running.delete(id);
  }

  async #continueWith(fault, gateway) {
    this.#fault = fault;
    this.gateway = gateway;
    await this.pause(failoverMs);
    await this.#untilReady(gateway, '/readyz');
  }

  #othersOf = id => this.nodeIds.filter(x => x !== id);

  #setLinks(a, b, state) {
    this.#simulation.setLink(a, b, state);
    this.#simulation.setLink(b, a, state);
  }

  async kill(id) {
    await this.shutDown('SIGKILL', [id]);
    await this.#continueWith({ node: id }, this.#othersOf(id)[0]);
  }

  cutOff(id) {
    for (const other of this.#othersOf(id)) this.#setLinks(id, other, { broken: true });
    return this.#continueWith({ node: id }, this.#othersOf(id)[0]);
  }

  /** Breaks one direction. The node that cannot send gets the requests. */
  breakLink(from, to) {
    this.#simulation.setLink(from, to, { broken: true });
    return this.#continueWith({ node: to }, from);
  }

  slowDownLink(a, b) {
    this.#setLinks(a, b, { delayMs: 20, bitsPerSecond: 4e6 });
    return this.#continueWith({ node: b }, a);
  }

  /** Ends the fault. The node that it affected then gets the requests. */
  async repair() {
    for (const id of this.nodeIds) for (const other of this.#othersOf(id)) this.#simulation.setLink(id, other);
    this.gateway = this.#fault.node;
    this.#fault = undefined;
    await this.pause(failoverMs);
    await this.start();
  }

  /** What the servers have logged. */
  log() {
    return this.#started.map(({ id, child }) => `# Node ${id}\n${child.errors}`).join('\n');
  }

  /** @returns {Promise<string>} A hash of all that has crossed the network. */
  async stop() {
    await this.#simulation.stop();
    return this.#simulation.trace();
  }
}
