// The tariff's fines, and what undoing their causes does.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { day } from '../../support/cluster/shifted_clock.mjs';
import { HostingSite } from '../../support/league/hosting_site.mjs';
import { becomes, inDays, MoneyLeague, pounds } from '../../support/league/money_league.mjs';
import { teamsOf } from '../../support/league/town_league.mjs';

const tariff = { cards: true, yellow_card_fine: pounds(12), walkover_fine: pounds(25), late_result_fine: pounds(10) };

async function leagueWith(t, rules, settings) {
  const site = await HostingSite.open(t, undefined, settings);
  const x = await MoneyLeague.open(site);
  x.post = (path, body) => x.send('POST', `${x.at(1)}/${path}`, body);
  x.change = (number, body) => x.send('PATCH', `${x.at(1)}/fixtures/${number}`, body);
  x.setRules = changes => x.send('PATCH', `${x.at(1)}/desk`, { rules: changes });
  x.award = (number, award = 'TO_HOME') => x.post('results', { number, score: { award } });
  x.owes = async expected => {
    await x.settle();
    await becomes(x.owed, expected);
  };
  if (rules) await x.setRules(rules);
  return { site, x };
}

test('a walkover is fined, and undoing it reverses the fine once', async t => {
  const { site, x } = await leagueWith(t);
  await x.award(12);
  await x.setRules(tariff);
  await x.award(1);
  await x.award(2, 'TO_NOBODY');
  await x.owes({ Bay: 25, Cove: 25, Dale: 25 });
  assert.match((await x.lines('bay'))[0], /^INV-000\d Fine: Walkover conceded to Ash, 2099-09-06: 25$/u);
  await x.setRules({ walkover_fine: pounds(40) });
  await x.pay('bay', 25);
  await x.reverse((await x.statement('cove')).lines[0].entry.entry);
  for (const number of [1, 2]) await x.post('undo', { number });
  await x.owes({ Bay: -25 });

  await x.createCup('ash bay cove dale', [8, 9]);
  await x.draw('ash:cove bay:dale');
  await x.settle();
  await x.send('POST', `${x.cup}/results`, { number: 1, score: { award: 'TO_AWAY' } });
  await x.award(4, 'TO_AWAY');
  await x.post('withdrawals', { team: 'dale' });
  await x.owes({ Ashford: 40, Bay: -25, Dale: 40 });
  await x.audit({ mustRun: site.command.bind(site) });
});

test('a walkover that is restored while its result is struck out is fined again', async t => {
  const { x } = await leagueWith(t, tariff);
  await x.award(1);
  await x.owes({ Bay: 25 });
  await x.send('PUT', `${x.at(1)}/results`, { number: 1, score: { home: 1, away: 0 } });
  await x.post('withdrawals', { team: 'ash', results_stand: false });
  await x.owes({});
  for (const kind of ['RESULT_CORRECTED', 'TEAM_WITHDRAWN']) {
    const [{ undo }] = (await x.get(`${x.season}/history?kinds=${kind}`)).entries;
    await x.send(undo.method, undo.path, JSON.parse(undo.body));
  }
  assert.equal((await x.matches(1))[0].score.award, 'TO_HOME');
  await x.owes({ Bay: 25 });
});

test('a cup can ask for results on the day, although its divisions have the default deadline', async t => {
  const { x } = await leagueWith(t, tariff);
  await x.createCup('ash bay cove dale', [8, 9]);
  await x.settle();
  await x.send('PATCH', `${x.cup}/desk`, { rules: { late_result_days: 0 } });
  assert.equal((await x.get(`${x.cup}/desk`)).rules.late_result_days, 0);
});

test('proposed fines are issued or dismissed, and go with their causes', async t => {
  const { site, x } = await leagueWith(t, { ...tariff, propose_fines: true });
  const proposed = async () => (await x.get(x.money)).proposed;
  const cards = more => x.post('reports', { team: 'ash', number: 3, score: { home: 1, away: 0 }, ...more });
  await x.change(3, { date: inDays(-1) });
  await x.award(1);
  await x.award(2);
  await x.settle();
  await cards({ cards: [{ team: 'ash', name: 'Kim Child', kind: 'YELLOW' }] });
  await becomes(async () => (await proposed()).map(y => y.name).sort(), ['Ash', 'Bay', 'Dale']);
  await x.owes({});
  const numbers = Object.fromEntries((await proposed()).map(y => [y.name, y.fine]));
  const decision = ['POST', `${x.money}/fine-decisions`, { issue: [numbers.Ash], dismiss: [numbers.Bay] }];
  await x.send(...decision);
  assert.equal((await x.refusal(...decision)).phrase.code, 'money.fine-not-proposed');
  assert.deepEqual(await x.lines('ash'), [`INV-0001 Fine: Cards against Cove, ${(await x.matches(1))[2].date}: 12`]);
  await x.audit({ mustRun: site.command.bind(site) });
  await x.setRules({ propose_fines: false });
  await cards({ without_cards: true });
  for (const number of [1, 2]) await x.post('undo', { number });
  await x.owes({});
  assert.deepEqual(await proposed(), []);
  await x.audit({ mustRun: site.command.bind(site) });
});

