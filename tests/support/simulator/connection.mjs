// The pipes to `touchline simulator` (docs/reference/simulator.md).
import { spawn } from 'node:child_process';
import { once } from 'node:events';

/** @typedef {{name: string, id: number, bytes: Buffer}} SimulatorEvent */

export class Connection {
  #child;
  #queued = [];
  #unread = [];
  #unreadSize = 0;
  /** The size of the event that has arrived in part. */
  #wanted = 0;
  #events = [];
  #errors = '';
  #isNeeded = true;

  /**
   * @param {(events: SimulatorEvent[]) => void} onPause Gets the events of one run, of which the last is "paused".
   * @param {(error: Error) => void} onEnd
   */
  constructor(program, words, folder, onPause, onEnd) {
    this.#child = spawn(program, ['simulator', ...words], { cwd: folder });
    this.#child.stdout.on('data', chunk => this.#take(chunk, onPause));
    this.#child.stderr.on('data', x => (this.#errors += x));
    // The end of the process is reported instead.
    this.#child.stdin.on('error', () => {});
    this.#child.on('error', onEnd);
    this.ended = once(this.#child, 'close').then(
      ([status, signal]) => onEnd(new Error(`The simulator has ended (${signal ?? status}). ${this.#errors}`)),
      () => {}
    );
    this.keepAlive(false);
  }

  /** Keeps a request until `run`. */
  post(request, bytes) {
    const body = typeof bytes === 'string' ? Buffer.from(bytes) : bytes;
    this.#queued.push(Buffer.from(`${JSON.stringify({ ...request, size: body?.length })}\n`));
    if (body) this.#queued.push(body);
  }

  run(us) {
    this.post({ do: 'run', us });
    this.#child.stdin.write(Buffer.concat(this.#queued.splice(0)));
  }

  /** A test can end while the simulator is idle, which then ends too. */
  keepAlive(isNeeded) {
    if (isNeeded === this.#isNeeded || this.#child.stdin.writableEnded) return;
    this.#isNeeded = isNeeded;
    for (const x of [this.#child, ...this.#child.stdio]) x[isNeeded ? 'ref' : 'unref']();
  }

  /** The simulator then kills its processes. */
  close() {
    this.keepAlive(true);
    this.#child.stdin.end();
    return this.ended;
  }

  #take(chunk, onPause) {
    this.#unread.push(chunk);
    if ((this.#unreadSize += chunk.length) < this.#wanted) return;
    const input = this.#unread.length === 1 ? chunk : Buffer.concat(this.#unread);
    let at = 0;
    this.#wanted = 0;
    for (let end; (end = input.indexOf(10, at)) >= 0;) {
      const [name, id, size] = input.latin1Slice(at, end).split(' ');
      const next = end + 1 + Number(size);
      if (next > input.length) {
        this.#wanted = next - at;
        break;
      }
      this.#events.push({ name, id: Number(id), bytes: input.subarray(end + 1, next) });
      at = next;
    }
    this.#unreadSize = input.length - at;
    this.#unread = this.#unreadSize > 0 ? [input.subarray(at)] : [];
    if (this.#events.at(-1)?.name === 'paused') onPause(this.#events.splice(0));
  }
}
