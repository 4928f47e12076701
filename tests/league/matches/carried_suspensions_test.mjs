// Suspensions that outlast their season or their team. Ash play matches 1, 3 and 5 of the first
// division, and a red card brings a three-match suspension.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { after, before, describe, test } from 'node:test';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { RealFront } from '../../support/front/real_front.mjs';
import { season, startServer } from '../../support/league/club_league.mjs';
import { password, Server } from '../../support/league/privacy_league.mjs';
import { unpack } from '../../support/league/stored_files.mjs';
import { IdentityLeague } from '../people/identity_league.mjs';

let cluster, server;
before(async () => ({ cluster, server } = await startServer('carried')));
after(() => cluster.stop());

const [next, third] = ['2025-26', '2026-27'];
const red = 'red card on 2024-09-29';
const ann = { team: 'ash', player: 'ash.1', name: 'Ann' };
const seasonAfter = key => `${Number(key.slice(0, 4)) + 1}-${Number(key.slice(5)) + 1}`;
const inDays = days => new Date(Date.now() + days * 86_400_000).toISOString().slice(0, 10);
let polls = 0;

class League extends IdentityLeague {
  async open(rules = {}) {
    await this.create();
    for (const key of [this.first, this.second])
      await this.setRules(key, { cards: true, line_ups: true, red_card_matches: 3, ...rules });
    return this;
  }

  /** Waits until every message has arrived. */
  async settle() {
    const isQuiet = async () =>
      (await this.op('GET', `/v1/cluster/flows?limit=${10 + (++polls % 900)}`)).flows.length === 0;
    await eventually(isQuiet, 'the end of all flows');
  }

  async has(competition, of, expected, query = '') {
    await this.settle();
    await this.lists(competition, query, expected, of);
  }

  matches = async (competition, of) => (await this.op('GET', this.path(competition, '/fixtures', of))).fixtures;

  /** Gives each of the players a red card, in place of the match's other cards. */
  sendOff = (number, players = [ann], competition = this.first) =>
    this.op('POST', this.path(competition, '/match-reports'), {
      number,
      cards: players.map(x => ({ ...x, kind: 'RED' }))
    });

  suspend = (of, more, competition = this.first) =>
    this.op('POST', this.path(competition, '/suspensions', of), { ...ann, ...more });

  withdraw = (team, more) => this.op('POST', this.path(this.first, '/withdrawals'), { team, ...more });

  async openMatch(competition, of, team) {
    const all = (await this.matches(competition, of)).filter(
      x => x.state === 'SCHEDULED' && [x.home, x.away].includes(team)
    );
    return all.sort((a, b) => a.date.localeCompare(b.date))[0].number;
  }

  /** Plays the team's next match, on another date if one is given. */
  async play(competition, of, team, date) {
    const number = await this.openMatch(competition, of, team);
    if (date) await this.op('PATCH', this.path(competition, `/fixtures/${number}`, of), { date });
    await this.op('POST', this.path(competition, '/results', of), { number, score: { home: 1, away: 0 } });
  }

  async barred(competition, of, team, player, name = 'Ann') {
    await this.settle();
    const body = { number: await this.openMatch(competition, of, team), team, players: [{ player, name }] };
    return (await this.op('POST', this.path(competition, '/line-ups', of), body)).players[0].barred;
  }

  /** The team that comes first in the alphabet wins. */
  async finish(of = season) {
    for (const key of [this.first, this.second])
      for (const { number, home, away, state } of await this.matches(key, of))
        if (state === 'SCHEDULED')
          await this.op('POST', this.path(key, '/results', of), {
            number,
            score: home < away ? { home: 2 } : { away: 2 }
          });
  }

  rollover = (of, rest = '') => `/v1/pyramids/${this.key}/seasons/${of}/rollover${rest}`;

