// A cluster with six partitions in the whole-program simulator, each node on its own host, and an operator on another.
import assert from 'node:assert/strict';
import { randomInt } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { hostAddress, Simulation } from './simulation.mjs';

export const seed = Number(process.env.TOUCHLINE_SIMULATOR_SEED ?? randomInt(1, 2 ** 31));
/** More than twice as long as the preferred leader takes to come back. */
export const steadyMs = 5000;
export const operatorHost = 20;

export class SimulatedCluster {
  /** `nodes` has further settings for each node. */
  static async start(t, nodes, settings = '') {
    const cluster = new this();
    cluster.sim = new Simulation({ seed });
    t.after(() => cluster.sim.stop());
    const entries = nodes.map(
      (more, i) =>
        `{ id = ${i + 1}, host = "${hostAddress(i + 1)}", port = 7000, data-directory = "n${i + 1}", ${more} }`
    );
    writeFileSync(
      path.join(cluster.sim.folder, 'cluster.conf'),
      `cluster {\nname = "simulated"\nreplicas = 3\n${settings}\nnodes = [${entries}]\n}\ntouchline {\npartitions = 6\n}\n` +
        'front {\nlisten = "127.0.1.{id}:8080"\n}\n'
    );
    cluster.ids = nodes.map((_, i) => i + 1);
    for (const id of cluster.ids) cluster.startNode(id);
    await cluster.untilFormed();
    return cluster;
  }

  nodes = new Map();

  startNode(id) {
    this.nodes.set(
      id,
      this.sim.spawn(this.sim.program, ['node', '--config', 'cluster.conf', '--id', id], { host: id })
    );
  }

  async untilFormed() {
    const isReady = id =>
      this.sim.fetch(`http://${hostAddress(id)}:8080/readyz?scope=node`).then(
        x => x.ok,
        () => false
      );
    for (const id of this.ids) await this.sim.eventually(() => isReady(id), `node ${id} is ready`);
    await this.sim.pause(steadyMs);
  }

  async stopNode(id, signal = 'SIGKILL') {
    this.nodes.get(id).kill(signal);
    await this.nodes.get(id).ended();
  }

  setBroken(one, other, broken) {
    this.sim.setLink(one, other, { broken });
    this.sim.setLink(other, one, { broken });
  }

  /** From a host of its own, so that broken links between nodes do not affect it. */
  attempt = (...words) => this.sim.run([...words, '--config', 'cluster.conf'], { host: operatorHost });

  async run(...words) {
    const { status, output, errors } = await this.attempt(...words);
    assert.equal(status, 0, errors);
    return output;
  }

  shell = line => this.run('shell', '--yes', '-c', line);
  json = async line => JSON.parse(await this.run('shell', '--yes', '--format', 'json', '-c', line));
  addTeam = id => this.run('send', 'team.create', '--id', id, 'league=town.1', `name=${id}`);
  leaders = async () => (await this.json('partitions')).map(x => x.leader);
}
