// Three nodes of the application in steps.cpp.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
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
    'Touchline, C++ client': async (...how) => {
      const figures = await this.load('run-steps', ...how, 1e8);
      assert.equal(figures.timeouts, 0, 'A workflow timed out.');
      return figures;
    }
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

  /** Begins the load of steps.cpp. It has `started` once it has connected, and `stop` ends it early. */
  beginLoad(command, ...words) {
    const running = promisify(execFile)(this.program, [command, this.configuration, ...words.map(String)]);
    return {
      started: Promise.race([once(running.child.stdout, 'data'), running]),
      figures: running.then(({ stdout }) => JSON.parse(stdout.trim().split('\n').at(-1))),
      stop: () => running.child.kill('SIGTERM')
    };
  }

  /** Runs the load of steps.cpp, and returns its figures. */
  async load(...words) {
    const { started, figures } = this.beginLoad(...words);
    return (await Promise.all([started, figures]))[1];
  }
}
