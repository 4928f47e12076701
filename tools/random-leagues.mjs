#!/usr/bin/env node
// Plays random seasons on a real server, and checks invariants after each action (docs/reference/testing.md).
//
//   tools/random-leagues.mjs [--seeds 3] [--first-seed N] [--steps 60] [--logs FOLDER] [--counts]
//
// The first seed is random by default. --steps is the number of actions in each season. --logs saves each seed's
// commands, and --counts prints how often each action and invariant was used. Exits with 1 if a seed is broken.
import { randomInt } from 'node:crypto';
import { mkdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';

function fail(message) {
  console.error(message);
  process.exit(2);
}

function readOptions() {
  const text = fallback => ({ type: 'string', default: fallback });
  const options = {
    seeds: text('3'),
    'first-seed': text(String(randomInt(1000, 1e9))),
    steps: text('60'),
    logs: text(''),
    counts: { type: 'boolean' }
  };
  try {
    return parseArgs({ options }).values;
  } catch (error) {
    return fail(`${error.message}\nThe options are --seeds, --first-seed, --steps, --logs and --counts.`);
  }
}

const values = readOptions();
const [seeds, firstSeed, steps] = ['seeds', 'first-seed', 'steps'].map(name =>
  /^[1-9]\d{0,14}$/.test(values[name]) ? Number(values[name]) : fail(`--${name} must be a positive whole number.`)
);
if (values.logs) mkdirSync(values.logs, { recursive: true });

// The test helpers read this variable when they are loaded.
process.env.TOUCHLINE_BINARY_DIR ??= fileURLToPath(new URL('../build', import.meta.url));
const { Coverage } = await import('../tests/league/random/findings.mjs');
const { Run } = await import('../tests/league/random/runner.mjs');

let run;
for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => run.stop().then(() => process.exit(2)));

const coverage = new Coverage();
let held = 0;
for (let seed = firstSeed; seed < firstSeed + seeds; ++seed) {
  run = new Run(seed, { steps, coverage });
  const report = await run.play(values.logs);
  console.log(report || `Seed ${seed} holds.`);
  if (!report) ++held;
}
if (values.counts) console.log(String(coverage));
console.log(`${held} of ${seeds} seeds hold.`);
process.exitCode = held === seeds ? 0 : 1;
