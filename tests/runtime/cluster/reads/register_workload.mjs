// HTTP clients that use the addresses of grounds as registers while nodes fail, and record what
// they see. docs/reference/testing.md describes the check.
import { eventually, pause } from '../../../support/cluster/real_cluster.mjs';
import { FaultyCluster, partitions } from './faulty_cluster.mjs';
import { findViolation } from './register_check.mjs';
import { seededRandom } from './seeded_random.mjs';

/** One league each. There are enough for every partition to have some. */
export const registers = ['ash', 'birch', 'cedar', 'elm', 'fir', 'oak'];
const clientTimeoutMs = 1000;
const clientPauseMs = 10;
/** A fault lasts until the clients have completed this many reads, and as many writes. */
export const successesPerFault = 10;

function suspend(cluster, node) {
  cluster.nodes.get(node).kill('SIGSTOP');
  return { wake: () => cluster.nodes.get(node).kill('SIGCONT') };
}

function isolate(cluster, node, resets) {
  cluster.isolate(node, resets);
  return { end: () => cluster.heal() };
}

/**
 * Each starts a fault at a node. `wake` is called when the others have taken over, and `end` when
 * the node has been asked for the values that they replaced.
 */
export const faults = {
  async kill(cluster, node) {
    await cluster.end(node, 'SIGKILL');
    return { end: () => cluster.startNode(node) };
  },
  pause: suspend,
  partition: (cluster, node) => isolate(cluster, node, false),
  'one-sided partition': (cluster, node) => isolate(cluster, node, true),
  // However long the others take, the node wakes up believing that it leads.
  'pause in a partition': (cluster, node) => ({ ...suspend(cluster, node), ...isolate(cluster, node, true) })
};

/** Three nodes with an operator and the registers. The caller stops `cluster`. */
export class RegisterWorkload {
  cluster = new FaultyCluster({ name: 'registers' });
  /** The operations on all registers. Their times count the starts and ends in this process. */
  history = [];
  #time = 0;

  /** @param {string | number} seed */
  constructor(seed) {
    this.seed = seed;
    this.draw = seededRandom(seed);
  }

  async start() {
    await this.cluster.start(3);
    await this.cluster.account('op', 'operator', 'correct horse');
    await this.cluster.actAs('op', 'correct horse');
    for (const register of registers) {
      const start = ++this.#time;
      const ground = { ground_id: 'main', name: 'Main', address: 'first' };
      const reply = await this.request(1, 'POST', `/v1/pyramids/${register}/grounds`, { body: ground });
      if (!reply.ok) throw new Error(`cannot create a register: ${await reply.text()}`);
      this.history.push({ register, node: 1, kind: 'write', value: 'first', start, end: ++this.#time });
    }
  }

  request(node, method, target, { body, level, timeoutMs = 30000 } = {}) {
    const headers = { Authorization: `Bearer ${this.cluster.token}`, 'Content-Type': 'application/json' };
    if (level) headers['Touchline-Consistency'] = level;
    const signal = AbortSignal.timeout(timeoutMs);
    return fetch(this.cluster.base(node) + target, { method, headers, signal, body: JSON.stringify(body) });
  }

  /** The body of a successful response; undefined after an error or a timeout. */
  #attempt(node, method, target, options) {
    return this.request(node, method, target, { timeoutMs: clientTimeoutMs, ...options })
      .then(async reply => {
        const body = await reply.json();
        return reply.ok ? body : undefined;
      })
      .catch(() => undefined);
  }

  /** A write that is not acknowledged stays in the history without an end. */
  async write(node, register) {
    const start = ++this.#time;
    const operation = { register, node, kind: 'write', value: `v${start}`, start, end: Infinity };
    this.history.push(operation);
    const body = { ground: { address: operation.value } };
    if (!(await this.#attempt(node, 'PATCH', `/v1/pyramids/${register}/grounds/main`, { body }))) return false;
    operation.end = ++this.#time;
    return true;
  }

  /** A read that fails has no effect, and is not recorded. */
  async read(node, register, level) {
    const start = ++this.#time;
    const reply = await this.#attempt(node, 'GET', `/v1/pyramids/${register}/grounds`, { level });
    if (!reply) return false;
    const value = reply.grounds?.[0]?.address ?? 'nothing';
    this.history.push({ register, node, kind: 'read', value, start, end: ++this.#time });
    return true;
  }

  /** Counts the operations that began after `time`. */
  countSince(time) {
    const recent = this.history.filter(x => x.start > time);
    const reads = recent.filter(x => x.kind === 'read').length;
    const unknown = recent.filter(x => x.end === Infinity).length;
    return { reads, writes: recent.length - reads - unknown, unknown };
  }

  /**
   * Applies each fault to a leader, while a writer and two readers use every node.
   * @param {string[]} names Keys of `faults`.
   * @param {string} level The consistency of the reads.
   * @param {(result: {fault: string, node: number, reads: number, writes: number}) => void} report
   */
  async run(names, level, report) {
    const load = { isRunning: true };
    const clients = this.cluster.ids.flatMap(node =>
      ['write', 'read', 'read'].map(async (kind, i) => {
        const draw = seededRandom(`${this.seed}/${node}/${i}`);
        let register = registers[0];
        while (load.isRunning) {
          const succeeded = await this[kind](node, register, level);
          // A pending write holds up reads of its register, which would hide stale values. So a
          // writer stays with one register until it succeeds.
          if (succeeded || kind === 'read') register = registers[draw(registers.length)];
          await pause(clientPauseMs);
        }
      })
    );
    try {
      for (const name of names) report(await this.#round(name, level));
    } finally {
      load.isRunning = false;
      await Promise.all(clients);
    }
    // These reads reveal a write that was lost in the last round.
    await this.#readEverywhere(level);
  }

  #readEverywhere(level) {
    const readOne = (node, x) => eventually(() => this.read(node, x, level), `node ${node} serves ${x}`);
    return Promise.all(this.cluster.ids.flatMap(node => registers.map(x => readOne(node, x))));
  }

  async #round(fault, level) {
    await this.#readEverywhere(level);
    const node = await this.cluster.leaderOf(this.draw(partitions));
    const other = this.cluster.ids.filter(id => id !== node)[this.draw(2)];
    const { wake, end } = await faults[fault](this.cluster, node);
    const began = this.#time;
    // As soon as the majority has replaced a value, the old leader is asked for it.
    const probes = [];
    const replace = async register => {
      await eventually(() => this.write(other, register), `the majority writes ${register}`);
      probes.push(this.read(node, register, level));
    };
    await Promise.all(registers.map(replace));
    await eventually(() => {
      const { reads, writes } = this.countSince(began);
      return Math.min(reads, writes) >= successesPerFault;
    }, `reads and writes succeed during the fault "${fault}"`);
    const { reads, writes } = this.countSince(began);
    wake?.();
    await Promise.all([...probes, ...registers.map(x => this.read(node, x, level))]);
    end?.();
    return { fault, node, reads, writes };
  }

  /** Registers are independent, so the history is linearizable if that of each register is. */
  violations() {
    return registers.map(name => findViolation(this.history.filter(x => x.register === name))).filter(Boolean);
  }
}
