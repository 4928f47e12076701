// The bank on three nodes, with idle accounts and one that receives deposits without a pause.
import assert from 'node:assert/strict';
import { keepingIdleActors, longTokenMs, pause, RealCluster } from './real_cluster.mjs';

const password = 'a long enough password';
const idleAccounts = 60;

export class BusyBank extends RealCluster {
  constructor() {
    super({ name: 'busy-bank', front: '', program: 'bank', edit: keepingIdleActors });
    /** The account that gets the deposits. */
    this.busiest = 'hot';
    this.isStopping = false;
  }

  /** The status and JSON body of a request to node 1; by default as an operator. */
  async ask(method, path, body = undefined, token = this.token) {
    const reply = await fetch(this.base(1) + path, {
      method,
      headers: { 'Content-Type': 'application/json', ...(token && { Authorization: `Bearer ${token}` }) },
      body: body && JSON.stringify(body)
    });
    return { status: reply.status, body: await reply.json() };
  }

  async succeed(method, path, body = undefined) {
    const reply = await this.ask(method, path, body);
    assert.ok(reply.status < 300, `${path}: ${JSON.stringify(reply)}`);
    return reply.body;
  }

  async launch() {
    await this.start(3);
    await this.account('olga', 'operator', password);
    this.token = (await this.succeed('POST', '/v1/tokens', { user: 'olga', password, lifetime_ms: longTokenMs })).token;
    await this.untilFormed();
    const names = [this.busiest, ...Array.from({ length: idleAccounts }, (_, i) => `idle-${i}`)];
    await Promise.all(names.map(x => this.succeed('PUT', `/v1/bank/${x}`, {})));
    this.depositing = this.keepDepositing();
  }

  async keepDepositing() {
    while (!this.isStopping) {
      // Some fail while a test has a node down.
      await this.ask('POST', `/v1/bank/${this.busiest}/deposits`, { cents: 1 }).catch(() => null);
      await pause(40);
    }
  }

  async stop() {
    this.isStopping = true;
    await super.stop();
    await this.depositing;
  }
}