test('teams that have not reported in time are fined, unless the match was not played', async t => {
  const { site, x } = await leagueWith(t, { ...tariff, one_report_hours: 0 });
  await x.change(3, { date: inDays(-20) });
  for (const number of [1, 2, 4]) await x.change(number, { date: inDays(0), time: `0${number}:00` });
  await x.settle();
  await x.post('reports', { team: 'ash', number: 1, score: { home: 1, away: 0 } });
  await x.post('results', { number: 4, score: { home: 1, away: 0 } });
  await x.owes({});
  await site.travel(4 * day);
  await x.owes({ Bay: 10, Cove: 10, Dale: 10 });
  await x.post('results', { number: 1, score: { home: 1, away: 0 } });
  await x.change(2, { date: inDays(30) });
  await x.owes({ Bay: 10 });
  await x.audit({ mustRun: site.command.bind(site) });
});

test('after an outage, clubs get a day of running time before they are fined', async t => {
  const { site, x } = await leagueWith(t, { ...tariff, one_report_hours: 0 });
  await x.change(1, { date: inDays(0) });
  await x.settle();
  const desk = `match-desk/${x.key}.1/${x.season.split('/').at(-1)}`;
  const checks = async () =>
    (await site.command('history', desk)).split('\n').filter(y => y.includes('deadline.passed')).length;
  // The second outage ends the first hour of the extension.
  for (const [days, count] of [
    [5, 1],
    [12, 2]
  ]) {
    await site.node.kill();
    site.clock.shift(days * day);
    await site.start();
    await site.signIn('op');
    await becomes(checks, count);
    await x.owes({});
  }
  await site.travel(12.5 * day);
  await becomes(checks, 3);
  await x.post('reports', { team: 'ash', number: 1, score: { home: 1, away: 0 } });
  await x.owes({});
  await site.travel(13.1 * day);
  await x.owes({ Bay: 10 });
});

test('a clock that is in doubt fines nobody for a late result', async t => {
  const { site, x } = await leagueWith(t, tariff, '');
  await x.change(1, { date: inDays(0) });
  await x.settle();
  await site.travel(30 * day);
  await site.untilLogged('is in doubt');
  await x.award(2);
  await x.owes({ Dale: 25 });
});

test('undoing a fine in the history reverses its invoice', async t => {
  const { x } = await leagueWith(t);
  await x.send('POST', x.teamPath('bay', '/fines'), { amount: pounds(25), reason: 'No nets' });
  await x.owes({ Bay: 25 });
  await x.pay('bay', 5);
  await x.settle();
  const { undo } = (await x.get(`${x.season}/history`)).entries.find(y => y.kind === 'FINE');
  await x.send(undo.method, undo.path, JSON.parse(undo.body));
  await becomes(
    () => x.lines('bay'),
    ['INV-0001 Fine: No nets: 25', 'REC-0001 Payment: -5', 'ADJ-0001 Reversal of INV-0001: -25']
  );
});

test('a fine for cards keeps its amount, and goes with its match or season', async t => {
  const { x } = await leagueWith(t, { ...tariff, one_report_hours: 0 });
  await x.post('fixtures/extra', { home: 'ash', away: 'bay', date: inDays(-1) });
  await x.settle();
  const book = (team, home) =>
    x.post('reports', { team, number: 13, score: { home, away: 0 }, cards: [{ team, name: 'Kim', kind: 'YELLOW' }] });
  await book('ash', 1);
  await x.setRules({ yellow_card_fine: pounds(20) });
  await book('bay', 2);
  await x.owes({ Ashford: 12, Bay: 20 });
  await x.send('DELETE', `${x.at(1)}/fixtures/13`);
  await x.owes({});
  await x.post('undo', { number: 13 });
  await x.owes({ Ashford: 12, Bay: 20 });
  await x.send('DELETE', x.at(1), { with_results: true });
  await x.owes({});
});

test('a merger does not repeat a waived fine', async t => {
  const { x } = await leagueWith(t);
  const path = x.at(3);
  const fixtures = ['gum', 'gumfc'].map((team, i) => ({
    number: i + 1,
    date: inDays(7 + i),
    ...(i ? { home: 'ivy', away: team } : { home: team, away: 'ivy' })
  }));
  await x.send('POST', `${path}/fixtures`, { league_name: 'Two', teams: teamsOf('gum gumfc ivy'), fixtures });
  await x.send('PATCH', `${path}/desk`, { rules: tariff });
  await x.settle();
  await x.send('POST', `${path}/results`, { number: 2, score: { award: 'TO_HOME' } });
  await x.owes({ Gumfc: 25 });
  await x.reverse(1);
  await x.charge(3, { teams: ['gumfc'] });
  await x.send('POST', `${path}/merges`, { team: 'gum', duplicate: 'gumfc' });
  await x.owes({ Gum: 3 });
});

test('undoing a fine that was written off gives no credit', async t => {
  const { x } = await leagueWith(t, tariff);
  await x.charge(10, { teams: ['bay'] });
  await x.award(1);
  await x.owes({ Bay: 35 });
  await x.pay('bay', 35, { kind: 'WRITE_OFF' });
  await x.post('undo', { number: 1 });
  await x.owes({});
  assert.equal((await x.get(`${x.money}/summary`)).total.write_offs, '-1000');
});
