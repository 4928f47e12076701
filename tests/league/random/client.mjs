// HTTP requests to the server under test, with a log of the commands.
import { accountPath, password } from '../../support/league/privacy_league.mjs';

export const secretary = 'admin';
export const visitor = '';

const dayMs = 86400000;

/** The longest that the server allows. */
const tokenMs = 30 * dayMs;

/** The answer to a request. It is decoded only if somebody needs that, and only once. */
class Reply {
  #text;
  #json;

  constructor(request, { status, headers, bytes }) {
    Object.assign(this, { request, status, bytes, ok: status < 300, etag: headers.etag });
  }

  get text() {
    return (this.#text ??= this.bytes.toString());
  }

  get json() {
    return (this.#json ??= this.text.startsWith('{') ? JSON.parse(this.text) : undefined);
  }

  /** The request and its outcome, for logs and reports. */
  get line() {
    const { method, path, body, account } = this.request;
    const shown = JSON.stringify(Buffer.isBuffer(body) ? body.toString('latin1', 0, 400) : body) ?? '';
    const sender = account === secretary ? '' : ` as ${account || 'a visitor'}`;
    return `${method} ${path} ${shown}${sender} -> ${this.status} ${this.ok ? '' : this.text.slice(0, 500)}`;
  }
}

export class Client {
  /** Every request that is not a read, and comments. */
  log = [];
  /** @type {Reply[]} The replies to those requests that have not been counted yet. */
  commands = [];
  /** The responses with a 5xx status that have not been reported yet. */
  serverErrors = [];
  tokens = new Map();
  /** The Idempotency-Key of the next command, if it needs one. */
  nextCommandId = '';
  #tokenEndsMs = new Map();
  /** The last answer to each read. An unchanged answer stays the same object, which makes comparing it free. */
  #lastReplies = new Map();
  #renewals = new Map();
  #polls = 0;
  #server;

  /** @param {import('./servers.mjs').Servers} server */
  constructor(server) {
    this.#server = server;
  }

  async #read(request, headers) {
    const key = `${request.account} ${request.path}`;
    const last = this.#lastReplies.get(key);
    if (last?.etag) headers['if-none-match'] = last.etag;
    const answer = await this.#server.request({ method: 'GET', path: request.path, headers });
    if (answer.status === 304) return last;
    const reply = new Reply(request, answer);
    this.#lastReplies.set(key, reply);
    return reply;
  }

  async #command(request, headers) {
    const { method, path, body } = request;
    const isFile = Buffer.isBuffer(body);
    if (body) headers['content-type'] = isFile ? 'application/octet-stream' : 'application/json';
    if (this.nextCommandId) headers['idempotency-key'] = this.nextCommandId;
    this.nextCommandId = '';
    const sent = isFile || !body ? body : JSON.stringify(body);
    const reply = new Reply(request, await this.#server.request({ method, path, headers, body: sent }));
    this.commands.push(reply);
    if (!/^\/v1\/accounts\/[^/]+\/(tokens|activation)$/.test(path)) this.log.push(reply.line);
    return reply;
  }

  /**
   * @param {object | Buffer} [body] JSON, or the bytes of a file.
   * @returns {Promise<Reply>} The answer to a read can be shared with earlier callers, so it must not be changed.
   */
  async call(method, path, body, account = secretary) {
    if (this.tokens.has(account) && this.#tokenEndsMs.get(account) < this.#server.now() + dayMs)
      await this.#renew(account);
    const request = { method, path, body, account };
    const headers = account === visitor ? {} : { authorization: `Bearer ${this.tokens.get(account)}` };
    const reply = await (method === 'GET' ? this.#read(request, headers) : this.#command(request, headers));
    if (reply.status >= 500) this.serverErrors.push(reply.line);
    return reply;
  }

  /** Like `call`, for a command that is meant to be refused. It is left out of the counts of accepted commands. */
  async callInvalid(...request) {
    const reply = await this.call(...request);
    this.doNotCount(reply);
    return reply;
  }

  doNotCount(reply) {
    this.commands = this.commands.filter(x => x !== reply);
  }

  /** Requests that are sent together share one sign-in. */
  #renew(account) {
    if (!this.#renewals.has(account))
      this.#renewals.set(
        account,
        this.signIn(account).finally(() => this.#renewals.delete(account))
      );
    return this.#renewals.get(account);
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
    this.#tokenEndsMs.set(account, this.#server.now() + tokenMs);
  }

  /** Reads a list below /v1/cluster. The server caches each query's answer for a moment, so the limit varies. */
  async inspect(name) {
    return this.must('GET', `/v1/cluster/${name}?limit=${100 + (++this.#polls % 900)}`);
  }
}
