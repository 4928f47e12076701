// HTTP requests to the server under test, with a log of the commands.
import { Agent, request } from 'node:http';
import { pause } from '../../support/cluster/real_cluster.mjs';
import { accountPath, password } from '../../support/league/privacy_league.mjs';

export const secretary = 'admin';
export const visitor = '';

/** Only a fault makes a run wait this long. */
export const timeoutMs = 60000;
const tokenMs = 3600000;

/** @typedef {{ok: boolean, status: number, bytes: Buffer, text: string, json: any, line: string}} Reply */

function exchange(url, options, body) {
  return new Promise((resolve, reject) => {
    const sent = request(url, { ...options, timeout: timeoutMs }, response => {
      const chunks = [];
      response.on('data', x => chunks.push(x)).on('error', reject);
      response.on('end', () => resolve({ status: response.statusCode, bytes: Buffer.concat(chunks) }));
    });
    sent.on('timeout', () => sent.destroy(new Error(`${url} did not answer`)));
    sent.on('error', reject).end(body);
  });
}

export class Client {
  /** Every request that is not a read, and comments. */
  log = [];
  /** The responses with a 5xx status that have not been reported yet. */
  serverErrors = [];
  tokens = new Map();
  #agent;
  #polls = 0;

  connect(base) {
    this.close();
    this.base = base;
    this.#agent = new Agent({ keepAlive: true, maxSockets: 4, timeout: timeoutMs });
  }

  close() {
    this.#agent?.destroy();
  }

  /**
   * @param {object | Buffer} [body] JSON, or the bytes of a file.
   * @returns {Promise<Reply>}
   */
  async call(method, path, body, account = secretary) {
    const isFile = Buffer.isBuffer(body);
    const sent = isFile || !body ? body : JSON.stringify(body);
    const headers = {};
    if (sent) headers['content-type'] = isFile ? 'application/octet-stream' : 'application/json';
    if (sent) headers['content-length'] = Buffer.byteLength(sent);
    if (account !== visitor) headers.authorization = `Bearer ${this.tokens.get(account)}`;
    const { status, bytes } = await exchange(this.base + path, { method, headers, agent: this.#agent }, sent);
    const [ok, text] = [status < 300, bytes.toString()];
    const shown = isFile ? JSON.stringify(body.toString('latin1', 0, 400)) : (sent ?? '');
    const sender = account === secretary ? '' : ` as ${account || 'a visitor'}`;
    const line = `${method} ${path} ${shown}${sender} -> ${status} ${ok ? '' : text.slice(0, 500)}`;
    if (method !== 'GET' && !path.startsWith('/v1/accounts/')) this.log.push(line);
    if (status >= 500) this.serverErrors.push(line);
    return { ok, status, bytes, text, line, json: text.startsWith('{') ? JSON.parse(text) : undefined };
  }

  /** The JSON answer to a request without which the run cannot go on. */
  async must(...request) {
    const reply = await this.call(...request);
    if (!reply.ok) throw new Error(reply.line);
    return reply.json;
  }

  /** The JSON answer to a read, or only its status if it is refused. */
  async get(path) {
    const reply = await this.call('GET', path);
    return reply.ok ? reply.json : { status: reply.status };
  }

  async activate(account, invitation) {
    await this.must('POST', accountPath(account, '/activation'), { invitation, password }, visitor);
    await this.signIn(account);
  }

  async signIn(account) {
    const body = { password, lifetime_ms: tokenMs };
    this.tokens.set(account, (await this.must('POST', accountPath(account, '/tokens'), body, visitor)).token);
  }

  /** Reads a list below /v1/cluster. The server caches each query's answer for a moment, so the limit varies. */
  async inspect(name) {
    return this.must('GET', `/v1/cluster/${name}?limit=${10 + (++this.#polls % 990)}`);
  }

  /** Waits for all flows to finish, and returns those that did not. */
  async settle(patienceMs = timeoutMs) {
    for (const end = Date.now() + patienceMs; ; await pause(5)) {
      const { flows } = await this.inspect('flows');
      if (flows.length === 0 || Date.now() > end) return flows;
    }
  }
}
