// Reduces a failing case to the steps that matter, and prints it as a test.

/**
 * @typedef {object} Step
 * @property {number} number Seeds the step's random choices, so it stays the same when other steps are removed.
 * @property {string} action The name of an action or a fault.
 * @property {string[]} [picks] The teams, matches and other items that it picks, if they exist.
 * @property {boolean} [undo] It is undone at once.
 *
 * @typedef {{seed: number, layout: string, server: string, undoOnly?: boolean, steps: Step[]}} Case
 *
 * @typedef {object} Outcome
 * @property {Case} played The case, with only the steps that did something, up to the first that broke an invariant.
 * @property {string[][]} requests What each of those steps sent.
 * @property {string[]} broken The invariants that are broken.
 */

/** The most cases that are played for one failure. */
export const maxReplays = 150;

/** A step that plays a whole season sends too many requests to show. */
const maxCommentLines = 8;
const maxLineLength = 120;

/**
 * Removes ever smaller groups of steps (delta debugging) while the first broken invariant stays broken.
 * @param {Outcome} failure
 * @param {(candidate: Case) => Promise<Outcome>} replay
 * @param {{simplest: Partial<Case>, limit?: number}} options `simplest` has the settings that are tried in turn.
 * @returns {Promise<Outcome & {replays: number}>}
 */
export async function shrink(failure, replay, { simplest, limit = maxReplays }) {
  let best = failure;
  const tried = new Set();
  const steps = () => best.played.steps;

  async function stillFails(change) {
    const candidate = { ...best.played, ...change };
    const text = JSON.stringify(candidate);
    if (tried.size >= limit || tried.has(text)) return false;
    tried.add(text);
    const outcome = await replay(candidate);
    if (outcome.broken.includes(failure.broken[0])) best = outcome;
    return best === outcome;
  }

  async function simplifySettings() {
    for (const [name, value] of Object.entries(simplest))
      if (best.played[name] !== value) await stillFails({ [name]: value });
  }

  // The last step is the one that fails, so it stays.
  async function removeGroupsOf(size) {
    for (let start = 0; start < steps().length - 1;) {
      const end = Math.min(start + size, steps().length - 1);
      if (!(await stillFails({ steps: steps().filter((_, i) => i < start || i >= end) }))) start = end;
    }
  }

  // Steps that cancel each other, such as a change and its undo, can often be removed only together.
  async function removePairs() {
    for (let first = 0; first < steps().length - 2; ++first)
      for (let second = first + 1; second < steps().length - 1; ++second)
        if (await stillFails({ steps: steps().filter((_, i) => i !== first && i !== second) })) return;
  }

  async function removeUndos() {
    for (const { number } of steps().filter(x => x.undo))
      await stillFails({ steps: steps().map(x => (x.number === number ? { ...x, undo: false } : x)) });
  }

  await simplifySettings();
  for (let size = steps().length >> 1; size > 1; size = Math.min(size, steps().length) >> 1) await removeGroupsOf(size);
  for (let before; before !== best;) {
    before = best;
    await removeGroupsOf(1);
    await simplifySettings();
    await removeUndos();
    if (before === best) await removePairs();
  }
  return { ...best, replays: tried.size };
}

function literal(value) {
  if (Array.isArray(value)) return `[${value.map(literal).join(', ')}]`;
  const json = JSON.stringify(value);
  return typeof value === 'string' && !/['"\\]/.test(json.slice(1, -1)) ? `'${value}'` : json;
}

/** A long request keeps its status. */
function commentOf(request) {
  const line = `      // ${request.replace(/^# /, '').replaceAll(/\s+/g, ' ').trim()}`;
  if (line.length <= maxLineLength) return line;
  const end = `…${/ -> \d+/.exec(line)?.[0] ?? ''}`;
  return line.slice(0, maxLineLength - end.length) + end;
}

function stepLines({ number, action, picks = [], undo }, requests) {
  const hidden = requests.length - maxCommentLines;
  const shown = hidden > 1 ? [...requests.slice(0, maxCommentLines), `and ${hidden} more`] : requests;
  const fields = Object.entries({ number, action, ...(picks.length > 0 && { picks }), ...(undo && { undo }) });
  return [
    ...shown.map(commentOf),
    `      { ${fields.map(([name, value]) => `${name}: ${literal(value)}`).join(', ')} },`
  ];
}

/**
 * The source of a test for shrunk_cases_test.mjs.
 * @param {Outcome} outcome
 */
export function asTest({ played: { seed, layout, server, steps }, requests, broken }) {
  return [
    `test(${literal(broken[0])}, () =>`,
    '  holds({',
    ...Object.entries({ seed, layout, server }).map(([name, value]) => `    ${name}: ${literal(value)},`),
    '    steps: [',
    ...steps.flatMap((x, i) => stepLines(x, requests[i])),
    '    ]',
    '  }));'
  ].join('\n');
}
