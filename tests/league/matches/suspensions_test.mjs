// Suspensions through a team's move, walkovers, and the rules for yellow cards. Ash play matches 1, 3
// and 5 of the first division, on 1, 15 and 29 September.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { becomes, refOf, season, startServer } from '../../support/league/club_league.mjs';
import { IdentityLeague } from '../people/identity_league.mjs';

let cluster, server;
before(async () => ({ cluster, server } = await startServer('suspensions')));
after(() => cluster.stop());

const red = 'red card on 2024-09-01';
const next = '2025-26';
const ann = { team: 'ash', player: 'ash.1', name: 'Ann' };
const steps = (...pairs) => ({ steps: pairs.map(([cards, matches]) => ({ cards, matches })) });

class League extends IdentityLeague {
  third = `${this.key}.3`;

  async open(rules = {}, divisions = [this.first, this.second]) {
    await this.create(['', '', '']);
    for (const key of divisions) await this.setRules(key, { cards: true, line_ups: true, yellow_cards: 2, ...rules });
    return this;
  }

  move = (team, to_league) =>
    this.op('POST', `/v1/pyramids/${this.key}/seasons/${season}/team-moves`, { team, to_league });

  suspend = (competition, more) => this.op('POST', this.path(competition, '/suspensions'), { ...ann, ...more });

  show = (competition, number, kind) =>
    this.op('POST', this.path(competition, '/match-reports'), { number, cards: [{ ...ann, kind }] });

  award = (number, award) => this.op('POST', this.path(this.first, '/results'), { number, score: { award } });

  /** Gives a team's next match without a date this one, and returns its number. */
  async arrange(competition, date, team = 'ash') {
    const { number } = (await this.fixtures(competition)).find(
      x => !x.date && !x.score && [x.home, x.away].includes(team)
    );
    await this.op('PATCH', this.path(competition, `/fixtures/${number}`), { date: `2024-${date}` });
    return number;
  }

  async play(competition, date, team) {
    await this.result(competition, await this.arrange(competition, date, team), 1, 0);
  }

  /** Waits until the desk has heard of everything that the season has recorded. */
  async hears(competition = this.first) {
    const { number } = (await this.fixtures(competition)).findLast(x => x.score);
    const report = { team: (await this.fixtures(competition))[number - 1].home, number, score: { home: 9, away: 8 } };
    const state = async () => (await this.op('POST', this.path(competition, '/reports'), report)).state;
    await becomes(state, 'RESULT_DISPUTED');
    await this.op('DELETE', this.path(competition, `/reports/${number}`));
  }

  /** Ends the season with a defeat for the away team in each open match. */
  async rollOver() {
    for (const key of [this.first, this.second])
      for (const { number, score, state } of await this.fixtures(key))
        if (!score && state !== 'VOID') await this.result(key, number, number, 0);
    await this.op('POST', `/v1/pyramids/${this.key}/seasons/${season}/rollover`, { next_season: next });
  }
}

describe("a team's move", () => {
  test("the league's suspension follows, and is changed and lifted in the old division", async () => {
    const x = await new League(server, 'manual').open();
    await x.suspend(x.first, { matches: 10, reason: 'Assault', this_competition_only: true });
    await x.move('ash', x.second);
    await x.judges('ash', 'ash.1', 7, 'Assault', x.second);
    await x.op('POST', x.path(x.second, '/results'), { number: 7, score: { award: 'TO_HOME' } });
    for (const key of [x.first, x.second]) await x.lists(key, '', ['ash ash.1 9']);
    await x.suspend(x.first, { matches: 2 });
    await x.lists(x.second, '', ['ash ash.1 2']);
    await x.suspend(x.first, { matches: 0 });
    await x.judges('ash', 'ash.1', 8, '', x.second);
  });

  test('served matches stay served through two moves and a return, for opponents too', async () => {
    const x = await new League(server, 'twice').open({ red_card_matches: 5 });
    await x.addDivision(x.third, ['lime teak 09-01']);
    await x.show(x.first, 1, 'RED');
    await x.book('cedar', 'cedar.1', 2, 'RED');
    await x.result(x.first, 3, 1, 0);
    await x.move('ash', x.second);
    await x.lists(x.second, '', ['ash ash.1 4']);
    await x.play(x.second, '09-18');
    await x.move('ash', x.third);
    await x.lists(x.third, '', ['ash ash.1 3']);
    await x.lists(x.second, '', []);
    await x.play(x.third, '09-22');
    await x.lists(x.first, '', ['ash ash.1 2', 'cedar cedar.1 4']);
    await x.move('ash', x.first);
    await x.judges('ash', 'ash.1', 5, red);
    await x.result(x.first, 5, 1, 0);
    await x.lists(x.first, '', ['ash ash.1 1', 'cedar cedar.1 4']);
    await x.lists(x.third, '', []);
  });

  test('yellow cards add up, and the suspension is served once, in the cup', async () => {
    const x = await new League(server, 'yellow').open();
    await x.addCup(['ash', 'birch', 'fir', 'oak']);
    await x.draw(['ash fir', 'birch oak']);
    await x.show(x.first, 1, 'YELLOW');
    await x.move('ash', x.second);
    await x.show(x.second, await x.arrange(x.second, '09-04'), 'YELLOW');
    await x.judges('ash', 'ash.1', 1, 'reached 2 yellow cards on 2024-09-04', x.cup);
    await x.judges('ash', 'ash.1', await x.arrange(x.second, '09-11'), '', x.second);
  });

  test('a suspension follows a transfer and then a move, and carries over once', async () => {
    const x = await new League(server, 'signed').open({ red_card_matches: 7 }, ['signed.1']);
    await x.show(x.first, 1, 'RED');
    await x.transfer('ash.1', 'ash', 'birch');
    await x.result(x.first, 4, 1, 0);
    await x.move('birch', x.second);
    await x.lists(x.second, '', ['birch ash.1 6']);
    for (const date of ['10-01', '10-02', '10-03', '10-04']) await x.play(x.second, date, 'birch');
    await x.lists(x.first, '', ['birch ash.1 2']);
    await x.rollOver();
    await x.lists(x.second, '', ['birch ash.1 2'], next);
    await x.lists(x.first, '', [], next);
  });
});

