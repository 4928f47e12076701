// The names of all invariants, and what a run has found out about them and about its actions.

const declared = new Set();

/** Declares an invariant at the top of a file, so that a run can tell if it was never checked. */
export function invariant(name) {
  if (declared.has(name)) throw new Error(`the invariant "${name}" is declared twice`);
  declared.add(name);
  return name;
}

/** @type {Map<string, KnownFailure>} */
const knownFailures = new Map();

/**
 * @typedef {object} KnownFailure
 * @property {string} invariant The name of the invariant that it breaks.
 * @property {(problem: string, league: import('./league.mjs').League) => boolean} matches Asked for each problem.
 */

/**
 * Declares a fault of the product that is not fixed yet. Its problems are counted, and do not break a seed.
 * @param {string} name
 * @param {KnownFailure} failure
 */
export function knownFailure(name, failure) {
  if (knownFailures.has(name)) throw new Error(`the known failure "${name}" is declared twice`);
  knownFailures.set(name, failure);
}

/** The name of the known failure that explains a problem with an invariant, if there is one. */
export function knownFailureOf(name, problem, league) {
  return [...knownFailures].find(([, x]) => x.invariant === name && x.matches(problem, league))?.[0];
}

const count = (map, name) => map.set(name, (map.get(name) ?? 0) + 1);

/** How often each action was accepted and each invariant was checked, over one or more seeds. */
export class Coverage {
  accepted = new Map();
  checked = new Map();

  known = new Map();

  addAction = name => count(this.accepted, name);
  addKnownFailure = name => count(this.known, name);

  addCheck(name) {
    if (!declared.has(name)) throw new Error(`declare "${name}" with invariant()`);
    count(this.checked, name);
  }

  /** @param {string[]} actions The names of all actions. */
  gaps(actions) {
    return [
      ...actions.filter(x => !this.accepted.has(x)).map(x => `the action "${x}" was never accepted`),
      ...[...declared].filter(x => !this.checked.has(x)).map(x => `the invariant "${x}" was never checked`)
    ];
  }

  toString() {
    const lines = map => [...map.keys()].sort().map(x => `${String(map.get(x)).padStart(8)} ${x}`);
    return [
      'Accepted actions',
      ...lines(this.accepted),
      'Checked invariants',
      ...lines(this.checked),
      'Known failures',
      ...lines(this.known)
    ].join('\n');
  }
}

/** The broken invariants of one seed. A seed carries on after a fault, and reports each invariant once. */
export class Faults extends Map {
  /** @param {{step: number, action: string, problems: string[]}} fault */
  add(name, fault) {
    if (!this.has(name)) this.set(name, fault);
  }

  report(seed, steps) {
    const lines = [...this].flatMap(([name, { step, action, problems }]) => [
      `  step ${step} (${action}) broke "${name}"`,
      ...problems.slice(0, 3).map(x => `    ${x.slice(0, 600)}`)
    ]);
    const command = `tools/random-leagues.mjs --first-seed ${seed} --seeds 1 --steps ${steps} --logs FOLDER`;
    return [`Seed ${seed} is broken:`, ...lines, `  To repeat it and save its requests: ${command}`].join('\n');
  }
}
