// Real nodes on loopback that reach each other through relays, so that links can be cut without
// special rights.
import { once } from 'node:events';
import { readdirSync, readFileSync, readlinkSync, writeFileSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import path from 'node:path';
import { freePorts } from '../../../support/free_ports.mjs';
import { eventually, RealCluster } from '../../../support/cluster/real_cluster.mjs';

const loopback = '127.0.0.1';
export const partitions = 2;

/** Processes and their descriptors can disappear at any moment. */
function unlessGone(look) {
  try {
    return look();
  } catch {
    return undefined;
  }
}

/** Returns a test for whether a process is at the other end of an accepted socket. This is slow. */
function connectionsOf(pid) {
  const folder = `/proc/${pid}/fd`;
  const descriptors = unlessGone(() => readdirSync(folder)) ?? [];
  const open = new Set(descriptors.map(fd => unlessGone(() => readlinkSync(`${folder}/${fd}`))));
  const portOf = address => parseInt(address.split(':')[1], 16);
  const pairs = readFileSync('/proc/net/tcp', 'utf8')
    .split('\n')
    .map(line => line.trim().split(/\s+/))
    .filter(columns => open.has(`socket:[${columns[9]}]`))
    .map(([, local, remote]) => `${portOf(local)} ${portOf(remote)}`);
  return socket => pairs.includes(`${socket.remotePort} ${socket.localPort}`);
}

export class FaultyCluster extends RealCluster {
  #relays = [];
  /** Each has the `node` that was called, and the `sockets` to the caller and to that node. */
  #links = new Set();
  #isolated;
  /** Each has the nodes `from` and `to` of one direction, and whether it `resets` connections. */
  #broken = [];

  /**
   * @param {number} count
   * @param {string} settings More lines for the section `touchline`.
   */
  async start(count, settings = '') {
    this.ids = Array.from({ length: count }, (_, i) => i + 1);
    this.ports = await freePorts(count, 0);
    this.fronts = await freePorts(count, 1);
    const inner = await freePorts(count, 5);
    this.#relays = this.ids.map(id =>
      createServer({ noDelay: true }, x => this.#relay(x, id, inner[id - 1])).listen(this.ports[id - 1], loopback)
    );
    const nodes = this.ids.map(
      id => `{
      id = ${id},
      host = "${loopback}",
      port = ${this.ports[id - 1]},
      listen = "${loopback}:${inner[id - 1]}"
    }`
    );
    this.configuration = path.join(this.folder, 'cluster.conf');
    // The gateway's own protections are relaxed, so that requests reach an isolated leader.
    writeFileSync(
      this.configuration,
      this.edit(`cluster {
  name = "${this.name}"
  nodes = [
    ${nodes.join(',\n    ')}
  ]
  election-timeout = 1500ms
  connection-timeout = 3s
  reconnect-max = 200ms
}
touchline {
  partitions = ${partitions}
  data-directory = "${this.folder}"
  ${settings}
}
front {
  listen = "${loopback}:${(this.fronts[0] - 1) / 10}{id}"
  token-memory = 60s
  limits {
    requests-per-second = 100000
    burst = 100000
  }
  breaker {
    failures = 1000
    open = 10ms
  }
}
`)
    );
    for (const id of this.ids) this.startNode(id);
    for (const id of this.ids) await eventually(() => this.isReady(id), `node ${id} is ready`, 60000);
  }

  #relay(socket, node, port) {
    const link = { node, sockets: [socket, connect({ port, host: loopback, noDelay: true })], isCut: false };
    link.drops = [false, false];
    this.#links.add(link);
    link.sockets.forEach((from, i) => {
      const to = link.sockets[1 - i];
      from.on('data', bytes => link.drops[i] || to.destroyed || to.write(bytes));
      from.on('error', () => {});
      from.on('close', () => this.#update(link));
    });
    this.#applyBreaks([link]);
    if (!this.#isolated) return;
    link.isCut = node === this.#isolated || connectionsOf(this.nodes.get(this.#isolated).pid)(socket);
    this.#update(link);
  }

  /** A cut link holds back its bytes and its closing until it is healed. */
  #update(link) {
    for (const x of link.sockets) x[link.isCut ? 'pause' : 'resume']();
    if (link.isCut || !link.sockets.some(x => x.destroyed)) return;
    for (const x of link.sockets) x.destroySoon();
    this.#links.delete(link);
  }

  /**
   * Cuts a node and its gateway off from the others. HTTP clients still reach it.
   * @param {number} node
   * @param {boolean} resets Whether the others see their connections close, as behind a firewall
   *   that rejects packets. They then elect a leader at once, while `node` still believes it leads.
   */
  isolate(node, resets) {
    this.#isolated = node;
    const isCaller = connectionsOf(this.nodes.get(node).pid);
    for (const link of this.#links) {
      const isCalled = link.node === node;
      link.isCut = isCalled !== isCaller(link.sockets[0]);
      this.#update(link);
      if (link.isCut && resets) link.sockets[isCalled ? 0 : 1].destroy();
    }
  }

  /**
   * Drops everything that one node and its gateway send to another node and its gateway.
   * @param {number} from
   * @param {number} to
   * @param {boolean} resets Whether their connections close at once.
   */
  breakLink(from, to, resets = false) {
    this.#broken.push({ from, to, resets });
    this.#applyBreaks([...this.#links]);
  }

  #applyBreaks(links) {
    for (const { from, to, resets } of this.#broken)
      [
        [from, to],
        [to, from]
      ].forEach(([caller, callee], direction) => {
        const called = links.filter(x => x.node === callee);
        const isCaller = called.length > 0 && connectionsOf(this.nodes.get(caller).pid);
        for (const link of called.filter(x => isCaller(x.sockets[0]))) {
          link.drops[direction] = true;
          if (resets) link.sockets[0].destroy();
        }
      });
  }

  heal() {
    this.#isolated = undefined;
    this.#broken = [];
    for (const link of this.#links) {
      // A stream that has lost bytes cannot continue.
      if (link.drops.includes(true)) link.sockets[0].destroy();
      link.isCut = false;
      this.#update(link);
    }
  }

  /** Sends a signal that ends a node, and waits until it has ended. */
  async end(id, signal) {
    const child = this.nodes.get(id);
    if (child.exitCode !== null || child.signalCode) throw new Error(`node ${id} exited unexpectedly`);
    child.kill(signal);
    await once(child, 'exit');
  }

  /** The value of a series, with its labels, at a node; NaN if there is none. */
  async metric(id, series) {
    const lines = (await (await fetch(this.base(id) + '/metrics')).text()).split('\n');
    return Number(lines.find(x => x.startsWith(series + ' '))?.split(' ')[1]);
  }

  /** Waits until the nodes agree on the leader of a partition. */
  leaderOf(partition, ids = this.ids) {
    const series = `touchline_replica_leader{partition="${partition}"}`;
    return eventually(async () => {
      const named = await Promise.all(ids.map(id => this.metric(id, series)));
      return named.every(x => x === named[0]) && named[0];
    }, `partition ${partition} has a leader`);
  }

  async stop() {
    for (const relay of this.#relays) relay.close();
    for (const link of this.#links) for (const x of link.sockets) x.destroy();
    await super.stop();
  }
}