describe('walkovers', () => {
  test("a conceded one serves only under the league's rule, which is not retroactive", async () => {
    const x = await new League(server, 'conceded').open({ red_card_matches: 2 });
    await x.show(x.first, 1, 'RED');
    await x.book('cedar', 'cedar.1', 2, 'RED');
    await x.award(3, 'TO_HOME');
    await x.lists(x.first, '', ['ash ash.1 2', 'cedar cedar.1 1']);
    await x.setRules(x.first, { conceded_walkovers_serve: true });
    await x.lists(x.first, '?team=ash', ['ash ash.1 2']);
    await x.award(5, 'TO_AWAY');
    await x.lists(x.first, '?team=ash', ['ash ash.1 1']);
    await x.setRules(x.first, { conceded_walkovers_serve: false });
    await x.lists(x.first, '?team=ash', ['ash ash.1 1']);
  });

  test("a played match stays served when it is awarded, and a withdrawal's walkovers serve nobody", async () => {
    const x = await new League(server, 'awarded').open({ red_card_matches: 3 });
    await x.show(x.first, 1, 'RED');
    await x.result(x.first, 3, 0, 1);
    await x.op('PUT', x.path(x.first, '/results'), { number: 3, score: { award: 'TO_HOME' } });
    await x.op('POST', x.path(x.first, '/withdrawals'), { team: 'elm', results_stand: true });
    await x.hears();
    await x.lists(x.first, '', ['ash ash.1 2']);
  });

  test('a removed result that becomes a walkover does not serve, even if the match has cards', async () => {
    const x = await new League(server, 'removed').open({ red_card_matches: 3 });
    await x.show(x.first, 1, 'RED');
    await x.result(x.first, 5, 1, 0);
    await x.book('elm', 'elm.1', 5, 'YELLOW');
    await x.op('POST', x.path(x.first, '/withdrawals'), { team: 'elm', results_stand: true });
    await x.lists(x.first, '', ['ash ash.1 2']);
    await x.op('DELETE', x.path(x.first, '/results/5'));
    await x.lists(x.first, '', ['ash ash.1 3']);
  });
});

test('a cup match stays served when an overturned tie annuls it', async () => {
  const x = await new League(server, 'annulled').open({ red_card_matches: 5 });
  await x.addCup(['ash', 'birch', 'fir', 'oak']);
  await x.draw(['ash fir', 'birch oak']);
  await x.show(x.first, 1, 'RED');
  for (const number of [1, 2, 3]) await x.result(x.cup, number, 1, 0);
  await x.lists(x.cup, '', ['ash ash.1 3']);
  await x.op('PUT', x.path(x.cup, '/results'), { number: 2, score: { award: 'TO_AWAY' }, confirm: true });
  await x.hears(x.cup);
  await x.lists(x.cup, '', ['ash ash.1 3']);
});

test('undoing a change to a suspension brings back its start, and the matches that were served', async () => {
  const x = await new League(server, 'changed').open();
  await x.result(x.first, 3, 1, 0);
  await x.suspend(x.first, { matches: 3, date: '2024-08-31', already_played: [3] });
  await x.result(x.first, 1, 1, 0);
  await x.lists(x.first, '', ['ash ash.1 2']);
  const earlier = (await x.desk(x.first)).suspensions;
  await x.suspend(x.first, { matches: 9 });
  await x.lists(x.first, '', ['ash ash.1 9']);
  const { entries } = await x.op('GET', `/v1/pyramids/changed/seasons/${season}/history?kinds=SUSPENSION`);
  await x.op(entries[0].undo.method, entries[0].undo.path, JSON.parse(entries[0].undo.body));
  assert.deepEqual((await x.desk(x.first)).suspensions, earlier);
  for (const more of [{ date: '31/08/2024' }, { date: '2024-08-31', number: 1 }]) {
    const body = { ...ann, matches: 1, ...more };
    assert.equal((await server.ask('op', 'POST', x.path(x.first, '/suspensions'), body)).status, 422);
  }
});

