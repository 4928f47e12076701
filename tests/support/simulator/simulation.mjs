// Servers and commands in the whole-program simulator (docs/reference/simulator.md). Virtual time passes only while a test waits for
// one of these functions. A run repeats exactly if the test does not wait for anything real at the same time.
import { EventEmitter } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { gunzipSync } from 'node:zlib';
import { Connection } from './connection.mjs';
import { mailServer, parseEmail } from './emails.mjs';
import { HttpClient } from './http_client.mjs';

export const minuteMs = 60000;
export const hourMs = 60 * minuteMs;
export const dayMs = 24 * hourMs;

/** A request or a command fails if nothing reaches the test for this long, in virtual time. */
const silenceMs = 10 * minuteMs;

/** The address of a host, from 1 to 254. For the test, 127.0.0.1 is host 1. */
export const hostAddress = host => `127.0.1.${host}`;

/** Like a ChildProcess: `stdout` and `stderr` emit "data", and it emits "exit" and "close". */
class SimulatedProcess extends EventEmitter {
  stdout = new EventEmitter();
  stderr = new EventEmitter();
  /** All that it has written so far. */
  output = '';
  errors = '';
  /** Null while it runs. After a signal, 128 and its number. */
  exitCode = null;
  decoders = { output: new TextDecoder(), errors: new TextDecoder() };
}

export class Simulation {
  /** The emails that the mail server has accepted, oldest first. */
  emails = [];
  /** Each "host:port" outside the simulation that a process has tried to reach. */
  blocked = [];
  #connection;
  #startMs;
  #nowUs = 0;
  #trace = '';
  #isRunning = false;
  #failure;
  #counts = { processes: 0, sockets: 0, timers: 0 };
  #processes = new Map();
  #sockets = new Map();
  #timers = new Map();
  #services = new Map();
  #clients = new Map();
  #mailboxes = new Map([[mailServer.port, this.emails]]);
  /** What the test waits for: the functions that reject its promises. */
  #waits = new Set();

