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

/** How often each of some things was tried, and how often it was accepted. */
class Tries extends Map {
  add(name, isAccepted) {
    const { tried, accepted } = this.get(name) ?? { tried: 0, accepted: 0 };
    this.set(name, { tried: tried + 1, accepted: accepted + Number(Boolean(isAccepted)) });
  }
}

/** A rare command may have good reasons to be refused once or twice. */
export const minRefusals = 3;

/** The segments of a path that are followed by a key. */
const collections = new Set([
  'pyramids',
  'leagues',
  'joined-leagues',
  'teams',
  'accounts',
  'people',
  'clubs',
  'grounds'
]);

/** A request without its keys and values, so that all uses of one command are counted together. */
export function commandOf({ method, path, body }) {
  const [route, query = ''] = path.split('?');
  const isKey = (segment, i, all) => i > 1 && (/\d/.test(segment) || collections.has(all[i - 1]));
  const pattern = route.split('/').map((x, i, all) => (isKey(x, i, all) ? '*' : x));
  const parameters = query && `?${[...new URLSearchParams(query).keys()].join('&')}`;
  return `${method} ${pattern.join('/')}${parameters}${body?.confirm === true ? ', confirmed' : ''}`;
}

const section = (title, map, shown = String) => [
  title,
  ...[...map.keys()].sort().map(x => `${shown(map.get(x)).padStart(14)}  ${x}`)
];

/** What has been accepted and checked, over one or more seeds. */
export class Coverage {
  actions = new Tries();
  /** Each command counts separately for each action, which may be accepted although one of its commands never is. */
  commands = new Tries();
  checked = new Map();
  known = new Map();
  /** How often each action was undone at once. */
  undone = new Map();

  addAction = (name, isAccepted) => this.actions.add(name, isAccepted);
  addCommand = (action, { request, ok }) => this.commands.add(`${commandOf(request)} in "${action}"`, ok);
  addUndo = action => count(this.undone, action);
  addKnownFailure = name => count(this.known, name);

  addCheck(name) {
    if (!declared.has(name)) throw new Error(`declare "${name}" with invariant()`);
    count(this.checked, name);
  }

  /** The actions and commands that have been tried several times, and were always refused. */
  refusals() {
    const refused = [...this.actions, ...this.commands].filter(([, x]) => x.accepted === 0 && x.tried >= minRefusals);
    return refused.map(([name, x]) => `${name} was refused all ${x.tried} times`);
  }

  /** @param {string[]} actions The names of all actions. */
  gaps(actions) {
    return [
      ...actions.filter(x => !this.actions.get(x)?.accepted).map(x => `the action "${x}" was never accepted`),
      ...this.refusals(),
      ...[...declared].filter(x => !this.checked.has(x)).map(x => `the invariant "${x}" was never checked`)
    ];
  }

  knownFailures() {
    return this.known.size > 0 ? section('Known failures', this.known) : [];
  }

  counts() {
    const shown = x => `${x.accepted} of ${x.tried}`;
    return [
      ...section('Accepted actions', this.actions, shown),
      ...section('Accepted commands', this.commands, shown),
      ...section('Undone actions', this.undone),
      ...section('Checked invariants', this.checked)
    ];
  }
}

/** The invariants that one step has broken, in that order. */
export class Faults extends Map {
  /** @param {{step: number, action: string, problems: string[]}} fault */
  add(name, fault) {
    if (!this.has(name)) this.set(name, fault);
  }

  toString() {
    const lines = [...this].flatMap(([name, { step, action, problems }]) => [
      `  step ${step} (${action}) broke "${name}"`,
      ...problems.slice(0, 3).map(x => `    ${x.slice(0, 600)}`)
    ]);
    return lines.join('\n');
  }
}
