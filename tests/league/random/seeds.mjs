// The fixed seeds of the suite, in parts that can run at the same time. tools/random-leagues.mjs plays others.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isSanitized } from '../../support/build_settings.mjs';
import { actions } from './actions/all.mjs';
import { Coverage } from './findings.mjs';
import { explain, playSeed, playUndoSeed } from './runner.mjs';
import { playTwins, twinProperties } from './twins.mjs';

/** The options of a test that needs the simulator. */
export const simulated = { skip: isSanitized && 'the simulator does not run under a sanitizer' };

const seedsInPart = 34;
const steps = 100;
const twinSteps = 50;
const undoSeedsInPart = 3;

/** @returns {Promise<Map<string, string>>} For each test's name, what is broken. */
async function playPart(part, seeds, coverage) {
  const reports = new Map();
  let hasShrunk = false;
  for (const seed of seeds) {
    // The reports come at the end, so this line is all that names a seed which hangs or throws.
    console.error(`Playing seed ${seed}`);
    const outcome = await playSeed(seed, { steps, coverage });
    // One fault can break many seeds, and shrinking them all would exceed the test's time limit.
    const shrinks = outcome.broken.length > 0 && !hasShrunk;
    hasShrunk ||= shrinks;
    const { layout, server } = outcome.played;
    const name = `seed ${seed} keeps every invariant (${layout}, ${server})`;
    if (outcome.report) console.error(`Seed ${seed} has broken: ${outcome.broken.join(', ')}`);
    reports.set(name, shrinks ? await explain(outcome) : outcome.report);
  }
  for (const property of twinProperties) {
    const { report } = await playTwins(property, part, { steps: twinSteps, coverage });
    reports.set(`seed ${part} and its twin agree (${property})`, report);
  }
  for (const seed of seeds.slice(0, undoSeedsInPart))
    reports.set(`seed ${seed} undoes its actions`, (await playUndoSeed(seed, { coverage })).report);
  return reports;
}

/** Each part must use every action and invariant. */
export async function testPart(part) {
  const coverage = new Coverage();
  const seeds = Array.from({ length: seedsInPart }, (_, i) => (part - 1) * seedsInPart + i + 1);
  // From the first test on, Node.js tracks every promise, which makes the tester much slower.
  const reports = simulated.skip ? [] : await playPart(part, seeds, coverage);
  for (const [name, report] of reports) test(name, () => assert.ok(report === '', report));

  test('every action and command was accepted, and every invariant was checked', simulated, t => {
    for (const line of coverage.knownFailures()) t.diagnostic(line);
    assert.deepEqual(coverage.gaps(Object.keys(actions)), []);
  });
}
