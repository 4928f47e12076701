import { createHash } from 'node:crypto';

/**
 * A repeatable source of whole numbers.
 * @param {string | number} seed
 * @returns {(count: number) => number} Draws a number from 0 to `count` - 1.
 */
export function seededRandom(seed) {
  let drawn = 0;
  return count => createHash('sha256').update(`${seed}/${drawn++}`).digest().readUInt32BE() % count;
}
