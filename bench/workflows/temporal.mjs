// Temporal's development server and one worker.
import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { eventually } from '../../tests/support/cluster/real_cluster.mjs';
import { freePorts } from '../../tests/support/free_ports.mjs';
import { closedLoop } from './load.mjs';
import { installed, Peer } from './peer.mjs';

export class Temporal extends Peer {
  async open() {
    const { Client, Connection } = installed('@temporalio/client');
    const [, version] = /Server ([\d.]+)/u.exec(execFileSync('temporal', ['--version']));
    const [port] = await freePorts(1, 0);
    const address = `127.0.0.1:${port}`;
    const words = `server start-dev --headless --ip 127.0.0.1 --port ${port} --log-level error
      --db-filename temporal.db --sqlite-pragma journal_mode=WAL --sqlite-pragma synchronous=FULL
      --dynamic-config-value frontend.enableServerVersionCheck=false`;
    this.launch('temporal', words.split(/\s+/u), { TEMPORAL_VERSION_CHECK_DISABLED: '1' });
    const channelArgs = { 'grpc.enable_http_proxy': 0 };
    this.connection = await eventually(
      () => Connection.connect({ address, channelArgs }).catch(() => false),
      'Temporal starts'
    );
    this.launch(process.execPath, [fileURLToPath(new URL('temporal_worker.mjs', import.meta.url)), address]);
    const { workflow } = new Client({ connection: this.connection });
    const run = (workflowId, value) =>
      workflow.execute('steps', { workflowId, taskQueue: 'steps', args: [value], workflowRunTimeout: '2m' });
    await run('first', 0);
    this.loads = { Temporal: closedLoop(run) };
    this.description = `Temporal ${version}: the development server, which is not built for speed, on SQLite (WAL, synchronous=FULL). Each step is synced to disk, without replication. Activities run in one Node.js worker.`;
  }

  async stop() {
    await this.connection?.close();
    await super.stop();
  }
}
