#!/usr/bin/env node
// Runs three nodes under a mixed load, and kills one every three minutes (docs/reference/testing.md).
//
//   tools/soak.mjs [--minutes 60]
//
// Exits with 1 if an acknowledged command is lost, or if memory, threads, open files or disk do not level off.
// The nodes' data and logs are then kept.
import { fileURLToPath } from 'node:url';
import { pause } from '../tests/support/cluster/real_cluster.mjs';
import { growthIn, medianOf } from '../tests/system/soak/resources.mjs';

const roundMinutes = 3;
const sampleMs = 5000;
const downMs = 15000;
const backupSeconds = 30;

const [option = '--minutes', minutes = '60', ...rest] = process.argv.slice(2);
if (option !== '--minutes' || rest.length > 0 || !/^\d+$/u.test(minutes) || minutes < 12 || minutes > 180) {
  console.error('Usage: tools/soak.mjs [--minutes N], where N is from 12 to 180. The default is 60.');
  process.exit(2);
}

// The test helpers read this variable when they are loaded.
process.env.TOUCHLINE_BINARY_DIR ??= fileURLToPath(new URL('../build', import.meta.url));
const { MixedLoad } = await import('../tests/system/soak/mixed_load.mjs');

const load = new MixedLoad();
for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => load.stop().then(() => process.exit(2)));

/** @type {Map<number, object[]>} The samples of each node. */
const samples = new Map([1, 2, 3].map(id => [id, []]));

/**
 * Samples the nodes for one round, and prints the medians.
 * @param {number} minute When the round ends.
 * @returns {Promise<void>}
 */
async function watchRound(minute) {
  const count = (roundMinutes * 60000) / sampleMs;
  for (let i = 0; i < count; ++i) {
    await pause(sampleMs);
    for (const [id, taken] of samples) taken.push(load.sample(id) ?? taken.at(-1));
  }
  const columns = [...samples.values()].map(taken => {
    const { memory, threads, files, disk } = medianOf(taken.slice(-count));
    return [memory, threads, files, disk].map(x => x.toFixed(0).padStart(8)).join('');
  });
  console.log([String(minute).padStart(6), ...columns].join(' |'));
}

/** @returns {Promise<void>} */
async function soak() {
  for (const [id, taken] of samples) taken.push(load.sample(id));
  console.log('Nodes 1, 2 and 3, with memory and disk in MiB. Node 1 is never killed.');
  console.log(`Minute${' |  Memory Threads   Files    Disk'.repeat(samples.size)}`);
  for (let minute = 0; minute < minutes; minute += roundMinutes)
    await Promise.race([load.failure, Promise.all([load.round(downMs), watchRound(minute + roundMinutes)])]);
  await load.verify();
  const counts = Object.entries({ ...load.counts, backups: load.cluster.backupCount() });
  console.log(`Nothing was lost in ${counts.map(([name, count]) => `${count} ${name}`).join(', ')}.`);
  const growth = [...samples].flatMap(([id, taken]) =>
    growthIn(taken).map(x => `On node ${id}, ${x.resource} grew from ${x.before.toFixed(0)} to ${x.after.toFixed(0)}.`)
  );
  if (growth.length > 0) throw new Error(growth.join('\n'));
  console.log('Memory, threads and open files levelled off, and the disk grew only with the history.');
}

try {
  await load.start(backupSeconds);
  await soak();
  await load.stop();
} catch (error) {
  console.error(error);
  for (const id of load.cluster.nodes.keys()) load.cluster.kill(id);
  console.error(`The nodes' data and logs are in ${load.cluster.folder}.`);
  process.exit(1);
}
