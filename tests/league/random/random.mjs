// Random choices that depend only on a seed and the number of a step.
import { createHash } from 'node:crypto';

/** Thrown when an action finds nothing to act on. The runner then goes on to the next action. */
export class NothingToChoose extends Error {}

/** These fields identify an item even if earlier steps are removed, unlike its position in a list. */
const identifyingFields = ['key', 'kind', 'text', 'home', 'away', 'team', 'player', 'stage', 'pyramid'];

function describe(item) {
  if (typeof item !== 'object' || item === null) return String(item);
  const words = identifyingFields.map(x => item[x]).filter(x => x !== undefined && typeof x !== 'object');
  return (words.length > 0 ? words.join(' ') : JSON.stringify(item).replaceAll('"', '')).slice(0, 80);
}

/** A label for each item. Different items with the same description are numbered. */
function labelsOf(items) {
  const alike = new Map();
  return items.map(item => {
    const text = describe(item);
    const others = alike.get(text) ?? alike.set(text, []).get(text);
    if (!others.includes(item)) others.push(item);
    return others[0] === item ? text : `${text} #${others.indexOf(item) + 1}`;
  });
}

function commonLength(a, b) {
  let length = 0;
  while (length < a.length && a[length] === b[length]) ++length;
  return length;
}

/** The position of `wanted`, or else of the first label that starts most like it. */
function closestTo(wanted, labels) {
  if (labels.includes(wanted)) return labels.indexOf(wanted);
  const lengths = labels.map(x => commonLength(x, wanted));
  return lengths.indexOf(Math.max(...lengths));
}

export class Random {
  /** The labels of the items picked so far. */
  picks = [];
  #draws = new Map();
  #step;
  #options;

  /**
   * @param {number} seed
   * @param {number | string} [step]
   * @param {{picks?: string[], prefers?: (item: any) => boolean}} [options] `picks` repeats the picks of an earlier
   *   run as closely as possible. Other picks are among the items that it `prefers`, if there are any.
   */
  constructor(seed, step = 0, options = {}) {
    this.seed = seed;
    this.#step = step;
    this.#options = options;
  }

  /** Each purpose has its own sequence, so that a `chance` for each item of a list does not shift the scores. */
  #draw(purpose, limit) {
    const count = (this.#draws.get(purpose) ?? 0) + 1;
    this.#draws.set(purpose, count);
    return (
      createHash('sha256').update(`${this.seed} ${this.#step} ${purpose} ${count}`).digest().readUInt32BE() % limit
    );
  }

  /** A whole number from 0 to `limit` - 1. */
  below(limit) {
    return this.#draw(`below ${limit}`, limit);
  }

  chance(probability) {
    return this.#draw(`chance ${probability}`, 1000) < probability * 1000;
  }

  #pickPosition(items) {
    if (items.length === 0) throw new NothingToChoose();
    const { picks, prefers } = this.#options;
    const [labels, all] = [labelsOf(items), [...items.keys()]];
    const preferred = prefers ? all.filter(i => prefers(items[i])) : [];
    const candidates = preferred.length > 0 ? preferred : all;
    const wanted = picks?.[this.picks.length];
    const position =
      wanted === undefined ? candidates[this.#draw('pick', candidates.length)] : closestTo(wanted, labels);
    this.picks.push(labels[position]);
    return position;
  }

  pick(items) {
    return items[this.#pickPosition(items)];
  }

  /** Up to `count` different items. */
  sample(items, count) {
    const rest = [...items];
    return Array.from({ length: Math.min(count, rest.length) }, () => rest.splice(this.#pickPosition(rest), 1)[0]);
  }

  shuffled(items) {
    return this.sample(items, items.length);
  }
}
