// Simulates England's four tiers in one process and on three nodes, in turns with another program.
// Fails unless every run prints the same bytes.
//
//   node bench/simulate.mjs [--seasons 10] [--rounds 5] [OTHER_PROGRAM]
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs, promisify } from 'node:util';
import { RealCluster } from '../tests/support/cluster/real_cluster.mjs';

const root = fileURLToPath(new URL('..', import.meta.url));
process.env.TOUCHLINE_BINARY_DIR ??= path.join(root, 'build');
const { values, positionals } = parseArgs({
  options: { seasons: { type: 'string', default: '10' }, rounds: { type: 'string', default: '5' } },
  allowPositionals: true
});
const programs = [path.join(process.env.TOUCHLINE_BINARY_DIR, 'touchline'), ...positionals.slice(0, 1)];
const command = [
  'season',
  'simulate',
  '--pyramid',
  path.join(root, 'config/england.conf'),
  '--seasons',
  values.seasons
];
const outputs = new Set();

/** The most resident memory that a process has had; 0 once it has ended. */
function peakMib(child) {
  try {
    return /VmHWM:\s*(\d+)/u.exec(readFileSync(`/proc/${child.pid}/status`, 'utf8'))[1] / 1024;
  } catch {
    return 0;
  }
}

async function simulate(program, ...where) {
  const began = performance.now();
  const running = promisify(execFile)(program, [...command, ...where], { maxBuffer: Infinity });
  let mib = 0;
  const watch = setInterval(() => (mib = Math.max(mib, peakMib(running.child))), 50);
  const { stdout } = await running.finally(() => clearInterval(watch));
  assert.equal(outputs.add(stdout).size, 1, `${program} ${where.join(' ')} printed other seasons.`);
  return { seconds: (performance.now() - began) / 1000, mib };
}

async function measure(program) {
  const cluster = new RealCluster({ name: 'simulate' });
  cluster.program = path.resolve(program);
  try {
    const alone = await simulate(cluster.program, '--data-dir', path.join(cluster.folder, 'alone'));
    await cluster.start(3);
    await cluster.untilFormed();
    const replicated = await simulate(cluster.program, '--connect', cluster.ports.map(x => `127.0.0.1:${x}`).join(','));
    return {
      'One process, seconds': alone.seconds,
      'One process, peak MiB': alone.mib,
      'Three nodes, seconds': replicated.seconds,
      'Three nodes, peak MiB of a node': Math.max(...[...cluster.nodes.values()].map(peakMib))
    };
  } finally {
    await cluster.stop();
  }
}

const runs = programs.map(() => []);
for (let round = 0; round < Number(values.rounds); ++round)
  for (const turn of programs.keys()) {
    const side = (round + turn) % programs.length;
    runs[side].push(await measure(programs[side]));
  }

const median = all => all.sort((a, b) => a - b)[Math.floor(all.length / 2)].toFixed(2);
const [ours, other] = runs;
const rows = Object.keys(ours[0]).map(name => [
  name,
  ...runs.map(side => median(side.map(x => x[name]))),
  ...(other ? [median(ours.map((x, i) => x[name] / other[i][name]))] : [])
]);
const head = [`Seasons: ${values.seasons}`, 'This build', ...(other ? ['Other', 'Ratio'] : [])];
for (const row of [head, head.map(() => '---'), ...rows]) console.log(`| ${row.join(' | ')} |`);
