// The shrinker, with a made-up product whose faults are known, and the picks on which it relies.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Random } from './random.mjs';
import { asTest, shrink } from './shrinker.mjs';

const simplest = { server: 'front', layout: 'ladder' };

/** Plays cases up to the first step after which `brokenBy` names an invariant. */
const product = brokenBy => async candidate => {
  const steps = [];
  let broken = [];
  for (const step of candidate.steps) {
    steps.push(step);
    const has = (...numbers) => numbers.every(x => steps.some(y => y.number === x));
    broken = [brokenBy({ ...candidate, steps, has })].filter(Boolean);
    if (broken.length > 0) break;
  }
  return { played: { ...candidate, steps }, requests: steps.map(x => [`POST /${x.number}`]), broken };
};

async function shrunk(brokenBy, limit) {
  const steps = Array.from({ length: 100 }, (_, i) => ({ number: i + 1, action: 'act', undo: true }));
  const replay = product(brokenBy);
  const failure = await replay({ seed: 7, layout: 'joined', server: 'cluster', steps });
  const result = await shrink(failure, replay, { simplest, limit });
  return { ...result, ...result.played, numbers: result.played.steps.map(x => x.number) };
}

test('only the steps that matter remain, on the simplest server and league', async () => {
  const { numbers, server, layout, steps } = await shrunk(x => x.has(3, 41, 42, 77, 90) && 'A');
  assert.deepEqual(numbers, [3, 41, 42, 77, 90]);
  assert.deepEqual({ server, layout }, simplest);
  assert.ok(steps.every(x => !x.undo));
});

test('a server, a layout and an undo stay if the failure needs them', async () => {
  const isUndone = x => x.steps.some(y => y.number === 5 && y.undo);
  const found = await shrunk(x => x.server === 'cluster' && x.layout === 'joined' && isUndone(x) && x.has(60) && 'A');
  assert.deepEqual([found.server, found.layout, found.numbers], ['cluster', 'joined', [5, 60]]);
  assert.deepEqual([found.steps[0].undo, found.steps[1].undo], [true, false]);
});

test('a smaller case that breaks another invariant is not taken', async () => {
  const { numbers, broken } = await shrunk(x => x.has(80) && (x.has(10) ? 'A' : 'B'));
  assert.deepEqual([numbers, broken], [[10, 80], ['A']]);
});

test('two steps that cancel each other are removed together', async () => {
  const { numbers } = await shrunk(x => x.has(15, 90) && x.has(14) === x.has(89) && 'A');
  assert.deepEqual(numbers, [15, 90]);
});

test('shrinking stops at its limit, with a case that still fails', async () => {
  const { replays, numbers, broken } = await shrunk(x => x.has(3, 41, 77, 90) && 'A', 8);
  assert.deepEqual([replays, broken], [8, ['A']]);
  assert.ok(numbers.length > 4 && numbers.length < 90, String(numbers));
});

test('the printed test is the case, with its requests as comments', () => {
  const steps = [
    { number: 4, action: "play each team's first match" },
    { number: 9, action: 'award a match', picks: ['vale.1', 'a "b" \\ c'], undo: true }
  ];
  const played = { seed: 7, layout: 'ladder', server: 'front', steps };
  const source = asTest({
    played,
    requests: [Array(20).fill(`POST /${'a'.repeat(200)} -> 409 Conflict`), ['PUT /b {\n} -> 200']],
    broken: ['A']
  });
  const run = new Function('test', 'holds', `return ${source}`);
  const pasted = run(
    (name, body) => [name, body()],
    x => x
  );
  assert.deepEqual(pasted, ['A', played]);
  assert.match(source, /a… -> 409\n *\/\/ and 12 more\n.*number: 4.*\n *\/\/ PUT \/b \{ \} -> 200\n.*number: 9/);
});

test('a step picks the same match again when the list has changed', () => {
  const matches = ['ash', 'elm', 'fir', 'oak'].flatMap(home => ['ivy', 'yew'].map(away => ({ home, away })));
  const first = new Random(1, 5);
  const picked = first.pick(matches);
  const again = items => new Random(1, 5, { picks: first.picks }).pick(items);
  assert.equal(again([{ home: 'bay', away: 'box' }, ...matches].reverse()), picked);
  assert.equal(again(matches.filter(x => x !== picked)).home, picked.home);
});
