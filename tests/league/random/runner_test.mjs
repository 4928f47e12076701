// The tester itself, in the simulator: seeds repeat, failures shrink, and refused commands are noticed.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { actions } from './actions/all.mjs';
import { actions as linkedEntries } from './actions/linked_entries.mjs';
import { Coverage, invariant, minRefusals } from './findings.mjs';
import { explain, playCase, playSeed } from './runner.mjs';
import { simulated } from './seeds.mjs';

const caseOf = (names, server = 'front') => ({
  seed: 3,
  layout: 'ladder',
  server,
  steps: names.map((action, i) => ({ number: i + 1, action }))
});

/** Adds an action for one test. */
function addAction(t, name, run) {
  actions[name] = { weight: 0, isCompound: true, run };
  t.after(() => delete actions[name]);
}

test('a seed repeats byte for byte, and its steps can be played again', simulated, async () => {
  const first = await playSeed(3, { steps: 20 });
  assert.equal(first.report, '');
  assert.match(first.trace, /\w{8}/);
  assert.deepEqual(await playSeed(3, { steps: 20 }), first);
  const replayed = await playCase(first.played);
  assert.deepEqual([replayed.report, replayed.played], ['', first.played]);
});

test('a cluster with faults repeats byte for byte, but not with another seed', simulated, async () => {
  const wanted = caseOf(['kill a node', 'enter a result', 'repair the cluster', 'crash'], 'cluster');
  const first = await playCase(wanted);
  assert.deepEqual([first.report, first.played.steps.length], ['', 4]);
  assert.equal((await playCase(wanted)).trace, first.trace);
  assert.notEqual((await playCase({ ...wanted, seed: 6 })).trace, first.trace);
});

test('a failure shrinks to its cause, on a single server', simulated, async t => {
  const hasNoWalkover = invariant('no match is a walkover');
  addAction(t, 'look for walkovers', league => {
    const walkovers = league.divisions.flatMap(league.matches).filter(x => x.state === 'AWARDED');
    league.expect(hasNoWalkover, walkovers.map(JSON.stringify));
    return true;
  });
  const names = ['rename a team', 'award a match', 'adjust points', 'compact', 'look for walkovers', 'rename a team'];
  const text = await explain(await playCase(caseOf(names, 'node')));
  assert.match(text, /2 of its 5 steps remain/);
  assert.match(
    text,
    /server: 'front',\n *steps: \[\n *\/\/ POST \S+\/results .*\n.*number: 2, action: 'award a match'/
  );
});

test("next season's entrants and linked entries meet no known fault", simulated, async () => {
  const names = ['apply to enter the league', 'approve an application', 'charge all teams'];
  names.push('play all remaining matches', 'start the next season', "change last season's red cards");
  const wanted = caseOf([...names, ...Object.keys(linkedEntries)]);
  wanted.steps[0].picks = ['NEXT_SEASON'];
  const coverage = new Coverage();
  assert.equal((await playCase(wanted, { coverage })).report, '');
  assert.deepEqual([...coverage.known.keys()], []);
});

test('a command that is always refused is reported, although its action is accepted', simulated, async t => {
  addAction(t, 'remove a missing result', async league => {
    await league.send('DELETE', league.path('vale.1', `/results/${league.step}`));
    await league.sendInvalid('DELETE', league.path('vale.1', '/fixtures/999'));
    return true;
  });
  const coverage = new Coverage();
  assert.equal((await playCase(caseOf(Array(minRefusals).fill('remove a missing result')), { coverage })).report, '');
  assert.deepEqual(coverage.refusals(), [
    `DELETE /v1/leagues/*/seasons/*/results/* in "remove a missing result" was refused all ${minRefusals} times`
  ]);
});

test('a command that the server cannot read breaks a seed at once', simulated, async t => {
  addAction(t, 'confirm in the wrong place', async league => {
    await league.send('DELETE', league.path('vale.1', '/results/1?confirm=true'));
    return true;
  });
  const { broken } = await playCase(caseOf(['confirm in the wrong place']));
  assert.deepEqual(broken, ['the server understands every command']);
});
