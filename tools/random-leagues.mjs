#!/usr/bin/env node
// Plays random seasons in the simulator, and checks invariants after each action (docs/reference/testing.md).
//
//   tools/random-leagues.mjs [--seeds 10] [--first-seed N] [--steps 100] [--logs FOLDER] [--counts] [--no-shrink]
//                            [--twins order|load|undo | --undo]
//
// The first seed is random by default. --steps is the number of actions in each seed. --logs saves each seed's commands,
// and --counts prints how often each action, command and invariant was used. A broken seed is shrunk and printed as a
// test, unless --no-shrink is given. --twins compares each seed with a twin, and neither logs nor shrinks.
// --undo plays short seeds, of 12 actions by default, that check only undos and each action's own invariants.
// Exits with 1 if a seed is broken.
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
    seeds: text('10'),
    'first-seed': text(String(randomInt(1000, 1e9))),
    steps: { type: 'string' },
    logs: text(''),
    twins: text(''),
    undo: { type: 'boolean' },
    counts: { type: 'boolean' },
    'no-shrink': { type: 'boolean' }
  };
  try {
    return parseArgs({ options }).values;
  } catch (error) {
    return fail(
      `${error.message}\nThe options are --seeds, --first-seed, --steps, --logs, --twins, --undo, --counts and --no-shrink.`
    );
  }
}

const values = readOptions();
if (values.undo && values.twins) fail('Give either --undo or --twins, but not both.');
values.steps ??= values.undo ? '12' : '100';
const [seeds, firstSeed, steps] = ['seeds', 'first-seed', 'steps'].map(name =>
  /^[1-9]\d{0,14}$/.test(values[name]) ? Number(values[name]) : fail(`--${name} must be a positive whole number.`)
);
if (values.logs) mkdirSync(values.logs, { recursive: true });

// The test helpers read this variable when they are loaded.
process.env.TOUCHLINE_BINARY_DIR ??= fileURLToPath(new URL('../build', import.meta.url));
const { actions } = await import('../tests/league/random/actions/all.mjs');
const { Coverage } = await import('../tests/league/random/findings.mjs');
const { explain, playSeed, playUndoSeed } = await import('../tests/league/random/runner.mjs');
const twins = values.twins && (await import('../tests/league/random/twins.mjs'));
if (twins && !twins.twinProperties.includes(values.twins))
  fail(`--twins must be one of ${twins.twinProperties.join(', ')}.`);
const playAlone = values.undo ? playUndoSeed : playSeed;
const play = twins ? twins.playTwins.bind(null, values.twins) : playAlone;
const shrinks = !twins && !values['no-shrink'];

// The current seed ends first, so that its temporary folder is removed.
let isInterrupted = false;
for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => (isInterrupted = true));

const coverage = new Coverage();
let held = 0;
for (let seed = firstSeed; seed < firstSeed + seeds; ++seed) {
  const outcome = await play(seed, { steps, coverage, logFolder: values.logs });
  if (isInterrupted) process.exit(2);
  if (outcome.broken.length === 0) ++held;
  if (outcome.broken.length === 0) console.log(`Seed ${seed} holds.`);
  else console.log(shrinks ? await explain(outcome) : `Seed ${seed} is broken:\n${outcome.report}`);
}
const gaps = values.counts && !values.undo ? coverage.gaps(Object.keys(actions)) : coverage.refusals();
const undos = [...coverage.undone.values()].reduce((a, b) => a + b, 0);
const lines = [...(values.counts ? coverage.counts() : []), ...gaps, ...coverage.knownFailures()];
console.log([...lines, `${undos} actions were undone at once.`, `${held} of ${seeds} seeds hold.`].join('\n'));
process.exitCode = held === seeds ? 0 : 1;
