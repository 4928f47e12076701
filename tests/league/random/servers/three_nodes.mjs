// A cluster of three nodes, of which one can be down.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { eventually, RealCluster } from '../../../support/cluster/real_cluster.mjs';
import { environmentForToday } from './clock.mjs';
import { endProcess, runCommand, unlimitedRequests } from './commands.mjs';

export const nodeIds = [1, 2, 3];

export class ThreeNodes {
  isCluster = true;
  /** The node that has been killed, or 0. */
  killed = 0;
  /** The node that gets the requests. */
  gateway = 1;
  #cluster = new RealCluster({ name: 'random', front: unlimitedRequests, environmentOf: () => this.#environment });
  #environment = environmentForToday(this.#cluster.folder);

  get base() {
    return this.#cluster.base(this.gateway);
  }

  async start() {
    await this.#cluster.start(nodeIds.length);
    await this.#untilStable();
  }

  run(...words) {
    return runCommand(this.#cluster.program, [...words, '--config', this.#cluster.configuration], this.#environment);
  }

  async kill(id) {
    await endProcess(this.#cluster.nodes.get(id), 'SIGKILL');
    this.killed = id;
    this.gateway = nodeIds.find(x => x !== id);
    await this.#untilStable();
  }

  /** Starts the killed node again, and makes it the gateway. */
  async revive() {
    this.#cluster.startNode(this.killed);
    [this.gateway, this.killed] = [this.killed, 0];
    await this.#untilStable();
  }

  /** Waits until every partition has a running leader, and all running nodes have caught up. */
  async #untilStable() {
    const running = nodeIds.filter(x => x !== this.killed);
    const isStable = ({ leader, replicas }) =>
      running.includes(leader) && running.every(id => replicas[id]?.applied_index >= replicas[leader].last_index);
    await eventually(async () => {
      const { output, problems } = await this.run('partitions', '--format', 'json');
      return problems.length === 0 && JSON.parse(output).every(isStable);
    }, 'every partition has a leader');
    await eventually(() => this.#cluster.isReady(this.gateway), `node ${this.gateway} is ready`);
  }

  /** What the nodes have logged. */
  log() {
    const logOf = id => readFileSync(path.join(this.#cluster.folder, `node-${id}.log`), 'utf8');
    return [...this.#cluster.nodes.keys()].map(id => `# Node ${id}\n${logOf(id)}`).join('\n');
  }

  stop() {
    return this.#cluster.stop();
  }
}