  async rollOver(of = season, placements = []) {
    await this.finish(of);
    const year = Number(of.slice(0, 4)) + 1;
    const dates = { start: `${year}-09-06`, end: `${year + 1}-05-06` };
    await this.op('POST', this.rollover(of), { next_season: seasonAfter(of), placements, ...dates });
    await this.settle();
  }

  /** Ends a season in which no match was played. */
  async skip(of) {
    for (const key of [this.first, this.second])
      await this.op('POST', this.path(key, '/end', of), { how: 'WITHOUT_RESULT' });
    await this.rollOver(of);
  }

  async undoLast(of, kinds) {
    await this.settle();
    const { entries } = await this.op(
      'GET',
      `/v1/pyramids/${this.key}/seasons/${of}/history${kinds ? `?kinds=${kinds}` : ''}`
    );
    const { undo } = entries[0];
    await this.op(undo.method, undo.path, undo.body ? JSON.parse(undo.body) : undefined);
  }

  async desks(of) {
    await this.settle();
    return Promise.all([this.first, this.second].map(x => this.desk(x, '', of)));
  }

  /** Undoing a change must bring back both divisions' desks. */
  async undoes(of, change, kinds) {
    const earlier = await this.desks(of);
    await change();
    assert.notDeepEqual(await this.desks(of), earlier);
    await this.undoLast(of, kinds);
    assert.deepEqual(await this.desks(of), earlier);
  }
}

const ashTo = (x, to_league) => [{ from_league: x.first, team: 'ash', to_league }];

