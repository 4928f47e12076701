// Clubs' reports, line-ups, cards and suspensions in a league with a cup. Ash play league matches
// 1, 3 and 5 on 1, 15 and 29 September, and cup matches 1 and 3 on 8 and 22 September.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { becomes, ClubLeague, season, startServer } from '../../support/league/club_league.mjs';

let cluster, server;
before(async () => ({ cluster, server } = await startServer('cup-discipline')));
after(() => cluster.stop());

const ann = { player: 'ash.1', name: 'Ann' };

/** The settings are made in the first division only. */
async function newLeague(key, rules = {}, format = {}) {
  const x = await new ClubLeague(server, key).create();
  await x.setRules(x.first, { cards: true, line_ups: true, yellow_cards: 2, ...rules });
  await x.addCup(['ash', 'birch', 'fir', 'yew'], { format });
  await x.draw(['ash fir', 'birch yew']);
  await becomes(async () => (await x.desk(x.cup)).rules.cards, true);
  await becomes(() => lineUp(x, x.cup, 2, 'yew', []).catch(() => null), []);
  return x;
}

/** Submits a line-up, and returns why each player is ineligible. */
async function lineUp(x, competition, number, team, players) {
  const reply = await x.op('POST', x.path(competition, '/line-ups'), { number, team, players });
  return reply.players.map(y => y.barred);
}

const annIn = (x, competition, number) => () =>
  lineUp(x, competition, number, 'ash', [ann]).then(([why]) => why, String);

const showAnn = (x, competition, number, ...kinds) =>
  x.op('POST', x.path(competition, '/match-reports'), {
    number,
    cards: kinds.map(kind => ({ team: 'ash', ...ann, kind }))
  });

const left = (x, competition, of) => async () =>
  (await x.desk(competition, '', of)).suspensions.map(y => y.left);

async function reachFinal(x) {
  await x.result(x.cup, 1, 1, 0);
  await x.result(x.cup, 2, 1, 0);
}

test("a cup follows its division's settings, except those that are changed for it", async () => {
  const x = await newLeague('follow');
  await x.setRules(x.cup, { ...(await x.desk(x.cup)).rules, red_card_matches: 3 });
  await x.setRules(x.first, { referees: true, red_card_matches: 2 });
  await becomes(async () => (await x.desk(x.cup)).rules.referees, true);
  assert.equal((await x.desk(x.cup)).rules.red_card_matches, 3);
});

test("undoing a change to a cup's settings makes it follow the division again", async () => {
  const x = await newLeague('undo');
  await x.setRules(x.cup, { yellow_cards: 4, suspension_scope: 'EACH_COMPETITION' });
  const { entries } = await x.op('GET', `/v1/pyramids/undo/seasons/${season}/history?league=${x.cup}`);
  const { method, path, body } = entries.find(y => y.kind === 'DESK_RULES').undo;
  await x.op(method, path, JSON.parse(body));
  await x.setRules(x.first, { yellow_cards: 3, suspension_scope: 'RED_CARDS_IN_ALL' });
  await becomes(async () => (await x.desk(x.cup)).rules, (await x.desk(x.first)).rules);
});

test("the league's own suspension is not served by a cup match that was already played", async () => {
  const x = await newLeague('ban');
  const today = new Date().toISOString().slice(0, 10);
  await x.op('PATCH', x.path(x.cup, '/fixtures/1'), { date: today, time: '23:59' });
  await showAnn(x, x.first, 1, 'RED');
  await x.result(x.cup, 1, 1, 0);
  await becomes(left(x, x.first), []);
  await x.op('POST', x.path(x.first, '/suspensions'), { team: 'ash', ...ann, matches: 2 });
  await becomes(left(x, x.cup), [2]);
  assert.deepEqual(await left(x, x.first)(), [2]);
});

test('a red card in the league is served in the cup match that comes next', async () => {
  const x = await newLeague('red');
  await showAnn(x, x.first, 1, 'RED');
  await becomes(annIn(x, x.cup, 1), 'red card on 2024-09-01');
  await becomes(annIn(x, x.first, 3), '');
  assert.equal((await x.desk(x.cup)).suspensions[0].league, x.first);
  assert.deepEqual(await left(x, x.second)(), []);
  await x.result(x.cup, 1, 1, 0);
  await becomes(left(x, x.first), []);
});

