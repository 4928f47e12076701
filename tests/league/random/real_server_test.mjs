// One short seed on a real server, so that random seasons also meet real threads, and the sanitizers.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { eventually, pause } from '../../support/cluster/real_cluster.mjs';
import { ShiftedClock } from '../../support/cluster/shifted_clock.mjs';
import { RealFront } from '../../support/front/real_front.mjs';
import { runProgram } from '../../support/machine.mjs';
import { NothingToChoose } from './random.mjs';
import { playSeed } from './runner.mjs';
import { startDate } from './servers.mjs';

function needsSimulator() {
  throw new NothingToChoose();
}

/** Like `Servers`, but without faults, emails or days that pass. */
class RealServer {
  #front = new RealFront('random');
  #offsetSeconds = Math.round((Date.parse(startDate) - Date.now()) / 1000);

  now = () => Date.now() + 1000 * this.#offsetSeconds;
  pause = pause;
  eventually = eventually;
  skip = needsSimulator;
  emails = needsSimulator;
  stop = () => this.#front.stop();

  /** The league goes on to wait until all flows have finished. */
  settle() {}

  start() {
    const clock = new ShiftedClock(this.#front.folder);
    clock.shift(this.#offsetSeconds);
    this.#front.environment = clock.env;
    const configuration = path.join(this.#front.folder, 'front.conf');
    writeFileSync(configuration, 'front { limits { requests-per-second = 100000, burst = 100000 } }\n');
    return this.#front.start('--config', configuration);
  }

  async request({ path: address, ...options }) {
    const response = await fetch(this.#front.base + address, options);
    const bytes = Buffer.from(await response.arrayBuffer());
    return { status: response.status, headers: Object.fromEntries(response.headers), bytes };
  }

  async run(...words) {
    const { program, environment: env } = this.#front;
    const { status, output, errors } = await runProgram(program, [...words, ...this.#front.commandOptions()], { env });
    return { output, problems: status === 0 ? [] : [`${words.join(' ')}: ${output}${errors}`] };
  }
}

test('a seed keeps every invariant on a real server', async () => {
  const { report, played } = await playSeed(3, { steps: 50, server: new RealServer() });
  assert.equal(report, '');
  assert.ok(played.steps.length >= 50);
});
