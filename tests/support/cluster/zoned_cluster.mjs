// A cluster of real processes with three replicas, whose nodes can name zones.
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { eventually, RealCluster } from './real_cluster.mjs';

export class ZonedCluster extends RealCluster {
  /** One letter for each node. Nodes read this and `leaderZone` when they start. */
  zones = '';
  leaderZone = '';

  /** @param {number} id */
  startNode(id) {
    const current = readFileSync(this.configuration, 'utf8');
    this.withoutZones ??= current;
    const preference = this.leaderZone && `\n  leader-zone = "${this.leaderZone}"`;
    const wanted = this.withoutZones
      .replace(/replicas = \d+/u, `replicas = 3${preference}`)
      .replaceAll(/id = (\d+),/gu, (line, node) =>
        this.zones ? `${line}\n      zone = "${this.zones[node - 1]}",` : line
      );
    if (wanted !== current) writeFileSync(this.configuration, wanted);
    super.startNode(id);
  }

  /**
   * @param {number} id
   * @param {NodeJS.Signals} signal
   */
  async end(id, signal) {
    const child = this.nodes.get(id);
    child.kill(signal);
    await once(child, 'exit');
  }

  /** @param {number} id */
  async restart(id) {
    await this.end(id, 'SIGTERM');
    this.startNode(id);
    await eventually(() => this.isReady(id), `node ${id} is ready again`, 60000);
  }
}