describe('after a rollover', () => {
  test("a late card reaches the team's new division, and its removal too", async () => {
    const x = await new League(server, 'late').open();
    await x.rollOver(season, ashTo(x, x.second));
    const untouched = await x.desks(next);
    await x.sendOff(5);
    await x.has(x.second, next, ['ash ash.1 3']);
    await x.has(x.first, next, []);
    assert.equal(await x.barred(x.second, next, 'ash', 'ash.2', 'Bea'), '');
    await x.sendOff(5, []);
    await x.has(x.second, next, []);
    assert.deepEqual((await x.desks(next))[0], untouched[0]);
  });

  test('matches that were played before a late card arrived serve it, as within a season', async () => {
    const x = await new League(server, 'played').open();
    await x.rollOver();
    await x.play(x.first, next, 'ash');
    await x.sendOff(5);
    await x.has(x.first, next, ['ash ash.1 2']);
    assert.equal(await x.barred(x.first, next, 'ash', 'ash.1'), red);
  });

  test("last season's cup serves a suspension, and its final brings one that earlier matches do not serve", async () => {
    const x = await new League(server, 'final').open();
    await x.addCup(['ash', 'birch', 'fir', 'oak'], { dates: ['10-06', '10-13'] });
    await x.draw(['ash fir', 'birch oak']);
    await x.sendOff(5);
    await x.rollOver();
    await x.has(x.first, next, ['ash ash.1 3']);
    await x.result(x.cup, 1, 1, 0);
    await x.has(x.first, next, ['ash ash.1 2']);
    await x.undoLast(season);
    await x.has(x.first, next, ['ash ash.1 3']);
    await x.sendOff(5, []);
    await x.play(x.first, next, 'ash', '2025-09-06');
    await x.op('PATCH', x.path(x.cup, '/fixtures/1'), { date: '2025-09-07' });
    await x.result(x.cup, 1, 1, 0);
    await x.sendOff(1, [ann], x.cup);
    await x.has(x.first, next, ['ash ash.1 3']);
    await x.play(x.first, next, 'ash');
    await x.has(x.first, next, ['ash ash.1 2']);
  });

  test("a cup's own suspension follows into its next season", async () => {
    const x = await new League(server, 'cups').open({ suspension_scope: 'EACH_COMPETITION' });
    await x.addCup(['ash', 'birch'], { dates: ['10-06'] });
    await x.rollOver();
    await x.addCup(['ash', 'birch'], { of: next, dates: ['10-06'] });
    if ((await x.fixtures(x.cup)).length === 0) await x.draw(['ash birch']);
    await x.result(x.cup, 1, 1, 0);
    await x.sendOff(1, [ann], x.cup);
    await x.has(x.cup, next, ['ash ash.1 3']);
    await x.has(x.first, next, []);
    await x.sendOff(1, [], x.cup);
    await x.has(x.cup, next, []);
  });

  test('a change goes on into a third season', async () => {
    const x = await new League(server, 'third').open();
    await x.suspend(season, { matches: 11, date: '2024-09-20' });
    await x.rollOver();
    await x.rollOver(next, ashTo(x, x.second));
    const played = (await x.matches(x.first, next)).filter(y => [y.home, y.away].includes('ash')).length;
    await x.has(x.second, third, [`ash ash.1 ${10 - played}`]);
    await x.suspend(season, { matches: 12, date: '2024-09-20' });
    await x.has(x.second, third, [`ash ash.1 ${11 - played}`]);
    await x.suspend(season, { matches: 0 });
    await x.has(x.second, third, []);
  });

  test('a transfer in the new season is followed once, from its date', async () => {
    const x = await new League(server, 'signing').open();
    await x.sendOff(5);
    await x.rollOver();
    await x.play(x.first, next, 'ash', '2025-09-06');
    for (const date of ['2025-09-07', '2025-09-08']) await x.play(x.second, next, 'fir', date);
    await x.transfer('ash.1', 'ash', 'fir', '2025-09-09');
    await x.has(x.second, next, ['fir ash.1 2']);
    await x.sendOff(5, [ann, { ...ann, player: 'ash.2', name: 'Bea' }]);
    await x.has(x.second, next, ['fir ash.1 2']);
    await x.has(x.first, next, ['fir ash.1 2', 'ash ash.2 2']);
  });

  test("the league's change stands, and another offence is added beside it", async () => {
    const x = await new League(server, 'changed').open();
    await x.sendOff(5);
    await x.rollOver();
    await x.undoes(next, () => x.suspend(next, { matches: 0 }), 'SUSPENSION');
    await x.undoes(next, () => x.suspend(next, { matches: 1 }), 'SUSPENSION');
    await x.suspend(next, { matches: 1, reason: 'Reduced on appeal' });
    await x.undoes(next, () => x.suspend(next, { matches: 0 }), 'SUSPENSION');
    await x.suspend(season, { number: 5, matches: 6 });
    await x.has(x.first, next, ['ash ash.1 1']);
    await x.suspend(season, { matches: 4, date: '2024-10-01' });
    await x.has(x.first, next, ['ash ash.1 4', 'ash ash.1 1']);
    const [{ carried_from }] = (await x.desk(x.first, '', next)).suspensions;
    assert.deepEqual(carried_from, ['2024-25/changed.1/0']);
    await x.suspend(next, { matches: 0, carried_from });
    await x.suspend(season, { matches: 5, date: '2024-10-01' });
    await x.has(x.first, next, ['ash ash.1 1']);
    await assert.rejects(x.suspend(next, { matches: 0, carried_from: ['2024-25/changed.1/2'] }), /no longer has/u);
  });

  test('a new suspension and a carried one do not replace each other', async () => {
    const x = await new League(server, 'both').open();
    await x.rollOver();
    await x.suspend(next, { matches: 2 });
    await x.sendOff(5);
    await x.has(x.first, next, ['ash ash.1 3', 'ash ash.1 2']);
    await x.undoes(next, () => x.suspend(next, { matches: 0 }), 'SUSPENSION');
    await x.suspend(next, { matches: 0 });
    await x.suspend(next, { matches: 5, keep_carried: true });
    await x.has(x.first, next, ['ash ash.1 3', 'ash ash.1 5']);
    await x.sendOff(5, []);
    await x.has(x.first, next, ['ash ash.1 5']);
  });

  test('its undo leaves nothing in the removed season, and the next attempt starts afresh', async () => {
    const x = await new League(server, 'again').open();
    await x.sendOff(5);
    await x.finish();
    const ended = await x.desks(season);
    await x.rollOver();
    await x.suspend(next, { matches: 0 });
    await x.op('POST', x.rollover(season, '/undo'), {});
    assert.deepEqual(await x.desks(season), ended);
    await x.suspend(season, { number: 5, matches: 4 });
    await x.has(x.first, next, []);
    await x.rollOver(season, ashTo(x, x.second));
    await x.has(x.second, next, ['ash ash.1 4']);
    await x.has(x.first, next, []);
  });
});

