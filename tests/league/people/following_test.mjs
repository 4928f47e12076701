// Suspensions, cards, cup-tying and registrations follow a person through transfers and merges.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { becomes, season, startServer } from '../../support/league/club_league.mjs';
import { IdentityLeague } from './identity_league.mjs';

let cluster, server;
before(async () => ({ cluster, server } = await startServer('following')));
after(() => cluster.stop());

const red = 'red card on 2024-09-01';

async function newLeague(key, rules = {}) {
  const x = await new IdentityLeague(server, key).create();
  for (const division of [x.first, x.second])
    await x.setRules(division, { cards: true, line_ups: true, yellow_cards: 2, ...rules });
  return x;
}

const ask = (x, team, player) =>
  x.op('POST', x.path(x.divisionOf(team), '/registrations'), { team, players: [{ player, name: 'Ann' }] });

const decide = (x, team, decision) => x.op('PUT', x.path(x.divisionOf(team), '/registrations'), { team, ...decision });

const tasks = (x, division) => async () =>
  (await x.desk(division)).registrations.map(y => `${y.player} ${y.state} ${y.rejected_before?.reason}`);

test('a suspension follows a transfer, and the new team serves it', async () => {
  const x = await newLeague('same');
  await x.book('ash', 'ash.1', 1, 'RED');
  await x.transfer('ash.1', 'ash', 'birch');
  await x.judges('birch', 'ash.1', 4, red);
  await x.judges('birch', 'birch.1', 4, '');
  await x.lists(x.first, '?team=birch', ['birch ash.1 1']);
  await x.result(x.first, 3, 1, 0);
  await x.lists(x.first, '?team=ash', []);
  await x.lists(x.first, '', ['birch ash.1 1']);
  await x.result(x.first, 4, 1, 0);
  await x.lists(x.first, '', []);
  await x.judges('birch', 'ash.1', 6, '');
});

test('the rest of a suspension goes to another division, and on to its next season', async () => {
  const x = await newLeague('across', { red_card_matches: 4 });
  await x.book('ash', 'ash.1', 1, 'RED');
  await x.result(x.first, 3, 1, 0);
  await x.transfer('ash.1', 'ash', 'fir', '2024-09-20');
  await x.judges('fir', 'ash.1', 5, red);
  await x.lists(x.second, '', ['fir ash.1 3']);
  for (const key of [x.first, x.second])
    for (const { number, score } of await x.fixtures(key)) if (!score) await x.result(key, number, number, 0);
  for (const key of [x.first, x.second]) await x.lists(key, '', ['fir ash.1 2']);
  await x.op('POST', `/v1/pyramids/across/seasons/${season}/rollover`, { next_season: '2025-26' });
  await x.lists(x.second, '', ['fir ash.1 2'], '2025-26');
  await x.lists(x.first, '', [], '2025-26');
});

test("a transfer made before cards were switched on counts, and the league's suspension can be lifted", async () => {
  const x = await new IdentityLeague(server, 'lift').create();
  await x.transfer('ash.1', 'ash', 'birch');
  const suspend = (team, matches) =>
    x.op('POST', x.path(x.first, '/suspensions'), { team, player: 'ash.1', name: 'Ann', matches });
  await suspend('birch', 2);
  await x.transfer('ash.1', 'birch', 'elm', '');
  await x.lists(x.first, '', ['elm ash.1 2']);
  await suspend('elm', 0);
  await x.lists(x.first, '', []);
});

test('yellow cards add up through a transfer and across merged entries', async () => {
  const x = await newLeague('yellow');
  await x.book('ash', 'ash.1', 1, 'YELLOW');
  await x.transfer('ash.1', 'ash', 'fir');
  await x.book('fir', 'ash.1', 3, 'YELLOW');
  await x.judges('fir', 'ash.1', 5, 'reached 2 yellow cards on 2024-09-15');
  await x.book('cedar', 'cedar.1', 2, 'YELLOW');
  await x.book('birch', 'birch.1', 4, 'YELLOW');
  await x.judges('birch', 'birch.1', 6, '');
  await x.merge('cedar.1', 'birch.1');
  await x.judges('birch', 'birch.1', 6, 'reached 2 yellow cards on 2024-09-15');
});

