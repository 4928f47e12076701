// A cluster with public leagues, and requests that state their consistency.
import { readFileSync, writeFileSync } from 'node:fs';
import { password, Server } from '../league/privacy_league.mjs';
import { RealCluster } from './real_cluster.mjs';

export const replica = { 'Touchline-Consistency': 'replica' };

export class ReplicaCluster extends RealCluster {
  /**
   * @param {string} name
   * @param {Record<number, string>} settings Further lines of the section `front`, by node.
   */
  constructor(name, settings = {}) {
    super({ name, front: 'public-reads = true\n  limits { requests-per-second = 100000, burst = 100000 }' });
    this.settings = settings;
  }

  /** Each node has its own file, and there are three replicas however many nodes there are. */
  startNode(id) {
    const shared = this.configuration;
    const text = readFileSync(shared, 'utf8')
      .replace(/replicas = \d+/u, 'replicas = 3')
      .replace('front {', `front {\n  ${this.settings[id] ?? ''}`);
    this.configuration = `${shared}.${id}`;
    writeFileSync(this.configuration, text);
    super.startNode(id);
    this.configuration = shared;
  }

  /** Creates the operator `op`, and returns a client of node 1. */
  async signIn() {
    const server = new Server(this.base(1));
    const account = { code: await this.firstCode(), account: 'op', name: 'Op', password };
    await server.must(undefined, 'POST', '/v1/first-account', account);
    await server.signIn('op');
    this.token = server.tokens.op;
    return server;
  }

  /** The status, headers and text of a GET. */
  async get(node, path, headers = replica) {
    const reply = await fetch(this.base(node) + path, { headers });
    return { status: reply.status, headers: reply.headers, text: await reply.text() };
  }

  /** Sends a command as the operator. */
  send(node, method, path, body) {
    const headers = { Authorization: `Bearer ${this.token}`, 'Content-Type': 'application/json' };
    return fetch(this.base(node) + path, { method, headers, body: JSON.stringify(body) });
  }

  /** The sum of a node's samples of a metric that have all of these labels. */
  async metric(node, name, ...labels) {
    const { text } = await this.get(node, '/metrics', {});
    return text
      .split('\n')
      .filter(x => x.startsWith(name + '{') && labels.every(label => x.includes(label)))
      .reduce((sum, x) => sum + Number(x.split(' ').at(-1)), 0);
  }
}
