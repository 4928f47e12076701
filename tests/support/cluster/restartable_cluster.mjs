// A cluster of real processes whose configuration and data directories a test changes.
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { eventually, RealCluster } from './real_cluster.mjs';

export class RestartableCluster extends RealCluster {
  /**
   * Replaces the line that sets the number of partitions at the first start.
   * @type {string | undefined}
   */
  firstSetting;

  /** @param {number} id */
  startNode(id) {
    if (this.nodes.size === 0 && this.firstSetting !== undefined) this.setPartitions(this.firstSetting);
    super.startNode(id);
  }

  /** @param {string} line */
  setPartitions(line) {
    const text = readFileSync(this.configuration, 'utf8');
    writeFileSync(this.configuration, text.replace(/partitions = \d+/u, line));
  }

  /** @param {number} id */
  directory(id) {
    return path.join(this.folder, `node-${id}`);
  }

  /** @param {number} id */
  async stopNode(id) {
    const child = this.nodes.get(id);
    child.kill('SIGTERM');
    await once(child, 'exit');
  }

  /**
   * Runs a command with the cluster's configuration, which acts as an operator.
   * @param {string[]} words
   */
  operate(...words) {
    const options = { encoding: 'utf8', stdio: ['ignore', 'pipe', 'pipe'] };
    return execFileSync(this.program, [...words, '--config', this.configuration], options);
  }

  /** Waits until every node has every partition, and returns their number. */
  completePartitions() {
    const isComplete = x =>
      x.leader &&
      Object.values(x.replicas).filter(y => y.applied_index >= y.last_index).length === this.nodes.size;
    const count = () => {
      try {
        const all = JSON.parse(this.operate('partitions', '--format', 'json'));
        return all.every(isComplete) && all.length;
      } catch {
        return 0;
      }
    };
    return eventually(count, 'complete replicas', 60000);
  }
}
