// One real node with a webhook receiver and a mail server, which is backed up and restored in every way.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, renameSync } from 'node:fs';
import net from 'node:net';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { promisify } from 'node:util';
import { eventually, RealCluster } from '../../support/cluster/real_cluster.mjs';
import { Receiver, startLeague } from '../../support/front/webhook_receiver.mjs';

export class RestoredNode {
  receiver = new Receiver();
  /** @type {string[]} The recipient of each email that arrived. */
  emails = [];
  acceptsEmail = true;
  #names = 0;

  async start() {
    await this.receiver.start();
    this.smtp = net.createServer(socket => this.#takeEmail(socket)).listen(0, '127.0.0.1');
    await once(this.smtp, 'listening');
    const front = `limits { requests-per-second = 100000 }\nwebhooks {\nhosts = ["${this.receiver.host}"]\n}`;
    this.cluster = new RealCluster({ name: 'whole', front });
    await this.cluster.start(1);
    this.server = await startLeague(this.cluster.base(1), await this.cluster.firstCode());
    const sender = 'from = "league@example.org"\naddress = "https://league.example.org"';
    const mail = `mail {\nserver = "127.0.0.1"\nport = ${this.smtp.address().port}\ntls = "none"\n${sender}\n}\n`;
    appendFileSync(this.cluster.configuration, mail);
    await this.#stopNode();
    await this.#startNode();
  }

  async stop() {
    this.receiver.stop();
    this.smtp.close();
    await this.cluster.stop();
  }

  ask(method, target, body) {
    return this.server.ask('op', method, `/v1${target}`, body);
  }

  must(method, target, body) {
    return this.server.must('op', method, `/v1${target}`, body);
  }

  /** Runs a command with the node's configuration, and returns its output. */
  async run(...words) {
    return (await promisify(execFile)(this.cluster.program, [...words, '--config', this.cluster.configuration])).stdout;
  }

  newPath() {
    return path.join(this.cluster.folder, `file-${++this.#names}`);
  }

  /** Returns the backup's folder. */
  async backUp() {
    const folder = this.newPath();
    await this.run('backup', folder);
    return folder;
  }

  /**
   * Goes back to a backup, and returns the command's output.
   * @param {'running' | 'beside' | 'whole'} how
   */
  async restore(how, backup, league) {
    if (how === 'running') return this.run('restore', backup, '--league', league, '--running', '--yes');
    await this.#stopNode();
    const old = this.newPath();
    renameSync(path.join(this.cluster.folder, 'node-1'), old);
    const output = await this.run('restore', backup, ...(how === 'beside' ? ['--league', league, '--beside', old] : []));
    await this.#startNode();
    return output;
  }

  /** Reads and acknowledges a subscription's events until one of them passes `isLast`. */
  async readUntil(name, tenant, isLast) {
    const events = [];
    await eventually(async () => {
      const page = await this.must('GET', `/subscriptions/${name}/events?tenant=${tenant}`);
      await this.must('POST', `/subscriptions/${name}/acknowledgements?tenant=${tenant}`, { position: page.position });
      events.push(...page.events);
      return events.some(isLast);
    }, `${isLast} in ${name}`);
    return events;
  }

  /** Opens the live events. `until` returns all that has arrived, once that matches a pattern. */
  async listen(query = '', lastId = undefined) {
    const headers = { authorization: `Bearer ${this.server.tokens.op}`, ...(lastId && { 'last-event-id': lastId }) };
    const reply = await fetch(`${this.cluster.base(1)}/v1/events${query}`, { headers, signal: AbortSignal.timeout(60000) });
    assert.equal(reply.status, 200);
    const reader = reply.body.pipeThrough(new TextDecoderStream()).getReader();
    let text = '';
    const until = async pattern => {
      while (!pattern.test(text)) {
        const { value, done } = await reader.read();
        assert.ok(!done, text);
        text += value;
      }
      return text;
    };
    return { until, close: () => reader.cancel() };
  }

  async #stopNode() {
    const child = this.cluster.nodes.get(1);
    child.kill('SIGTERM');
    await once(child, 'exit');
  }

  async #startNode() {
    this.cluster.startNode(1);
    await eventually(() => this.cluster.isReady(1), 'the node is ready', 60000);
    await this.server.signIn('op');
  }

  #takeEmail(socket) {
    let recipient;
    let isInBody = false;
    socket.on('error', () => socket.destroy());
    if (!this.acceptsEmail) return void socket.end('421 not now\r\n');
    socket.write('220 test\r\n');
    createInterface({ input: socket, crlfDelay: Infinity })
      .on('error', () => socket.destroy())
      .on('line', line => {
        if (isInBody && line !== '.') return;
        if (isInBody) this.emails.push(recipient);
        recipient = /^RCPT TO:<(.*)>/.exec(line)?.[1] ?? recipient;
        isInBody = line === 'DATA';
        if (line === 'QUIT') socket.end('221 bye\r\n');
        else socket.write(isInBody ? '354 go\r\n' : '250 ok\r\n');
      });
  }
}
