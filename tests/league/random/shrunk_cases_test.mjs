// Faults that random seeds have found, as the shrinker printed them.
import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { playCase } from './runner.mjs';
import { simulated } from './seeds.mjs';

/** @param {import('./shrinker.mjs').Case} wanted */
async function holds(wanted) {
  const { report, played } = await playCase(wanted);
  assert.equal(report, '');
  // A case would test nothing if its steps no longer found anything to act on. A fix may forbid the last one.
  const leadingUp = ({ steps }) => steps.slice(0, wanted.steps.length - 1).map(x => x.action);
  assert.deepEqual(leadingUp(played), leadingUp(wanted));
}

describe('shrunk cases', simulated, () => {
  test('a walkover that an undo restores is fined, although its team has left', () =>
    holds({
      seed: 5,
      layout: 'ladder',
      server: 'front',
      steps: [
        // POST /v1/leagues/vale.1/seasons/2026-27/results {"number":5,"score":{"award":"TO_AWAY"}} -> 202
        { number: 13, action: 'award a match', picks: ['vale.1', 'birch ash 0', '{award:TO_AWAY}'] },
        // POST /v1/pyramids/vale/seasons/2026-27/team-moves {"team":"birch","to_league":"vale.2"} -> 200
        { number: 14, action: 'move a team', picks: ['birch', 'vale.2'] },
        // PUT /v1/leagues/vale.1/seasons/2026-27/results {"number":5,"date":"","score":{"home":2,"away":1},"goals… -> 202
        // Undo: Birch v Ash was corrected from a walkover for Ash to 2–1
        // POST /v1/leagues/vale.1/seasons/2026-27/restorations {"confirm":false,"league_name":"","matches":[{"fix… -> 200
        { number: 15, action: 'correct a result', picks: ['vale.1', 'birch ash 0'], undo: true }
      ]
    }));

  test('a team does not return to a division that has split without it', () =>
    holds({
      seed: 53,
      layout: 'ladder',
      server: 'front',
      steps: [
        // PATCH /v1/leagues/vale.1/seasons/2026-27 {"rules":{"split":{"sizes":[2,2],"meetings":1,"points_halved":… -> 200
        { number: 5, action: 'plan a split', picks: ['vale.1'] },
        // POST /v1/leagues/vale.1/seasons/2026-27/withdrawals {"team":"birch","results_stand":false} -> 200
        { number: 95, action: 'withdraw a team', picks: ['birch', 'vale.1'] },
        { number: 96, action: 'play all remaining matches' },
        // Undo: Birch withdrew, and their results no longer count
        // POST /v1/leagues/vale.1/seasons/2026-27/restorations {"confirm":false,"league_name":"","matches":[{"fix… -> 200
        {
          number: 97,
          action: 'undo a withdrawal',
          picks: ['TEAM_WITHDRAWN Birch withdrew, and their results no longer count birch']
        }
      ]
    }));

  test("undoing the correction of a withdrawal's first-leg walkover removes the second leg", () =>
    holds({
      seed: 158,
      layout: 'ladder',
      server: 'front',
      steps: [
        // POST /v1/leagues/vale.101/seasons/2026-27/cup {"league_name":"Vale Cup","teams":[{"team":"birch","name"… -> 200
        {
          number: 2,
          action: 'create the cup',
          picks: ['birch', 'ash', 'larch', 'juniper', 'birch-reserves', 'hazel', 'cedar', 'elm', 'ivy', '4']
        },
        // POST /v1/leagues/vale.101/seasons/2026-27/cup/draws {"stage":1,"seed":"19"} -> 200
        { number: 3, action: 'draw a round', picks: ['1'] },
        // POST /v1/leagues/vale.101/seasons/2026-27/results {"number":1,"date":"","score":{"home":4,"away":1}} -> 202
        // POST /v1/leagues/vale.101/seasons/2026-27/results {"number":2,"date":"","score":{"home":3,"away":0}} ->… -> 422
        // POST /v1/leagues/vale.101/seasons/2026-27/results {"number":2,"date":"","score":{"home":3,"away":0,"sho… -> 202
        // POST /v1/leagues/vale.101/seasons/2026-27/results {"number":3,"date":"","score":{"home":1,"away":1}} -> 202
        // POST /v1/leagues/vale.101/seasons/2026-27/results {"number":4,"date":"","score":{"home":4,"away":3}} -> 202
        // POST /v1/leagues/vale.101/seasons/2026-27/results {"number":5,"date":"","score":{"home":2,"away":2}} -> 202
        // POST /v1/leagues/vale.101/seasons/2026-27/results {"number":6,"date":"","score":{"home":1,"away":1}} ->… -> 422
        // POST /v1/leagues/vale.101/seasons/2026-27/results {"number":6,"date":"","score":{"home":1,"away":1,"sho… -> 202
        // and 2 more
        { number: 4, action: 'play a round of the cup' },
        // POST /v1/leagues/vale.101/seasons/2026-27/withdrawals {"team":"elm","results_stand":true} -> 200
        { number: 18, action: 'withdraw a team', picks: ['elm', 'vale.101'] },
        // PUT /v1/leagues/vale.101/seasons/2026-27/results {"number":9,"date":"","score":{"home":0,"away":3},"goa… -> 202
        // Undo: Elm v Larch was corrected from a walkover for Larch to 0–3
        // POST /v1/leagues/vale.101/seasons/2026-27/restorations {"confirm":false,"league_name":"","matches":[{"f… -> 200
        { number: 19, action: 'correct a result', picks: ['vale.101', 'elm larch 2'], undo: true }
      ]
    }));

  test('decision.undo of a walkover makes its match postponed again', () =>
    holds({
      seed: 11,
      layout: 'small',
      server: 'front',
      steps: [
        // PATCH /v1/leagues/vale.1/seasons/2026-27/fixtures/5 {"postponed":true} as vale/secretary-1 -> 200
        { number: 2, action: 'postpone a match', picks: ['vale.1', 'birch damson 0'] },
        // POST /v1/leagues/vale.1/seasons/2026-27/results {"number":5,"score":{"award":"TO_AWAY","away":3}} -> 202
        // POST /v1/leagues/vale.1/seasons/2026-27/undo {"number":5} -> 200
        { number: 4, action: 'award a match', picks: ['vale.1', 'birch damson 0', '3 #2'], undo: true }
      ]
    }));

  test('decision.undo of a correction restores the goalscorers', () =>
    holds({
      seed: 2,
      layout: 'small',
      server: 'front',
      steps: [
        // POST /v1/leagues/vale.1/seasons/2026-27/results {"number":6,"date":"","score":{"home":2,"away":3},"goal… -> 202
        { number: 1, action: 'enter a result', picks: ['vale.1', 'birch cedar 0'] },
        // PUT /v1/leagues/vale.1/seasons/2026-27/results {"number":6,"date":"","score":{"home":1,"away":3},"goals… -> 202
        // POST /v1/leagues/vale.1/seasons/2026-27/undo {"number":6} -> 200
        { number: 6, action: 'correct a result', picks: ['vale.1', 'birch cedar 0'], undo: true }
      ]
    }));

  test('nobody is fined if a report counts before the deadline, and the server wakes after both', () =>
    holds({
      seed: 111,
      layout: 'small',
      server: 'front',
      steps: [
        { number: 9, action: 'wait for the next match day', picks: ['2027-01-16'] },
        // POST /v1/leagues/vale.1/seasons/2026-27/reports {"team":"ash","number":8,"score":{"home":3,"away":3},"c… -> 200
        { number: 13, action: 'report a score', picks: ['vale.1', 'cedar ash 0', 'ash'] },
        { number: 15, action: 'wait for the next match day', picks: ['2027-02-06'] }
      ]
    }));
});
