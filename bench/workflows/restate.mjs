// One Restate server and its service.
import { randomUUID } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { eventually } from '../../tests/support/cluster/real_cluster.mjs';
import { freePorts } from '../../tests/support/free_ports.mjs';
import { closedLoop, post } from './load.mjs';
import { installed, packages, Peer } from './peer.mjs';

export class Restate extends Peer {
  async open() {
    const [fabric, admin, ingress, service] = await freePorts(4, 0);
    const address = port => `bind-address = "127.0.0.1:${port}"\nadvertised-address = "http://127.0.0.1:${port}"`;
    writeFileSync(
      path.join(this.folder, 'restate.toml'),
      `disable-telemetry = true
log-filter = "error,octocrab=off"
default-num-partitions = 6
listen-mode = "tcp"
bind-ip = "127.0.0.1"
advertised-host = "127.0.0.1"
${address(fabric)}
[admin]
${address(admin)}
[ingress]
${address(ingress)}
`
    );
    const server = `${packages}/node_modules/@restatedev/restate-server-linux-${process.arch}`;
    this.launch(`${server}/bin/restate-server`, ['--config-file', 'restate.toml']);
    this.launch(process.execPath, [fileURLToPath(new URL('restate_service.mjs', import.meta.url)), service], {
      RESTATE_LOGGING: 'ERROR'
    });
    const run = (key, value) => post(ingress, `/steps/${key}/run`, value);
    await eventually(
      () => post(admin, '/deployments', { uri: `http://127.0.0.1:${service}` }).catch(() => false),
      'Restate registers the service'
    );
    await eventually(() => run(randomUUID(), 0).catch(() => false), 'Restate runs a workflow');
    this.loads = { Restate: closedLoop(run) };
    this.description = `Restate ${installed(`${server}/package.json`).version}: one node, six partitions, otherwise default settings. Each step is synced to disk, without replication. ctx.run steps run in one Node.js service over HTTP/2.`;
  }
}
