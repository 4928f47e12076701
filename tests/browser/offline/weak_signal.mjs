// A proxy between a browser and a real server that fails as a phone's connection does. Playwright's
// own offline switch does not always reach a service worker.
import http from 'node:http';

export class WeakSignal {
  /**
   * "good"; "none", which fails at once; "hanging", which never answers; "one-way", where commands
   * arrive but their replies are lost; or "maintenance", a proxy's own page with `maintenanceStatus`.
   */
  state = 'good';
  maintenanceStatus = 200;
  /** Every request that reached the server: {method, url, status, isRepeat}. */
  log = [];
  /** Requests that did not reach the server. */
  missed = [];
  /** May answer a request instead of the server, with {status, body, headers}. */
  intercept = async () => undefined;
  #sockets = new Set();

  /** @param {{port: number}} front */
  constructor(front) {
    this.front = front;
  }

  async start() {
    this.server = http.createServer((request, response) => this.#handle(request, response));
    this.server.on('connection', socket => {
      this.#sockets.add(socket);
      socket.on('close', () => this.#sockets.delete(socket));
    });
    await new Promise(done => this.server.listen(0, '127.0.0.1', done));
    this.base = `http://127.0.0.1:${this.server.address().port}`;
  }

  stop() {
    this.server.close();
    this.set('none');
  }

  /** Open connections, such as event streams, break. */
  set(state) {
    this.state = state;
    for (const socket of this.#sockets) socket.destroy();
  }

  /** The commands that took effect, as the last part of their paths. */
  effects = () =>
    this.log
      .filter(x => !['GET', 'HEAD'].includes(x.method) && x.status < 300 && !x.isRepeat)
      .map(x => x.url.split('/').at(-1));

  async #handle(request, response) {
    const { method, url, headers } = request;
    const { state } = this;
    if (['none', 'hanging', 'maintenance'].includes(state)) this.missed.push({ method, url });
    if (state === 'none') return request.socket.destroy();
    if (state === 'hanging') return undefined;
    if (state === 'maintenance')
      return response.writeHead(this.maintenanceStatus, { 'Content-Type': 'text/html' }).end('Back soon');
    const own = await this.intercept(request);
    if (own) {
      this.log.push({ method, url, status: own.status });
      return response.writeHead(own.status, own.headers).end(own.body);
    }
    const target = { host: '127.0.0.1', port: this.front.port, path: url, method, headers, agent: false };
    const forwarded = http.request(target, reply => {
      const isRepeat = reply.headers['idempotency-replayed'] === 'true';
      this.log.push({ method, url, status: reply.statusCode, isRepeat });
      if (state === 'one-way' && method !== 'GET') return request.socket.destroy();
      reply.on('error', () => response.destroy());
      response.writeHead(reply.statusCode, reply.headers).flushHeaders();
      return reply.pipe(response);
    });
    forwarded.on('error', () => response.writable && !response.headersSent && response.writeHead(502).end());
    // A command is followed to its end, so that the log has its outcome.
    if (method === 'GET') response.on('close', () => forwarded.destroy());
    return request.pipe(forwarded);
  }
}
