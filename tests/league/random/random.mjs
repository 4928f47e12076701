// Random choices that depend only on a seed.
import { createHash } from 'node:crypto';

/** Thrown when an action finds nothing to act on. The runner then goes on to the next action. */
export class NothingToChoose extends Error {}

export class Random {
  #draws = 0;

  /** @param {number} seed */
  constructor(seed) {
    this.seed = seed;
  }

  /** A whole number from 0 to `limit` - 1. */
  below(limit) {
    return createHash('sha256').update(`${this.seed} ${++this.#draws}`).digest().readUInt32BE() % limit;
  }

  chance(probability) {
    return this.below(1000) < probability * 1000;
  }

  pick(items) {
    if (items.length === 0) throw new NothingToChoose();
    return items[this.below(items.length)];
  }

  /** Up to `count` different items. */
  sample(items, count) {
    const rest = [...items];
    return Array.from({ length: Math.min(count, rest.length) }, () => rest.splice(this.below(rest.length), 1)[0]);
  }

  shuffled(items) {
    return this.sample(items, items.length);
  }
}
