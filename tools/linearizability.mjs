#!/usr/bin/env node
// Checks that a real cluster is linearizable under random faults (docs/reference/testing.md).
//
//   tools/linearizability.mjs [--seed 1] [--rounds 40] [--consistency linearizable]
//
// Exits with 1 if it finds a violation, and saves the history in the build folder.
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { faults, RegisterWorkload } from '../tests/runtime/cluster/reads/register_workload.mjs';

const text = { type: 'string' };
const { values } = parseArgs({ options: { seed: text, rounds: text, consistency: text } });
const { seed = '1', rounds = '40', consistency = 'linearizable' } = values;
if (!/^[1-9]\d*$/.test(rounds) || !['linearizable', 'leader'].includes(consistency)) {
  console.error('--rounds must be a positive number, and --consistency must be linearizable or leader.');
  process.exit(2);
}
process.env.TOUCHLINE_BINARY_DIR ??= fileURLToPath(new URL('../build', import.meta.url));

const workload = new RegisterWorkload(seed);
for (const signal of ['SIGINT', 'SIGTERM'])
  process.once(signal, () => workload.cluster.stop().then(() => process.exit(2)));
// Every fault is used once before any is repeated.
const unused = [];
const schedule = Array.from({ length: Number(rounds) }, () => {
  if (unused.length === 0) unused.push(...Object.keys(faults));
  return unused.splice(workload.draw(unused.length), 1)[0];
});
try {
  await workload.start();
  await workload.run(schedule, consistency, x =>
    console.log(`node ${x.node}, ${x.fault}: ${x.reads} reads and ${x.writes} writes succeeded meanwhile`)
  );
} finally {
  await workload.cluster.stop();
}

const { reads, writes, unknown } = workload.countSince(0);
console.log(`${reads} reads, ${writes} acknowledged writes, ${unknown} writes of unknown outcome`);
const violations = workload.violations();
for (const { reason, operations } of violations) {
  console.log(`Not linearizable: ${reason}.`);
  console.table(operations);
}
if (violations.length === 0) {
  console.log('The history is linearizable.');
} else {
  const file = path.join(process.env.TOUCHLINE_BINARY_DIR, 'linearizability-history.json');
  writeFileSync(file, JSON.stringify(workload.history));
  console.log(`The history is in ${file}.`);
  process.exitCode = 1;
}
