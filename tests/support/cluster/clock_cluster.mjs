// Real nodes, each with a clock of its own that a test can set wrong.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { outputOf } from '../machine.mjs';
import { eventually, RealCluster } from './real_cluster.mjs';
import { ShiftedClock } from './shifted_clock.mjs';

const password = 'a whole sentence here';

export class ClockCluster extends RealCluster {
  /** `sections` are added to the configuration. `error` is that of every clock at the first start. */
  constructor({ program, sections = '', error = 0 } = {}) {
    super({ name: 'clock', program, front: '', edit: text => text + sections });
    this.environmentOf = id => this.clocks[id - 1].env;
    this.clocks = [1, 2, 3].map(() => new ShiftedClock(this.folder));
    this.shift(error);
  }

  shift(seconds, ids = [1, 2, 3]) {
    for (const id of ids) this.clocks[id - 1].shift(seconds);
  }

  log(id = 1) {
    return readFileSync(path.join(this.folder, `node-${id}.log`), 'utf8');
  }

  /** Restarts node 1. `setting` is added to the section `touchline`. */
  async restart(error, setting = '') {
    this.nodes.get(1).kill('SIGTERM');
    await once(this.nodes.get(1), 'exit');
    const text = readFileSync(this.configuration, 'utf8');
    writeFileSync(this.configuration, text.replace('touchline {', `touchline {\n${setting}`));
    this.shift(error);
    this.startNode(1);
    await eventually(() => this.isReady(1), 'the restart', 60000);
  }

  /** Runs a command on the machine of a node, as an operator. */
  operate(words, id = 1) {
    return outputOf(this.program, [...words, '--config', this.configuration], { env: this.clocks[id - 1].env });
  }

  async ask(method, target, body, { id = 1, token = this.bearer, key } = {}) {
    const headers = { 'content-type': 'application/json' };
    if (token) headers.authorization = `Bearer ${token}`;
    if (key) headers['idempotency-key'] = key;
    const response = await fetch(`${this.base(id)}/v1${target}`, { method, headers, body: JSON.stringify(body) });
    return { status: response.status, body: await response.json().catch(() => ({})) };
  }

  async must(...request) {
    const { status, body } = await this.ask(...request);
    assert.ok(status < 300, `${request[1]}: ${status} ${JSON.stringify(body)}`);
    return body;
  }

  /** Starts `count` nodes, and signs in as their first operator. */
  async open(count) {
    await this.start(count);
    const invitation = /[^\s"]+:\d+:[^\s"]+/u.exec(await this.operate(['account', 'create', 'op', '--role', 'operator']))[0];
    await this.must('POST', '/accounts/op/activation', { invitation, password });
    await this.signIn();
  }

  async signIn(more = {}, id = 1) {
    this.bearer = (await this.must('POST', '/tokens', { user: 'op', password, ...more }, { id, token: '' })).token;
    return this.bearer;
  }

  async metric(name, id = 1) {
    const headers = { authorization: `Bearer ${this.bearer}` };
    const text = await (await fetch(`${this.base(id)}/metrics`, { headers })).text();
    return Number(text.split('\n').find(x => x.startsWith(`${name} `))?.split(' ')[1]);
  }

  /** Waits until the node reports that it doubts its clock, or that it does not. */
  untilDoubt(doubts, id = 1) {
    const isReported = async () => (await this.metric('touchline_troubles{trouble="clock-in-doubt"}', id)) === Number(doubts);
    return eventually(isReported, `node ${id} ${doubts ? 'doubts' : 'trusts'} its clock`);
  }
}
