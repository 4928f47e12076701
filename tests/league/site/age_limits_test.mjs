// Age limits, as the server checks them in registrations and line-ups.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { becomes, startServer } from '../../support/league/club_league.mjs';
import { OfficialsLeague } from '../../support/league/officials_league.mjs';

let cluster, server;
before(async () => ({ cluster, server } = await startServer('age-limits')));
after(() => cluster.stop());

const newLeague = key => new OfficialsLeague(server, key).create();

const approve = (x, body, competition = x.first) =>
  server.ask('op', 'PUT', x.path(competition, '/registrations'), { team: 'ash', approved: true, ...body });

const registrations = async (x, field) => (await x.desk(x.first, '?team=ash')).registrations.map(y => y[field]);

const lineUp = async (x, competition, players) =>
  (await x.op('POST', x.path(competition, '/line-ups'), { number: 1, team: 'ash', players })).players.map(y => y.barred);

test('ages are counted on 31 August, and only those within the limits are approved together', async () => {
  const x = await newLeague('count');
  const players = [];
  for (const born of ['2012-08-31', '2012-09-01', '2014-08-31', '2014-09-01', ''])
    players.push(await x.addPlayer('ash', `Born ${born}`.trim(), born));
  players.push({ player: 'nobody', name: 'Not in the squad' });
  const rules = await x.setRules(x.first, { registration: true, age_limits: { under: 12, over: 10 } });
  assert.equal(rules.age_limits.cut_off, '2024-08-31');
  const reply = await x.register('ash', players);
  assert.deepEqual(
    reply.registrations.map(y => y.age),
    ['TOO_OLD', 'WITHIN_LIMITS', 'WITHIN_LIMITS', 'TOO_YOUNG', 'NO_DATE_OF_BIRTH', 'NO_DATE_OF_BIRTH']
  );
  assert.equal((await approve(x, {})).status, 200);
  assert.deepEqual(await registrations(x, 'state'), ['WANTED', 'REGISTERED', 'REGISTERED', 'WANTED', 'WANTED', 'WANTED']);
});

test('approving a flagged player takes a dispensation that names them, and is in the history', async () => {
  const x = await newLeague('dispense');
  const [old, young] = [await x.addPlayer('ash', 'Olly', '1985-03-02'), await x.addPlayer('ash', 'Yan', '2014-03-02')];
  await x.setRules(x.first, { registration: true, line_ups: true, age_limits: { under: 12 } });
  await x.register('ash', [old, young]);
  const refused = await approve(x, { players: [young.player, old.player] });
  assert.equal(refused.status, 409);
  assert.match(refused.text, /Olly does not pass the age check \(over the age limit\)/);
  assert.equal((await approve(x, { dispensation: true })).status, 422);
  assert.deepEqual(await registrations(x, 'state'), ['WANTED', 'WANTED']);
  await approve(x, { players: [young.player, old.player], dispensation: true, reason: 'County approval' });
  assert.deepEqual(await registrations(x, 'dispensation'), [true, false]);
  assert.deepEqual(await lineUp(x, x.first, [old, young]), ['', '']);
  const { entries } = await x.leagueSeason('/history?kinds=REGISTRATION');
  assert.deepEqual(entries.map(y => y.text), ['Olly of Ash was given a dispensation from the age limits']);
  for (const reply of [await x.desk(x.first, '?team=ash'), entries, refused])
    assert.doesNotMatch(JSON.stringify(reply), /1985/);
});

test('a new date of birth or limit is checked again, also for a registered player', async () => {
  const x = await newLeague('again');
  const ann = { player: 'ash.1', name: 'Ann' };
  const setBorn = date_of_birth =>
    x.op('PATCH', `/v1/leagues/${x.first}/teams/ash/players/1`, { player: { date_of_birth } });
  const undecided = async () => (await x.desk(x.first)).registrations.map(y => y.age);
  await x.setRules(x.first, { registration: true, line_ups: true });
  await x.register('ash', [ann]);
  await approve(x, {});
  await x.setRules(x.first, { age_limits: { under: 12 } });
  assert.deepEqual(await lineUp(x, x.first, [ann]), ['no date of birth']);
  await approve(x, { players: [ann.player], dispensation: true });
  assert.deepEqual(await undecided(), []);
  await setBorn('1985-03-02');
  await becomes(undecided, ['TOO_OLD']);
  await setBorn('2013-02-28');
  await becomes(undecided, []);
  await x.setRules(x.first, { age_limits: { under: 12, cut_off: '2025-03-01' } });
  assert.deepEqual(await lineUp(x, x.first, [ann]), ['over the age limit']);
  assert.equal((await x.setRules(x.first, { age_limits: {} })).age_limits, undefined);
  assert.deepEqual(await lineUp(x, x.first, [ann]), ['']);
});