describe('when a team leaves', () => {
  for (const results_stand of [true, false])
    test(`its remaining matches serve nothing, if its results ${results_stand ? 'stand' : 'are expunged'}`, async () => {
      const x = await new League(server, `gone-${results_stand}`).open();
      await x.result(x.first, 1, 1, 0);
      await x.sendOff(1);
      await x.result(x.first, 3, 1, 0);
      await x.undoes(season, () => x.withdraw('ash', { results_stand }));
      await x.withdraw('ash', { results_stand });
      await x.has(x.first, season, ['ash ash.1 2']);
      await x.rollOver();
      await x.has(x.first, next, ['ash ash.1 2']);
      for (const of of [season, next]) assert.equal((await x.desk(x.first, '', of)).suspensions[0].team_left, true);
    });

  test("an expelled team's suspension applies at the next team in the same season", async () => {
    const x = await new League(server, 'expelled').open();
    await x.result(x.first, 1, 1, 0);
    await x.sendOff(1);
    await x.op('PATCH', x.path(x.first), { rules: { expelled: ['ash'] } });
    await x.merge('fir.1', 'ash.1');
    await x.play(x.second, season, 'fir', inDays(2));
    await x.has(x.first, season, ['fir ash.1 2']);
  });

  test('a suspension stays listed for three more seasons', async () => {
    const x = await new League(server, 'bound').open();
    await x.sendOff(5);
    await x.rollOver(season, ashTo(x, ''));
    for (const of of [next, third, '2027-28']) {
      await x.has(x.first, of, ['ash ash.1 3']);
      await x.skip(of);
    }
    await x.has(x.first, '2028-29', []);
  });

  test('another division lists it if its own closes, and an undo of the rollover removes it', async () => {
    const x = await new League(server, 'folded').open();
    await x.suspend(season, { team: 'fir', player: 'fir.1', matches: 4, date: '2024-10-01' }, x.second);
    await x.finish();
    const ended = await x.desks(season);
    const leaving = ['fir', 'oak', 'pine', 'yew'].map(team => ({ from_league: x.second, team, to_league: '' }));
    await x.rollOver(season, leaving);
    await x.has(x.first, next, ['fir fir.1 4']);
    assert.equal((await x.desk(x.first, '', next)).suspensions[0].team_left, true);
    await x.op('POST', x.rollover(season, '/undo'), {});
    assert.deepEqual(await x.desks(season), ended);
    await x.rollOver(season, leaving);
    await x.merge('birch.1', 'fir.1');
    await x.play(x.first, next, 'birch', inDays(2));
    await x.has(x.first, next, ['birch birch.1 3'], '?team=birch');
  });

  test('it applies in another division after its team left at the rollover', async () => {
    const x = await new League(server, 'absorbed').open();
    await x.finish();
    await x.suspend(season, { matches: 4 });
    await x.rollOver(season, ashTo(x, ''));
    await x.undoes(next, () => x.merge('fir.1', 'ash.1'));
    await x.merge('fir.1', 'ash.1');
    await x.has(x.second, next, ['fir fir.1 4'], '?team=fir');
    await x.play(x.second, next, 'fir', inDays(2));
    await x.has(x.second, next, ['fir fir.1 3'], '?team=fir');
  });

  test("a cup's suspension stays listed when its team withdraws from the division", async () => {
    const x = await new League(server, 'cupped').open();
    await x.addCup(['ash', 'fir'], { dates: ['09-08'] });
    await x.op('POST', x.path(x.cup, '/cup/draws'), { ties: [{ home: 'ash', away: 'fir' }] });
    await x.result(x.cup, 1, 0, 1);
    await x.settle();
    await x.sendOff(1, [ann], x.cup);
    await x.withdraw('ash');
    await x.has(x.cup, season, ['ash ash.1 3']);
    assert.equal((await x.desk(x.cup)).suspensions[0].team_left, true);
    await x.rollOver();
    await x.has(x.first, next, ['ash ash.1 3']);
  });

  test('a transfer takes it to the next team', async () => {
    const x = await new League(server, 'sold').open();
    await x.sendOff(5);
    await x.finish();
    await x.transfer('ash.1', 'ash', 'fir', '2025-06-01');
    await x.rollOver(season, ashTo(x, ''));
    await x.has(x.second, next, ['fir ash.1 3']);
    await x.has(x.first, next, []);
  });

  for (const team of ['birch', 'fir'])
    test(`merging two records takes it to ${team}, whose earlier matches do not serve it`, async () => {
      const x = await new League(server, `to-${team}`).open();
      const [division, key] = [x.divisionOf(team), `${team}.1`];
      await x.result(x.first, 1, 1, 0);
      await x.sendOff(1);
      await x.withdraw('ash');
      await x.rollOver();
      await x.play(division, next, team);
      await x.undoes(next, () => x.merge(key, 'ash.1'));
      await x.merge(key, 'ash.1');
      await x.has(division, next, [`${team} ${key} 3`], `?team=${team}`);
      assert.equal(await x.barred(division, next, team, key), 'red card on 2024-09-01');
      await x.play(division, next, team, inDays(2));
      await x.has(division, next, [`${team} ${key} 2`], `?team=${team}`);
      await x.has(x.first, next, [`${team} ash.1 2`]);
      const [{ carried_from }] = (await x.desk(x.first, '', next)).suspensions;
      await x.undoes(next, () => x.suspend(next, { team, matches: 0, carried_from }), 'SUSPENSION');
    });

  test('the next team takes an imposed suspension into the next season, under its own key', async () => {
    const x = await new League(server, 'onward').open();
    await x.suspend(season, { matches: 4 });
    await x.withdraw('ash');
    await x.merge('fir.1', 'ash.1');
    await x.has(x.second, season, ['fir fir.1 4'], '?team=fir');
    await x.rollOver();
    await x.has(x.second, next, ['fir fir.1 4']);
    await x.has(x.first, next, []);
  });

  test('a record that was merged long before does not take it to a former team', async () => {
    const x = await new League(server, 'former').open();
    await x.merge('fir.1', 'ash.1');
    await x.suspend(season, { matches: 4, date: inDays(30) });
    await x.withdraw('ash', { date: inDays(40) });
    await x.has(x.first, season, ['ash ash.1 4']);
    await x.book('fir', 'fir.1', 1, 'YELLOW');
    await x.has(x.first, season, ['fir ash.1 4']);
  });

  test('the team into which it is merged serves it', async () => {
    const x = new League(server, 'twin');
    await x.op('PATCH', '/v1/pyramids/twin', {
      settings: { name: 'Twin League' },
      divisions: [1, 2].map(tier => ({ name: `Division ${tier}`, tier }))
    });
    await x.addDivision(x.first, ['ashes birch 09-01', 'ash cedar 09-08', 'birch cedar 09-15']);
    await x.addDivision(x.second, ['fir oak 09-01']);
    await x.setRules(x.first, { cards: true, line_ups: true, red_card_matches: 3 });
    await x.result(x.first, 1, 1, 0);
    await x.sendOff(1, [{ team: 'ashes', player: 'ashes.1', name: 'Ann' }]);
    await x.suspend(season, { team: 'ashes', player: '', name: 'Kim', matches: 4, date: '2024-09-02' });
    const merge = () => x.op('POST', x.path(x.first, '/merges'), { team: 'ash', duplicate: 'ashes' });
    await x.undoes(season, merge);
    await merge();
    assert.equal(await x.barred(x.first, season, 'ash', 'ash.1'), 'red card on 2024-09-01');
    await x.undoes(season, () => x.suspend(season, { player: '', name: 'Kim', matches: 0 }), 'SUSPENSION');
    await x.rollOver();
    await x.has(x.first, next, ['ash ashes.1 2', 'ash  3']);
    assert.equal(await x.barred(x.first, next, 'ash', 'ash.1'), 'red card on 2024-09-01');
  });

  test('an erasure removes the player from every season', async () => {
    const x = await new League(server, 'erased').open();
    await x.op('PATCH', `/v1/leagues/${x.first}/teams/ash/players/1`, { player: { name: 'Ada Quill' } });
    await x.suspend(season, { name: 'Ada Quill', matches: 4 });
    await x.rollOver(season, ashTo(x, ''));
    const erasure = '/v1/pyramids/erased/people/ash.1/erasure';
    await x.op('POST', erasure, { confirm: 'ash.1' });
    await eventually(async () => (await x.op('GET', erasure)).stage !== 'ERASURE_ORDERED', 'the erasure');
    await x.sendOff(6, [{ team: 'birch', player: 'birch.1', name: 'Ann' }]);
    await x.has(x.first, next, ['birch birch.1 3']);
  });
});

