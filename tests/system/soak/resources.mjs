// What a node uses of its machine, and whether that levels off over a long run.
import { readdirSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';

const mebibyte = 2 ** 20;

function bytesBelow(file) {
  try {
    const status = statSync(file);
    if (!status.isDirectory()) return status.blocks * 512;
    return readdirSync(file).reduce((sum, name) => sum + bytesBelow(path.join(file, name)), 0);
  } catch (error) {
    // A compaction replaces files at any time.
    if (error.code === 'ENOENT') return 0;
    throw error;
  }
}

/** Memory and disk are in MiB. Memory is anonymous memory, because the kernel can drop pages of files. */
export function resourcesOf(pid, dataDirectory) {
  const status = readFileSync(`/proc/${pid}/status`, 'utf8');
  const field = name => Number(new RegExp(`^${name}:\\s*(\\d+)`, 'mu').exec(status)[1]);
  return {
    memory: (field('RssAnon') + field('VmSwap')) / 1024,
    threads: field('Threads'),
    files: readdirSync(`/proc/${pid}/fd`).length,
    disk: bytesBelow(dataDirectory) / mebibyte
  };
}

/** The median of each field. */
export function medianOf(samples) {
  const middle = field => samples.map(x => x[field]).sort((a, b) => a - b)[samples.length >> 1];
  return Object.fromEntries(Object.keys(samples[0]).map(field => [field, middle(field)]));
}

/** All history is kept, so the disk may grow by this much for each command that is not deleted again. */
const bytesPerCommand = 2048;

/**
 * The resources that grew between the second and the last quarter of a run. Caches fill in the first.
 * @param {object[]} samples Results of `resourcesOf` at equal intervals, each with the number of `commands` so far.
 */
export function growthIn(samples) {
  const quarter = samples.length >> 2;
  const before = medianOf(samples.slice(quarter, 2 * quarter));
  const after = medianOf(samples.slice(-quarter));
  const allowed = {
    memory: before.memory * 0.15,
    threads: 2,
    files: 8,
    disk: ((after.commands - before.commands) * bytesPerCommand) / mebibyte
  };
  return Object.keys(allowed)
    .filter(resource => after[resource] - before[resource] > allowed[resource])
    .map(resource => ({ resource, before: before[resource], after: after[resource] }));
}