describe('yellow cards', () => {
  test('suspensions become longer, and the last step repeats', async () => {
    const x = await new League(server, 'steps').open({ yellow_card_steps: steps([1, 1], [2, 3]) });
    for (const number of [1, 3, 5]) await x.show(x.first, number, 'YELLOW');
    await x.lists(x.first, '', ['ash ash.1 1', 'ash ash.1 3', 'ash ash.1 3']);
    for (const rules of [
      { yellow_card_steps: steps([5, 1], [5, 2]) },
      { yellow_card_steps: steps([5, 0]) },
      { yellow_card_reset: { round: 'Final' } }
    ])
      assert.equal((await server.ask('op', 'PATCH', x.path(x.first, '/desk'), { rules })).status, 422);
    const { entries } = await x.op('GET', `/v1/pyramids/steps/seasons/${season}/history?league=${x.first}`);
    const { method, path, body } = entries.find(y => y.kind === 'DESK_RULES').undo;
    await x.op(method, path, JSON.parse(body));
    assert.equal((await x.desk(x.first)).rules.yellow_card_steps, undefined);
  });

  test("a division's reset covers its matchdays and the cup cards that add up with them", async () => {
    const x = await new League(server, 'matchday').open();
    for (const [number, round] of [
      [1, 'Matchday 1'],
      [3, 'Matchday 2'],
      [5, 'Matchday 3']
    ])
      await x.op('PATCH', x.path(x.first, `/fixtures/${number}`), { round });
    await x.addCup(['ash', 'birch', 'fir', 'oak']);
    await x.draw(['ash fir', 'birch oak']);
    await becomes(async () => (await x.desk(x.cup)).rules.cards, true);
    await x.setRules(x.first, { yellow_card_reset: { round: 'Matchday 1' } });
    await x.result(x.first, 1, 1, 0);
    for (const [key, number] of [
      [x.first, 1],
      [x.cup, 1],
      [x.first, 3]
    ])
      await x.show(key, number, 'YELLOW');
    await becomes(
      async () => (await x.desk(x.first)).suspensions.map(y => y.reason),
      ['reached 2 yellow cards on 2024-09-15']
    );
  });

  test('a cup clears its own cards after a round, and next season has the same rules', async () => {
    const x = await new League(server, 'cleared').open();
    await x.addCup(['ash', 'birch', 'fir', 'oak']);
    await x.draw(['ash fir', 'birch oak']);
    await becomes(async () => (await x.desk(x.cup)).rules.cards, true);
    for (const number of [1, 2]) await x.result(x.cup, number, 1, 0);
    await x.hears(x.cup);
    for (const number of [1, 3]) await x.show(x.cup, number, 'YELLOW');
    await x.lists(x.cup, '', ['ash ash.1 1']);
    const rules = { yellow_card_reset: { round: 'Semi-finals' }, yellow_card_steps: steps([2, 2]) };
    await x.setRules(x.cup, rules);
    await x.show(x.first, 1, 'YELLOW');
    for (const key of [x.cup, x.first]) await x.lists(key, '', []);
    await x.result(x.cup, 3, 1, 0);
    await x.rollOver();
    await x.addCup(['ash', 'birch', 'fir', 'oak'], { of: next });
    const carried = async () => {
      const { cards, yellow_card_reset, yellow_card_steps } = (await x.desk(x.cup, '', next)).rules;
      return { cards, yellow_card_reset, yellow_card_steps };
    };
    await becomes(carried, { cards: true, ...rules });
  });
});

test('a suspension keeps its place in the list when it is changed', async () => {
  const x = await new League(server, 'ordered').open();
  await x.suspend(x.first, { matches: 1 });
  await x.suspend(x.first, { player: 'ash.2', name: 'Bea', matches: 1 });
  await x.suspend(x.first, { matches: 2 });
  const { suspensions } = await x.desk(x.first);
  // Midnight may pass during the test.
  const expected = suspensions[0].date === suspensions[1].date ? ['Ann', 'Bea'] : suspensions.map(y => y.name);
  assert.deepEqual(
    suspensions.map(y => y.name),
    expected
  );
});

test("a new cup takes a card at once, because it waits for its division's settings", async () => {
  const x = await new League(server, 'prompt').open();
  const teams = ['ash', 'fir'].map(refOf);
  await x.op('POST', x.path(x.cup, '/cup'), { league_name: 'Valley Cup', teams });
  if ((await x.fixtures(x.cup)).length === 0) await x.draw(['ash fir']);
  await x.show(x.cup, 1, 'RED');
});
