// A few fixed seeds of the random tester. tools/random-leagues.mjs plays others.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { actions } from './actions/all.mjs';
import { Coverage } from './findings.mjs';
import { Run, settingOf } from './runner.mjs';

/** Together they must use every action and invariant. If a change leaves a gap, choose other seeds. */
const runs = [
  { seed: 5, steps: 10 },
  { seed: 1, steps: 20 },
  { seed: 2, steps: 20 },
  { seed: 3, steps: 20 }
];

const coverage = new Coverage();

test('random seasons keep every invariant', { concurrency: 2 }, t =>
  Promise.all(
    runs.map(({ seed, steps }) => {
      const { layout, isCluster } = settingOf(seed);
      return t.test(`seed ${seed}: ${layout}, on ${isCluster ? 'three nodes' : 'one server'}`, async () => {
        const report = await new Run(seed, { steps, coverage }).play();
        assert.ok(!report, report);
      });
    })
  )
);

test('every action was accepted, and every invariant was checked', () => {
  assert.deepEqual(coverage.gaps(Object.keys(actions)), []);
});
