// Nodes of the application in tests/runtime/effects/shop.cpp, and the service that its effects call.
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import path from 'node:path';
import { eventually, RealCluster } from './real_cluster.mjs';

export const apiKey = 'test-key-5f0c1d9a7be3';

export class ShopCluster extends RealCluster {
  /** Every attempt that has reached the service. */
  attempts = [];
  /** The service's immediate answer to an attempt. Without one, the attempt waits for its `answer`. */
  answerTo = () => undefined;

  constructor(edit = text => text) {
    super({
      name: 'shop',
      program: 'effects_shop',
      front: '',
      edit: text => `${edit(text)}effects {\n  api-key-file = "api.key"\n}\n`,
      environmentOf: () => ({ SHOP_SERVICE: this.path('service') })
    });
    this.saveKey(`${apiKey}\n`);
    this.service = createServer(socket => this.serve(socket)).listen(this.path('service'));
  }

  path(name) {
    return path.join(this.folder, name);
  }

  saveKey(bytes) {
    writeFileSync(this.path('api.key'), bytes);
  }

  serve(socket) {
    socket.on('error', () => socket.destroy());
    socket.once('data', line => {
      const [effect, order, name, key, credential, currency] = String(line).split('\t');
      const attempt = { effect, order, name, key, credential, currency, socket, answer: text => socket.end(text) };
      this.attempts.push(attempt);
      const answer = this.answerTo(attempt);
      if (answer) attempt.answer(answer);
    });
  }

  attemptsOf(order) {
    return this.attempts.filter(x => x.order === order);
  }

  /** Waits for an order's attempt, counted from 1. */
  attempt(order, number = 1) {
    return eventually(() => this.attemptsOf(order)[number - 1], `attempt ${number} for ${order}`);
  }

  async launch(count) {
    await this.start(count);
    await this.account('olga', 'operator', 'correct horse battery staple');
    await this.signIn();
  }

  signIn() {
    this.token = undefined;
    return this.actAs('olga', 'correct horse battery staple');
  }

  /** Returns the exit status. */
  async stopNode(id) {
    this.nodes.get(id).kill('SIGTERM');
    const [status] = await once(this.nodes.get(id), 'exit');
    return status;
  }

  resumeNode(id) {
    this.startNode(id);
    return eventually(() => this.isReady(id), `node ${id} is ready`);
  }

  async stop() {
    await super.stop();
    this.service.close();
  }

  log() {
    return readFileSync(this.path('node-1.log'), 'utf8');
  }

  /** Runs the program without a connection, and returns its exit status and all that it printed. */
  offline(words, variables = {}) {
    const options = { env: { ...process.env, ...variables }, cwd: this.folder, timeout: 60000 };
    return new Promise(done => {
      execFile(this.program, words, options, (failure, out, errors) =>
        done({ status: failure ? failure.code : 0, text: out + errors })
      );
    });
  }

  shell(line, format = 'text') {
    return this.run('', 'shell', '--yes', '--format', format, '-c', line);
  }

  /** Sends a request to a node that is running. */
  request(method, target, body, headers = {}) {
    const [id] = [...this.nodes].find(([, child]) => !child.killed);
    return fetch(this.base(id) + target, {
      method,
      headers: { 'content-type': 'application/json', authorization: `Bearer ${this.token}`, ...headers },
      body: body && JSON.stringify(body)
    });
  }

  async succeed(method, target, body, headers) {
    const reply = await this.request(method, target, body, headers);
    if (!reply.ok) throw new Error(`${method} ${target}: ${await reply.text()}`);
    return reply.json();
  }

  place(order, body = {}) {
    return this.succeed('PUT', `/v1/orders/${order}`, body);
  }

  /** Waits until a resource is as `isExpected` wants it, and returns it. */
  until(target, isExpected) {
    return eventually(async () => {
      const reply = await this.request('GET', target);
      const body = await reply.json();
      return reply.ok && isExpected(body) && body;
    }, `${target}: ${isExpected}`);
  }

  untilStage(order, stage) {
    return this.until(`/v1/orders/${order}`, x => x.stage === stage);
  }

  /** Waits until an order's first call is listed as `isExpected` wants it, and returns the call. */
  async untilCall(order, isExpected = () => true) {
    const find = list => list.calls.find(x => x.id === `order/${order}#1` && isExpected(x));
    return find(await this.until('/v1/cluster/effects', find));
  }

  /** Waits until the running nodes hold back so many payments. */
  untilPaused(count) {
    return eventually(async () => {
      let sum = 0;
      for (const [id, child] of this.nodes) {
        const metrics = child.killed ? '' : await (await fetch(`${this.base(id)}/metrics`)).text();
        sum += Number(/^touchline_effects_paused\{effect="shop.pay"\} (\d+)/m.exec(metrics)?.[1] ?? 0);
      }
      return sum === count;
    }, `${count} paused calls`);
  }
}
