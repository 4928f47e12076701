// Starts many sleeping workflows on three nodes, kills a leader's node, and wakes them all at once.
// See bench/workflows/run for the options.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { eventually, pause } from '../../tests/support/cluster/real_cluster.mjs';
import { Touchline } from './touchline.mjs';

const { values } = parseArgs({
  options: {
    count: { type: 'string', default: '1000000' },
    down: { type: 'string', default: '20' },
    'wake-after': { type: 'string', default: '600' },
    program: { type: 'string', multiple: true }
  }
});
const [count, downSeconds, wakeSeconds] = [values.count, values.down, values['wake-after']].map(Number);
assert.ok(count > 0 && downSeconds >= 0 && wakeSeconds > 0, 'Give numbers for --count, --down and --wake-after.');
const ids = [1, 2, 3];
const clients = 512;
const maxPhaseSeconds = 1800;
const unlimited = 1e9;

/** One program's run, which prints a row for each phase. */
class Run extends Touchline {
  timeouts = 0;
  terms = 0;

  /** Prints a row. `figures` are those of the phase's load, if it had one. */
  async report(phase, figures) {
    const files = ids.map(id => readFileSync(`/proc/${this.nodes.get(id).pid}/status`, 'utf8'));
    const megabytes = (text, name) => Math.round((parseInt(text.split(`${name}:`)[1]) * 1024) / 1e6);
    const memory = ['RssAnon', 'VmRSS'].map(name => files.map(text => megabytes(text, name)).join(', '));
    const termOf = x => Math.max(0, ...Object.values(x.replicas).map(y => y.term));
    const before = this.terms;
    this.terms = (await this.partitions()).reduce((sum, x) => sum + termOf(x), 0);
    this.timeouts += figures?.timeouts ?? 0;
    const load = figures
      ? [figures.seconds.toFixed(1), figures.count, figures.timeouts, Math.round(figures.longest)]
      : ['', '', '', ''];
    console.log(`| ${[phase, ...load, before ? this.terms - before : '', ...memory].join(' | ')} |`);
  }

  partitions() {
    const list = () => {
      try {
        return JSON.parse(this.operate('partitions', '--format', 'json'));
      } catch {
        return undefined;
      }
    };
    return eventually(list, 'the list of partitions');
  }

  /** Starts further workflows, which do not wake, for as long as `work` takes. Returns their figures. */
  async underLoad(prefix, loadClients, work) {
    const load = this.beginLoad('start-sleepers', prefix, loadClients, maxPhaseSeconds, unlimited);
    const ended = load.figures.then(() => assert.fail(`This phase did not end in ${maxPhaseSeconds} s.`));
    try {
      await load.started;
      await Promise.race([work(), ended]);
    } finally {
      load.stop();
    }
    return load.figures;
  }

  /** The text of a node's answer; empty if it does not answer in time, or is not ready. */
  async get(id, route) {
    try {
      const response = await fetch(this.base(id) + route, { headers: this.headers, signal: AbortSignal.timeout(5000) });
      return response.ok ? await response.text() : '';
    } catch {
      return '';
    }
  }

  /** The sum of a metric over all nodes; NaN unless all of them answer. */
  async metric(name) {
    const pattern = new RegExp(`^touchline_${name} (\\S+)`, 'mu');
    const texts = await Promise.all(ids.map(id => this.get(id, '/metrics')));
    return texts.reduce((sum, text) => sum + Number(pattern.exec(text)?.[1]), 0);
  }

  async failOver() {
    const partitions = await this.partitions();
    const led = id => partitions.filter(x => x.leader === id).length;
    const [victim] = ids.toSorted((a, b) => led(b) - led(a));
    const killed = await this.underLoad('killed', clients, async () => {
      this.kill(victim);
      await pause(downSeconds * 1000);
    });
    this.startNode(victim);
    await this.report(`Kill the leader of ${led(victim)} partitions`, killed);
    const isBack = () => this.get(victim, '/readyz?scope=node');
    const back = await this.underLoad('back', 1, () => eventually(isBack, 'the node', maxPhaseSeconds * 1000));
    await this.report('The node catches up', back);
  }

  /** A timer that is handled slowly is delivered again, so the count alone does not show the end. */
  async untilWoken() {
    let last;
    const hasEnded = async () => {
      await pause(1000);
      const before = last;
      last = await this.metric('deadlines_total');
      return last >= count && last === before;
    };
    await eventually(hasEnded, 'all timers', maxPhaseSeconds * 1000);
  }

  async measure() {
    await this.open();
    console.log(`${this.program}
${this.description}

| Phase | Seconds | Requests | Timeouts | Longest wait, ms | Elections | Anonymous MB | Resident MB |
| --- | ---: | ---: | ---: | ---: | ---: | ---: | ---: |`);
    await this.report('Empty');
    const wakeAt = Math.round(Date.now() + wakeSeconds * 1000);
    const started = await this.load('start-sleepers', 's', clients, maxPhaseSeconds, count, wakeAt);
    await this.report('Start', started);
    assert.equal(started.count, count);
    assert.ok(Date.now() < wakeAt, 'The workflows woke before all had started. Raise --wake-after.');
    await this.failOver();
    const left = wakeAt - Date.now();
    await pause(Math.max(left, 0));
    await this.report(left > 0 ? `After ${Math.round(left / 1000)} idle seconds` : 'The timers are already due');
    await this.report('Wake', await this.underLoad('woken', 1, () => this.untilWoken()));
    const checked = await this.load('check-woken', 's', clients, maxPhaseSeconds, count);
    await this.report('Read every workflow', checked);
    assert.equal(checked.count, count);
    assert.equal(this.timeouts, 0, `${this.timeouts} requests timed out.`);
  }
}

for (const program of values.program ?? [undefined]) {
  const run = new Run();
  if (program) run.program = path.resolve(program);
  try {
    await run.measure();
  } catch (error) {
    console.error(`${run.program} failed: ${error.message}`);
    process.exitCode = 1;
  } finally {
    await run.stop();
  }
  console.log();
}
// The waits of a failed phase would otherwise keep the process alive.
process.exit();