test('no message was refused', async () => {
  assert.deepEqual((await server.must('op', 'GET', '/v1/cluster/dead-letters')).dead_letters, []);
});

test('suspensions that release 0.4.0 copied stay, and follow a later change once', async t => {
  const front = new RealFront('copied');
  t.after(() => front.stop());
  unpack('89018977-demo', front.folder);
  const run = line => execFileSync(front.program, [...line.split(' '), '--data-dir', front.data], { encoding: 'utf8' });
  const invitation = run('account create op --role operator --name Op').trim().split(/\s/u).at(-1);
  writeFileSync(path.join(front.folder, 'server.conf'), 'front {\nlimits { requests-per-second = 100000 }\n}\n');
  await front.start('--config', 'server.conf');
  const old = new Server(front.base);
  await old.must(undefined, 'POST', '/v1/accounts/op/activation', { invitation, password });
  await old.signIn('op');
  const x = await new League(old, 'copied').open();
  const [bea, elm] = [
    { ...ann, player: 'ash.2', name: 'Bea' },
    { ...ann, team: 'elm', player: 'elm.1' }
  ];
  await x.sendOff(5, [ann, bea, elm]);
  await x.rollOver(season, ashTo(x, x.second));
  await x.suspend(next, { ...bea, matches: 1 }, x.second);

  await front.kill();
  run('upgrade finish');
  await front.start('--config', 'server.conf');
  await x.has(x.second, next, ['ash ash.1 3', 'ash ash.2 1']);
  const copied = await x.desks(next);
  await x.sendOff(5, []);
  await x.has(x.second, next, ['ash ash.2 1']);
  await x.has(x.first, next, []);
  await x.sendOff(5, [ann, bea, elm]);
  assert.deepEqual(await x.desks(next), copied);
  await x.suspend(season, { number: 5, matches: 5 });
  await x.sendOff(6, [{ ...ann, team: 'birch', player: 'birch.1' }]);
  await x.has(x.second, next, ['ash ash.1 5', 'ash ash.2 1']);
  await x.has(x.first, next, ['birch birch.1 3', 'elm elm.1 3']);
});
