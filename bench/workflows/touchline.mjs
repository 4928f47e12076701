// Three nodes of the application in steps.cpp.
import { execFile } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { promisify } from 'node:util';
import { longTokenMs } from '../../tests/support/cluster/real_cluster.mjs';
import { RestartableCluster } from '../../tests/support/cluster/restartable_cluster.mjs';
import { closedLoop, post } from './load.mjs';

const noRateLimit = 'limits {\n requests-per-second = 1000000\n burst = 1000000\n}';

export class Touchline extends RestartableCluster {
  description =
    'Touchline: three nodes, six partitions, no HTTP rate limit, otherwise default settings. Each step is synced to disk on two of three replicas. Effects run in the nodes.';

  loads = {
    'Touchline, HTTP': closedLoop(
      async (key, value) => (await post(this.fronts[value % 3], `/v1/steps/${key}`, { value }, this.headers)).value
    ),
    'Touchline, C++ client': (...how) => this.load('run-steps', ...how, 1e8)
  };

  constructor() {
    super({ name: 'steps', program: 'bench_workflows', front: noRateLimit });
  }

  async open() {
    await this.start(3);
    await this.completePartitions();
    const password = randomUUID();
    const [invitation] = /[^\s"]+:\d+:[^\s"]+/u.exec(this.operate('account', 'create', 'op', '--role', 'operator'));
    await post(this.fronts[0], '/v1/accounts/op/activation', { invitation, password });
    const { token } = await post(this.fronts[0], '/v1/tokens', { user: 'op', password, lifetime_ms: longTokenMs });
    this.headers = { authorization: `Bearer ${token}` };
  }

  /** Runs the load of steps.cpp, and returns its figures. */
  async load(command, ...words) {
    const { stdout } = await promisify(execFile)(this.program, [command, this.configuration, ...words.map(String)]);
    return JSON.parse(stdout);
  }
}