test('a suspension follows rearranged and cancelled matches, and a corrected card', async () => {
  const x = await newLeague('moves');
  await showAnn(x, x.first, 1, 'RED');
  await x.op('PATCH', x.path(x.cup, '/fixtures/1'), { date: '2024-09-18' });
  await becomes(annIn(x, x.first, 3), 'red card on 2024-09-01');
  await becomes(annIn(x, x.cup, 1), '');
  await x.op('PATCH', x.path(x.cup, '/fixtures/1'), { date: '2024-09-08' });
  await becomes(annIn(x, x.first, 3), '');
  await x.op('DELETE', x.path(x.cup, '/cup/draws/1'));
  await becomes(annIn(x, x.first, 3), 'red card on 2024-09-01');
  await becomes(left(x, x.cup), [1]);
  await showAnn(x, x.first, 1);
  await becomes(left(x, x.cup), []);
});

test('yellow cards add up across competitions, until the cup is removed', async () => {
  const x = await newLeague('yellow');
  await showAnn(x, x.first, 1, 'YELLOW');
  await showAnn(x, x.cup, 1, 'YELLOW');
  await becomes(annIn(x, x.first, 3), 'reached 2 yellow cards on 2024-09-08');
  await x.op('DELETE', x.path(x.cup));
  await becomes(annIn(x, x.first, 3), '');
});

test('red cards can apply everywhere while yellow cards are counted separately', async () => {
  const x = await newLeague('mixed', { suspension_scope: 'RED_CARDS_IN_ALL' });
  await showAnn(x, x.first, 1, 'YELLOW');
  await showAnn(x, x.cup, 1, 'YELLOW', 'RED');
  await becomes(annIn(x, x.first, 3), 'red card on 2024-09-08');
  assert.deepEqual(await left(x, x.first)(), [1]);
  await showAnn(x, x.cup, 1);
  await showAnn(x, x.first, 3, 'YELLOW');
  await reachFinal(x);
  await becomes(annIn(x, x.first, 5), 'reached 2 yellow cards on 2024-09-15');
  await becomes(annIn(x, x.cup, 3), '');
});

test("a cup's own suspension is served in the cup, this season or next", async () => {
  const x = await newLeague('apart', { suspension_scope: 'EACH_COMPETITION', red_card_matches: 2 });
  await showAnn(x, x.cup, 1, 'RED');
  await reachFinal(x);
  await becomes(annIn(x, x.cup, 3), 'red card on 2024-09-08');
  assert.equal(await annIn(x, x.first, 3)(), '');
  await x.result(x.cup, 3, 1, 0);
  await becomes(left(x, x.cup), [1]);
  await x.addCup(['ash', 'birch', 'fir', 'oak'], { of: '2025-26' });
  await becomes(left(x, x.cup, '2025-26'), [1]);
  await x.setRules(x.cup, { suspension_scope: 'ALL_COMPETITIONS' });
  await becomes(annIn(x, x.first, 3), 'red card on 2024-09-08');
});

test("the rest of a suspension from the cup carries over to the division's next season", async () => {
  const x = await newLeague('carry', { red_card_matches: 5 });
  await showAnn(x, x.cup, 1, 'RED');
  await reachFinal(x);
  await x.result(x.cup, 3, 1, 0);
  for (const key of [x.first, x.second])
    for (const { number } of await x.fixtures(key)) await x.result(key, number, number, 0);
  await becomes(left(x, x.first), [2]);
  await x.op('POST', `/v1/pyramids/carry/seasons/${season}/rollover`, { next_season: '2025-26' });
  await becomes(left(x, x.first, '2025-26'), [2]);
});

