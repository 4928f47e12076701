// A server of the application in tests/runtime/shell/trips/, which starts with its faulty release.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { builtProgram } from '../built_program.mjs';
import { eventually } from '../cluster/real_cluster.mjs';

const password = 'correct horse battery staple';

export class TripsServer {
  /** @param {new (name: string, program: string) => any} Server RealFront or RealNode. */
  constructor(Server) {
    this.server = new Server('trips', builtProgram('faulty_trips'));
    this.ledgerFile = path.join(this.server.folder, 'ledger');
    this.server.environment = { ...process.env, TRIPS_LEDGER: this.ledgerFile };
  }

  start() {
    return this.server.start();
  }

  stop() {
    return this.server.stop();
  }

  async installFix() {
    await this.server.kill();
    this.server.program = builtProgram('fixed_trips');
    await this.server.start();
  }

  /** Creates the operator olga, as whom `request` then acts. */
  async signIn() {
    const [, code] = (await this.server.firstLink()).split('/first/');
    const reply = await this.request('POST', '/v1/first-account', { code, account: 'olga', name: 'Olga', password });
    ({ token: this.token, id: this.tokenId } = await reply.json());
    assert.ok(this.token);
  }

  request(method, target, body, headers = {}) {
    const proof = this.token ? { authorization: `Bearer ${this.token}` } : {};
    return fetch(this.server.base + target, {
      method,
      headers: { 'content-type': 'application/json', ...proof, ...headers },
      body: body && JSON.stringify(body)
    });
  }

  /** Runs a line of the shell without --yes, and returns its status, output and errors. */
  attempt(line) {
    return this.server.run('', 'shell', '-c', line);
  }

  shell(line) {
    return this.server.mustRun('shell', '--yes', '-c', line);
  }

  async json(line) {
    return JSON.parse(await this.server.mustRun('shell', '--yes', '--format', 'json', '-c', line));
  }

  /** Stays of more than six nights fail in the faulty release. */
  async book(stays, nights) {
    const script = stays.map(x => `send stay.book stay=${x} nights=${nights} --id book-${x}\n`).join('');
    const { status, errors } = await this.server.run(script, 'shell');
    assert.equal(status, 0, errors);
  }

  untilTotal(words, total) {
    return eventually(async () => (await this.json(`workflows ${words}`)).total === total, `${total} of ${words}`);
  }

  /** The effects that have succeeded for a stay, in order. */
  ledger(stay) {
    const lines = readFileSync(this.ledgerFile, 'utf8').split('\n');
    return lines
      .map(x => x.split(' '))
      .filter(([own]) => own === stay)
      .map(([, effect, key]) => ({ effect, key }));
  }
}
