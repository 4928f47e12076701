// The fixed seeds of the suite, in parts that can run at the same time. tools/random-leagues.mjs plays others.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isSanitized } from '../../support/build_settings.mjs';
import { actions } from './actions/all.mjs';
import { Coverage } from './findings.mjs';
import { explain, playSeed, settingOf } from './runner.mjs';
import { playTwins, twinProperties } from './twins.mjs';

/** The options of a test that needs the simulator. */
export const simulated = { skip: isSanitized && 'the simulator does not run under a sanitizer' };

const seedsInPart = 34;
const steps = 100;
const twinSteps = 50;

/**
 * Each part must use every action and invariant.
 * @param {number} part
 * @param {number[]} [added] Further seeds, which reach states that the others miss.
 */
export function testPart(part, added = []) {
  const coverage = new Coverage();
  let hasShrunk = false;

  const seeds = Array.from({ length: seedsInPart }, (_, i) => (part - 1) * seedsInPart + i + 1);
  for (const seed of [...seeds, ...added]) {
    const { layout, server } = settingOf(seed);
    test(`seed ${seed} keeps every invariant (${layout}, ${server})`, simulated, async () => {
      const outcome = await playSeed(seed, { steps, coverage });
      if (outcome.broken.length === 0) return;
      // One fault can break many seeds, and shrinking them all would exceed the test's time limit.
      if (hasShrunk) assert.fail(outcome.report);
      hasShrunk = true;
      assert.fail(await explain(outcome));
    });
  }

  for (const property of twinProperties)
    test(`seed ${part} and its twin agree (${property})`, simulated, async () => {
      assert.equal((await playTwins(property, part, { steps: twinSteps, coverage })).report, '');
    });

  test('every action and command was accepted, and every invariant was checked', simulated, t => {
    for (const line of coverage.knownFailures()) t.diagnostic(line);
    assert.deepEqual(coverage.gaps(Object.keys(actions)), []);
  });
}