test('a transferred player is cup-tied for their new team, but may play in the league', async () => {
  const x = await newLeague('tied');
  const windows = [{ name: 'Always', from: '01-01', to: '12-31' }];
  await x.op('PUT', `/v1/leagues/${x.first}/rules`, { rules: { windows } });
  const flo = { player: 'fir.1', name: 'Ann' };
  await lineUp(x, x.cup, 1, 'fir', [flo]);
  assert.deepEqual(await lineUp(x, x.cup, 2, 'birch', [flo]), [''], 'not before the match is played');
  await lineUp(x, x.cup, 2, 'birch', []);
  await reachFinal(x);
  await x.op('POST', `/v1/leagues/${x.second}/teams/fir/transfers/out`, { shirt_number: 1, to_team: 'birch' });
  await becomes(async () => (await x.team('birch')).squad.length, 3);
  const squad = (await x.team('birch')).squad.map(({ player, name }) => ({ player, name }));
  const reasons = ['', '', 'cup-tied, having played for fir on 2024-09-08'];
  await becomes(() => lineUp(x, x.cup, 3, 'birch', squad).catch(String), reasons);
  assert.deepEqual(await lineUp(x, x.first, 6, 'birch', squad), ['', '', '']);
  const official = await x.official('birch');
  const { cup_tied } = await server.must(official, 'GET', x.path(x.cup, '/desk?team=birch'));
  assert.deepEqual(cup_tied, [{ team: 'fir', player: 'fir.1', date: '2024-09-08' }]);
  await x.setRules(x.cup, { refuse_barred: true });
  await assert.rejects(lineUp(x, x.cup, 3, 'birch', squad), /Ann is not eligible to play: cup-tied/);
});

test("a division's registrations count in the cup, and a guest registers there", async () => {
  const x = await newLeague('listed', { registration: true });
  const register = async (competition, team, player) => {
    await x.op('POST', x.path(competition, '/registrations'), { team, players: [player] });
    await x.op('PUT', x.path(competition, '/registrations'), { team, approved: true });
  };
  assert.equal(await annIn(x, x.cup, 1)(), 'not registered');
  await register(x.first, 'ash', ann);
  await becomes(annIn(x, x.cup, 1), '');
  const yan = { player: 'yew.1', name: 'Yan' };
  await register(x.cup, 'yew', yan);
  assert.deepEqual(await lineUp(x, x.cup, 2, 'yew', [yan]), ['']);
});

test('clubs ask to rearrange a tie and report it, and a level score needs a shoot-out', async () => {
  const x = await newLeague('report');
  const [ash, fir] = [await x.official('ash'), await x.official('fir')];
  await server.must(ash, 'POST', x.path(x.cup, '/requests'), { team: 'ash', number: 1, date: '2024-09-10' });
  const consent = () => server.ask(fir, 'POST', x.path(x.cup, '/requests/1/consent'), { team: 'fir', agrees: true });
  await becomes(async () => (await consent()).status < 300, true);
  await x.op('POST', x.path(x.cup, '/requests/1/answer'), { granted: true });
  const report = (who, team, score) => server.must(who, 'POST', x.path(x.cup, '/reports'), { team, number: 1, score });
  const penalties = { shootout_home: 3, shootout_away: 4 };
  await assert.rejects(report(ash, 'ash', { home: 1, away: 1 }), /422 .*penalty shoot-out/);
  await assert.rejects(report(ash, 'ash', { home: 2, away: 1, ...penalties }), /422 .*shoot-out/);
  await assert.rejects(report(ash, 'ash', { home: 2, away: 1, extra_time: true }), /422 .*extra time/);
  assert.deepEqual((await x.desk(x.cup)).reports, []);
  await report(ash, 'ash', { home: 1, away: 1, ...penalties });
  await report(fir, 'fir', { home: 1, away: 1, ...penalties });
  await becomes(async () => (await x.op('GET', x.path(x.cup, '/cup'))).stages[0].ties[0].winner, 'fir');
  assert.equal((await x.fixtures(x.cup))[0].date, '2024-09-10');
});

test("a referee reports a drawn first leg, and the club is fined at the league's rate", async () => {
  const fine = { currency: 'GBP', minor_units: '1000' };
  const x = await newLeague('legs', { referees: true, yellow_card_fine: fine }, { rules: { format: 'TWO_LEGS' } });
  const account = await x.official('oak');
  await x.op('PUT', x.path(x.cup, '/fixtures/1/referee'), { account, name: 'Robin' });
  const cards = [{ team: 'ash', ...ann, kind: 'YELLOW' }];
  const report = score => server.must(account, 'POST', x.path(x.cup, '/match-reports'), { account, number: 1, score, cards });
  await assert.rejects(report({ home: 1, away: 1, shootout_home: 5, shootout_away: 4 }), /422 .*shoot-out/);
  await report({ home: 1, away: 1 });
  await becomes(async () => (await x.fixtures(x.cup))[0].state, 'PLAYED');
  await becomes(async () => (await x.team('ash')).balances, [{ ...fine, minor_units: '-1000' }]);
});
