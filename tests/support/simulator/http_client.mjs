// HTTP/1.1 over simulated sockets. Node.js's own client would take most of a test's time, and uses real timers.

/** @typedef {{method?: string, path: string, headers?: Record<string, string>, body?: string | Uint8Array}} Request */
/** @typedef {{read: () => Promise<Buffer | undefined>, close: () => void}} EventStream */
/** @typedef {{status: number, headers: Record<string, string>, bytes?: Buffer, stream?: EventStream}} Reply */

/** Reads one response. */
class ResponseReader {
  #unread = Buffer.alloc(0);
  #parts = [];
  /** The bytes that are left of the body or of a chunk. */
  #left = 0;
  #isChunked = false;
  /** @type {Reply | undefined} */
  reply;

  constructor(method) {
    this.method = method;
  }

  get hasBegun() {
    return Boolean(this.reply) || this.#unread.length > 0;
  }

  /** Returns whether the response is complete. */
  take(bytes) {
    this.#unread = this.#unread.length > 0 ? Buffer.concat([this.#unread, bytes]) : bytes;
    if (!this.reply && !this.#readHead()) return false;
    do {
      const part = this.#cut(Math.min(this.#left, this.#unread.length));
      this.#left -= part.length;
      this.#parts.push(part);
      if (this.#left > 0) return false;
      if (!this.#isChunked) return this.#finish();
      const chunk = /^(?:\r\n)?([\da-f]+)\r\n/iu.exec(this.#unread.latin1Slice(0, Math.min(24, this.#unread.length)));
      if (!chunk) return false;
      if (chunk[1] === '0') return this.#unread.length >= chunk[0].length + 2 && this.#finish();
      this.#cut(chunk[0].length);
      this.#left = parseInt(chunk[1], 16);
    } while (this.#unread.length > 0);
    return false;
  }

  /** What has arrived of the body since the last call. */
  takeParts() {
    return Buffer.concat(this.#parts.splice(0));
  }

  /** Returns whether the end of the connection completes the response. */
  end() {
    return this.#left === Infinity && this.#finish();
  }

  #cut(size) {
    const part = this.#unread.subarray(0, size);
    this.#unread = this.#unread.subarray(size);
    return part;
  }

  #readHead() {
    const end = this.#unread.indexOf('\r\n\r\n');
    if (end < 0) return false;
    const [first, ...lines] = this.#cut(end + 4)
      .latin1Slice(0, end)
      .split('\r\n');
    const headers = {};
    for (const line of lines) {
      const colon = line.indexOf(':');
      const [name, value] = [line.slice(0, colon).toLowerCase(), line.slice(colon + 1).trim()];
      headers[name] = name in headers ? `${headers[name]}, ${value}` : value;
    }
    const status = Number(first.slice(9, 12));
    this.reply = { status, headers };
    if (this.method === 'HEAD' || status === 204 || status === 304) return true;
    this.#isChunked = headers['transfer-encoding'] === 'chunked';
    this.#left = this.#isChunked ? 0 : Number(headers['content-length'] ?? Infinity);
    return true;
  }

  #finish() {
    this.reply.bytes = this.#parts.length === 1 ? this.#parts[0] : Buffer.concat(this.#parts);
    return true;
  }
}

function encode(host, { method = 'GET', path, headers = {}, body }) {
  const content = Buffer.from(body ?? '');
  const all = { host, ...headers };
  if (content.length > 0 || !['GET', 'HEAD', 'DELETE'].includes(method)) all['content-length'] = content.length;
  let head = `${method} ${path} HTTP/1.1\r\n`;
  for (const name in all) head += `${name}: ${all[name]}\r\n`;
  return Buffer.concat([Buffer.from(`${head}\r\n`, 'latin1'), content]);
}

/** The requests to one server, over connections that are kept open. */
export class HttpClient {
  /** Below the server's limit for one address. */
  static maxConnections = 32;
  #idle = [];
  #waiting = [];
  #open = 0;

  /** @param {import('./simulation.mjs').Simulation} simulation */
  constructor(simulation, base) {
    this.simulation = simulation;
    this.url = new URL(base);
  }

  /**
   * @param {Request} request
   * @returns {Promise<Reply>}
   */
  request(request) {
    return new Promise((resolve, reject) => {
      this.#waiting.push({ request, resolve, reject });
      this.#sendWaiting();
    });
  }

  #sendWaiting() {
    while (this.#waiting.length > 0 && (this.#idle.length > 0 || this.#open < HttpClient.maxConnections)) {
      const connection = this.#idle.pop() ?? this.#connect();
      const job = (connection.job = this.#waiting.shift());
      job.reader = new ResponseReader(job.request.method);
      connection.socket.write(encode(this.url.host, job.request));
    }
  }

  #connect() {
    ++this.#open;
    const connection = { isUsed: false };
    connection.socket = this.simulation.connect(this.url.hostname, Number(this.url.port || 80), {
      data: bytes => this.#take(connection, bytes),
      end: () => this.#lose(connection)
    });
    return connection;
  }

  #take(connection, bytes) {
    const { job } = connection;
    const isComplete = job.reader.take(bytes);
    if (job.reader.reply?.headers['content-type'] === 'text/event-stream') this.#stream(connection, isComplete);
    else if (isComplete) this.#finish(connection);
  }

  #stream(connection, isComplete) {
    const { job } = connection;
    const read = async () => {
      for (;;) {
        const part = job.reader.takeParts();
        if (part.length > 0) return part;
        if (connection.isLost) return undefined;
        await new Promise(resolve => (job.wake = resolve));
      }
    };
    job.reader.reply.stream ??= { read, close: () => this.#lose(connection) };
    job.resolve(job.reader.reply);
    job.wake?.();
    if (isComplete) this.#lose(connection);
  }

  #finish(connection) {
    const { job } = connection;
    Object.assign(connection, { job: undefined, isUsed: true });
    job.resolve(job.reader.reply);
    if (job.reader.reply.headers.connection === 'close') this.#lose(connection);
    else this.#idle.push(connection);
    this.#sendWaiting();
  }

  #lose(connection) {
    const { job, isUsed, socket } = connection;
    if (connection.isLost) return;
    connection.isLost = true;
    socket.close();
    job?.wake?.();
    --this.#open;
    this.#idle = this.#idle.filter(x => x !== connection);
    // As browsers do: the server may have closed an idle connection while the request was on its way.
    if (job && isUsed && !job.reader.hasBegun) this.#waiting.unshift(job);
    else if (job?.reader.end()) job.resolve(job.reader.reply);
    else job?.reject(new Error(`${this.url.host} refused or closed the connection for ${job.request.path}`));
    this.#sendWaiting();
  }
}