test('commands that arrive together with the limits wait for the check', async () => {
  const x = await newLeague('race');
  const old = await x.addPlayer('ash', 'Olly', '1985-03-02');
  await x.setRules(x.first, { registration: true, age_limits: { under: 10 } });
  await x.register('ash', [old]);
  for (let under = 11; under < 31; ++under) {
    const change = x.setRules(x.first, { age_limits: { under } });
    const replies = await Promise.all([1, 2, 3].map(() => approve(x, { players: [old.player] })));
    await change;
    assert.deepEqual(replies.map(y => y.status), [409, 409, 409]);
  }
});

test('impossible limits are refused, and a change of limits can be undone', async () => {
  const x = await newLeague('bad');
  for (const age_limits of [{ under: 101 }, { under: 12, over: 12 }, { over: 35, cut_off: '2024-02-30' }])
    assert.equal((await server.ask('op', 'PATCH', x.path(x.first, '/desk'), { rules: { age_limits } })).status, 422);
  await x.setRules(x.first, { age_limits: { over: 35 } });
  const [{ details, undo }] = (await x.leagueSeason('/history?kinds=DESK_RULES')).entries;
  assert.match(details.join(), /^Age limits: none → 35 or over on .*2024/);
  assert.equal((await x.op(undo.method, undo.path, JSON.parse(undo.body))).age_limits, undefined);
});

test('a cup checks line-ups against its own limits only, and has its own dispensations', async () => {
  const x = await newLeague('cup');
  const [old, young] = [await x.addPlayer('ash', 'Olly', '2011-03-02'), await x.addPlayer('ash', 'Yan', '2014-03-02')];
  await x.setRules(x.first, { line_ups: true, age_limits: { under: 12 } });
  await x.withCup();
  await x.cupFollows('line_ups');
  assert.deepEqual(await lineUp(x, x.first, [old]), ['over the age limit']);
  await approve(x, { players: [old.player], dispensation: true });
  assert.deepEqual(await lineUp(x, x.first, [old]), ['']);
  assert.deepEqual(await lineUp(x, x.cup, [old, young]), ['', '']);
  await x.setRules(x.cup, { age_limits: { under: 11 }, refuse_barred: true });
  const refused = await server.ask('op', 'POST', x.path(x.cup, '/line-ups'), { number: 1, team: 'ash', players: [old] });
  assert.match(refused.text, /Olly is not eligible to play: over the age limit/);
  await approve(x, { players: [old.player], dispensation: true }, x.cup);
  assert.deepEqual(await lineUp(x, x.cup, [old, young]), ['', '']);
});

test('a player who leaves is not flagged in their earlier line-ups', async () => {
  const x = await newLeague('leave');
  const young = await x.addPlayer('ash', 'Yan', '2014-03-02');
  await x.setRules(x.first, { line_ups: true, age_limits: { under: 12 } });
  await lineUp(x, x.first, [young]);
  await x.op('DELETE', `/v1/leagues/${x.first}/teams/ash/players/3`);
  await x.setRules(x.first, { age_limits: { under: 13 } });
  assert.deepEqual(await lineUp(x, x.first, [young]), ['']);
});

test('divisions and cups keep their limits next season, a year later', async () => {
  const x = await newLeague('next');
  const next = '2025-26';
  const player = await x.addPlayer('ash', 'Yan', '2013-03-02');
  await x.setRules(x.first, { registration: true, age_limits: { under: 12 } });
  await x.withCup();
  await x.setRules(x.cup, { age_limits: { over: 35, cut_off: '2024-02-29' } });
  for (const number of [1, 2, 3]) await x.result(x.cup, number, 1, 0);
  for (const key of [x.first, x.second])
    for (const { number } of await x.fixtures(key)) await x.result(key, number, number, 0);
  await becomes(async () => (await x.leagueSeason()).divisions.every(y => y.list.complete), true);
  await x.op('POST', '/v1/pyramids/next/seasons/2024-25/rollover', { next_season: next });
  const rulesOf = async key => (await x.desk(key, '', next)).rules;
  await becomes(async () => (await rulesOf(x.first)).age_limits, { under: 12, over: 0, cut_off: '2025-08-31' });
  const reply = await x.op('POST', x.path(x.first, '/registrations', next), { team: 'ash', players: [player] });
  assert.equal(reply.registrations[0].age, 'TOO_OLD');
  await x.addCup(['ash', 'birch', 'fir', 'yew'], { of: next });
  await becomes(async () => (await rulesOf(x.cup)).age_limits, { under: 0, over: 35, cut_off: '2025-02-28' });
  await becomes(async () => (await rulesOf(x.cup)).registration, true);
});