test('a second team must wait until the first has served the suspension, unless they are split', async () => {
  const x = await newLeague('second');
  await x.book('ash', 'ash.1', 1, 'RED');
  await x.merge('ash.1', 'fir.1');
  await x.judges('fir', 'fir.1', 3, red);
  await x.judges('fir', 'fir.1', 5, '');
  await x.result(x.second, 3, 1, 0);
  await x.lists(x.second, '?team=fir', ['fir fir.1 1']);
  await x.setRules(x.first, { suspension_scope: 'EACH_COMPETITION' });
  await x.judges('fir', 'fir.1', 3, '');
  await x.setRules(x.first, { suspension_scope: 'RED_CARDS_IN_ALL' });
  await x.judges('fir', 'fir.1', 3, red);
  await x.identities('splits', { ids: ['fir.1'] });
  await x.judges('fir', 'fir.1', 3, '');
});

test('a cup bars a player who was sent off for a team outside it, and ties a merged one', async () => {
  const x = await newLeague('cup');
  await x.addCup(['birch', 'elm', 'fir', 'oak']);
  await x.draw(['birch fir', 'elm oak']);
  await x.book('ash', 'ash.1', 1, 'RED');
  await x.transfer('ash.1', 'ash', 'fir');
  await x.judges('fir', 'ash.1', 1, red, x.cup);
  await x.judges('fir', 'ash.1', 3, '');
  await x.judges('birch', 'birch.1', 1, '', x.cup);
  await x.result(x.cup, 1, 1, 0);
  await x.lists(x.first, '', []);
  await x.merge('birch.1', 'oak.1');
  await x.judges('oak', 'oak.1', 2, 'cup-tied, having played for birch on 2024-09-08', x.cup);
});

test('an approval follows a transfer, but not to a second team', async () => {
  const x = await newLeague('approved', { registration: true });
  await ask(x, 'ash', 'ash.1');
  await decide(x, 'ash', { approved: true });
  await x.merge('ash.1', 'elm.1');
  await x.transfer('ash.1', 'ash', 'fir');
  await x.judges('fir', 'ash.1', 3, '');
  await x.judges('elm', 'elm.1', 4, 'not registered');
  await decide(x, 'fir', { players: ['ash.1'], approved: false, reason: 'Owes subs' });
  await ask(x, 'fir', 'ash.1');
  await x.judges('fir', 'ash.1', 3, 'not registered');
});

test('a rejection is shown again after a transfer or a merge, and only to the league', async () => {
  const x = await newLeague('rejected', { registration: true });
  await ask(x, 'ash', 'ash.1');
  await decide(x, 'ash', { approved: false, reason: 'Banned by the county' });
  await x.transfer('ash.1', 'ash', 'fir');
  await ask(x, 'fir', 'ash.1');
  await becomes(tasks(x, x.second), ['ash.1 WANTED Banned by the county']);
  const { registrations } = await decide(x, 'fir', { approved: true });
  assert.deepEqual(registrations.map(y => [y.state, y.rejected_before]), [['WANTED', undefined]]);
  await ask(x, 'elm', 'elm.1');
  await decide(x, 'elm', { approved: true });
  await x.merge('ash.1', 'elm.1');
  await becomes(tasks(x, x.first), ['elm.1 REGISTERED Banned by the county']);
  await decide(x, 'elm', { players: ['elm.1'], approved: true });
  assert.deepEqual(await tasks(x, x.first)(), []);
});

test('a dispensation stays valid in its competition', async () => {
  const x = await newLeague('age', { registration: true, age_limits: { over: 35 } });
  await ask(x, 'ash', 'ash.1');
  await decide(x, 'ash', { players: ['ash.1'], approved: true, dispensation: true });
  await x.transfer('ash.1', 'ash', 'birch');
  await x.judges('birch', 'ash.1', 4, '');
  await x.merge('ash.1', 'elm.1');
  await ask(x, 'elm', 'elm.1');
  await becomes(async () => (await decide(x, 'elm', { approved: true })).registrations[0].state, 'REGISTERED');
  await x.transfer('ash.1', 'birch', 'fir');
  await x.judges('fir', 'ash.1', 3, 'no date of birth');
});

test('erased players without keys are not taken for one person', async () => {
  const x = await newLeague('erased');
  const name = 'Removed player';
  await x.book('ash', '', 1, 'YELLOW', name);
  await x.book('ash', '', 3, 'YELLOW', name);
  await x.lists(x.first, '', []);
  await x.book('ash', '', 3, 'RED', name);
  const players = [{ name }, { name }, { player: 'ash.1', name }];
  // Only a match that has been played lists erased players.
  await x.result(x.first, 5, 0, 0);
  const submit = () => x.op('POST', x.path(x.first, '/line-ups'), { number: 5, team: 'ash', players });
  await becomes(async () => (await submit()).players.map(y => y.barred), ['', '', '']);
});