  /**
   * @param {object} [options]
   * @param {number} [options.seed]
   * @param {string | number} [options.date] The time of day at the start.
   * @param {string} [options.program] What `run` runs. It also provides the simulator.
   * @param {boolean} [options.quickPasswords] False for passwords that must also fit outside the simulator.
   * @param {string} [options.folder] The working directory. By default it is new, and `stop` removes it.
   */
  constructor({ seed = 1, date = '2027-01-06T09:00Z', program, quickPasswords = true, folder } = {}) {
    this.program = program ?? path.join(process.env.TOUCHLINE_BINARY_DIR, 'touchline');
    this.ownsFolder = !folder;
    this.folder = folder ?? mkdtempSync(path.join(os.tmpdir(), 'touchline-simulation-'));
    this.#startMs = new Date(date).getTime();
    const words = [`--seed=${seed}`, `--start-ms=${this.#startMs}`, ...(quickPasswords ? ['--quick-passwords'] : [])];
    this.#connection = new Connection(
      this.program,
      words,
      this.folder,
      events => this.#dispatch(events),
      error => this.#fail((this.#failure ??= error))
    );
  }

  /** Kills all processes. */
  async stop() {
    await this.#connection.close();
    if (this.ownsFolder) rmSync(this.folder, { recursive: true, force: true });
  }

  // -- time --

  /** Like Date.now(). */
  now() {
    return this.#startMs + Math.floor(this.#nowUs / 1000);
  }

  /** Runs everything for so long. An idle server takes about a thousandth of that in real time. */
  async pause(ms) {
    await this.#timer({ do: 'wait', us: Math.round(ms * 1000) });
  }

  /** Lets hours or years pass. Whatever becomes due meanwhile is done, in up to `steps` steps, by default 24. */
  async skip(ms, steps) {
    await this.#timer({ do: 'skip', us: Math.round(ms * 1000), steps });
  }

  /** Waits until no process has synced a file for `quietMs`, by default long enough for all that follows from a command. */
  async settle(quietMs) {
    const answer = await this.#timer({ do: 'settle', us: quietMs && quietMs * 1000 });
    if (answer !== 'done') throw new Error('The simulated processes do not stop writing.');
  }

  /** Waits until `isTrue` returns something; throws after `timeoutMs` of virtual time. */
  async eventually(isTrue, what, timeoutMs = minuteMs) {
    for (let waitMs = 20, end = this.now() + timeoutMs; ; waitMs = Math.min(2 * waitMs, 500)) {
      const found = await isTrue();
      if (found) return found;
      if (this.now() > end) throw new Error(`waited too long: ${what}`);
      await this.pause(waitMs);
    }
  }

  /** Sets a host's clock wrong by so much, or right with 0. */
  shiftClock(host, ms) {
    this.#connection.post({ do: 'clock', host, ms });
  }

  // -- processes --

  /**
   * Starts a process in `folder`. `kill(signal)` signals it, and `ended()` waits for its exit status.
   * @param {{host?: number, clock?: number, cwd?: string, env?: object, input?: string | Buffer}} [options] It inherits
   *   no variables. `clock` stands for its host in `shiftClock`.
   */
  spawn(program, words, { host = 1, clock, cwd, env, input } = {}) {
    const id = ++this.#counts.processes;
    const child = new SimulatedProcess();
    child.kill = (signal = 'SIGTERM') =>
      this.#connection.post({ do: 'signal', id, signal: os.constants.signals[signal] });
    child.ended = async () => child.exitCode ?? this.#wait(new Promise(resolve => child.once('close', resolve)));
    this.#processes.set(id, child);
    const request = { do: 'spawn', program, arguments: words.map(String), host, clock, folder: cwd, environment: env };
    this.#connection.post(request, input);
    return child;
  }

  /** Runs a command to its end. `options` are those of `spawn`, and `program`. */
  async run(words, options = {}) {
    const child = this.spawn(options.program ?? this.program, words, options);
    return { status: await child.ended(), output: child.output, errors: child.errors };
  }

  // -- the network --

  /**
   * Changes the link from one host to another. Without `state`, it is repaired.
   * @param {{broken?: boolean, delayMs?: number, bitsPerSecond?: number}} [state]
   */
  setLink(from, to, { broken = false, delayMs = 0, bitsPerSecond = 0 } = {}) {
    this.#connection.post({ do: 'link', from, to, broken, delay_us: delayMs * 1000, bits_per_second: bitsPerSecond });
  }

  /**
   * Opens a TCP connection, which has `write(bytes)` and `close()`.
   * @param {{data: (bytes: Buffer) => void, end: () => void}} handlers
   */
  connect(host, port, handlers) {
    this.#connection.post({ do: 'connect', host, port });
    return this.#addSocket(2 * this.#counts.sockets++ + 1, () => handlers);
  }

  /** Fakes a service outside the simulation. `accept` gets a socket like that of `connect`, and returns its handlers. */
  serve(host, port, accept) {
    this.#services.set(`${host}:${port}`, accept);
    this.#connection.post({ do: 'serve', host, port });
  }

  /**
   * Adds a mail server, or changes what it refuses. Returns the list that gets its emails.
   * @param {{prefix: string, reply: string, once?: boolean}[]} [refusals] For recipients whose address begins so.
   */
  serveMail(host, port, refusals) {
    this.#connection.post({ do: 'serve_mail', host, port, refusals });
    if (!this.#mailboxes.has(port)) this.#mailboxes.set(port, []);
    return this.#mailboxes.get(port);
  }

  /**
   * Sends an HTTP request to a server such as "http://127.0.1.2:8080". Header names are in lower case.
   * @param {import('./http_client.mjs').Request} request
   * @returns {Promise<import('./http_client.mjs').Reply>}
   */
  request(base, request) {
    if (!this.#clients.has(base)) this.#clients.set(base, new HttpClient(this, base));
    return this.#wait(this.#clients.get(base).request(request));
  }

  /** Like the global function, but it follows no redirects, and only event streams arrive in parts. */
  fetch = async (url, { method = 'GET', headers, body, signal } = {}) => {
    const { origin, pathname, search } = new URL(url);
    const sent = Object.fromEntries(new Headers(headers));
    if (typeof body === 'string') sent['content-type'] ??= 'text/plain;charset=UTF-8';
    const reply = await this.request(origin, { method, path: pathname + search, headers: sent, body });
    if (reply.headers['content-encoding'] === 'gzip' && reply.bytes.length > 0) reply.bytes = gunzipSync(reply.bytes);
    if (!reply.stream) return new Response(reply.bytes.length > 0 ? reply.bytes : null, reply);
    signal?.addEventListener('abort', reply.stream.close);
    const pull = async into => {
      const part = await this.#wait(reply.stream.read());
      if (signal?.aborted) into.error(signal.reason);
      else if (part) into.enqueue(part);
      else into.close();
    };
    return new Response(new ReadableStream({ pull, cancel: reply.stream.close }, { highWaterMark: 0 }), reply);
  };

  /** A hash of all that has crossed the network so far, with its time. */
  trace() {
    return this.#trace;
  }

  // -- taking turns with the simulator --

  #addSocket(id, handlersOf) {
    const socket = {
      write: bytes => this.#connection.post({ do: 'send', id }, bytes),
      close: () => this.#sockets.delete(id) && this.#connection.post({ do: 'close', id })
    };
    this.#sockets.set(id, handlersOf(socket));
    return socket;
  }

  #timer(request) {
    const id = ++this.#counts.timers;
    this.#connection.post({ ...request, id });
    return this.#wait(new Promise(resolve => this.#timers.set(id, resolve)));
  }

  #wait(promise) {
    if (this.#failure) return Promise.reject(this.#failure);
    return new Promise((resolve, reject) => {
      this.#waits.add(reject);
      promise.then(resolve, reject).then(() => this.#waits.delete(reject));
      this.#runSoon();
    });
  }

  #fail(error) {
    for (const reject of this.#waits) reject(error);
    this.#waits.clear();
  }

  /** The test first does all that it can without the simulator. */
  #runSoon() {
    if (this.#isRunning) return;
    this.#isRunning = true;
    setImmediate(() => {
      this.#isRunning = this.#waits.size > 0;
      if (this.#isRunning) this.#connection.run(silenceMs * 1000);
      this.#connection.keepAlive(this.#isRunning);
    });
  }

  #dispatch(events) {
    const paused = events.pop();
    [this.#nowUs, this.#trace] = [paused.id, paused.bytes.toString()];
    for (const event of events) this.#take(event);
    if (this.#timers.size === 0 && events.every(x => x.name === 'output' || x.name === 'errors'))
      this.#fail(new Error(`The simulation did not answer within ${silenceMs / minuteMs} virtual minutes.`));
    this.#isRunning = false;
    this.#runSoon();
  }

  #take({ name, id, bytes }) {
    if (name === 'data') this.#sockets.get(id)?.data(bytes);
    else if (name === 'ended') this.#sockets.get(id)?.end();
    else if (name === 'accepted') this.#addSocket(id, this.#services.get(bytes.toString()));
    else if (name === 'email') this.#mailboxes.get(id).push(parseEmail(bytes));
    else if (name === 'blocked') this.blocked.push(bytes.toString());
    else if (name === 'exited') this.#endProcess(id, Number(bytes.toString()));
    else if (name === 'output' || name === 'errors') {
      const child = this.#processes.get(id);
      const text = child.decoders[name].decode(bytes, { stream: true });
      child[name] += text;
      child[name === 'output' ? 'stdout' : 'stderr'].emit('data', text);
    } else {
      this.#timers.get(id)(name);
      this.#timers.delete(id);
    }
  }

  #endProcess(id, status) {
    const child = this.#processes.get(id);
    this.#processes.delete(id);
    child.exitCode = status;
    child.emit('exit', status);
    child.emit('close', status);
  }
}
