// An undo retracts a ruling, and brings back whatever that had displaced. In the first division, match 1
// is Ash v Bay, 2 is Cove v Dale and 3 is Ash v Cove.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { day } from '../../support/cluster/shifted_clock.mjs';
import { RealFront } from '../../support/front/real_front.mjs';
import { HostingSite } from '../../support/league/hosting_site.mjs';
import { postImport } from '../../support/league/import_requests.mjs';
import { becomes, inDays, MoneyLeague, pounds } from '../../support/league/money_league.mjs';
import { unpack } from '../../support/league/stored_files.mjs';
import { sunday, teamsOf } from '../../support/league/town_league.mjs';

const win = { home: 1, away: 0 };
const card = (kind, name = 'Ann', team = 'ash') => ({ team, name, kind });

/** Each command waits for its consequences. */
async function leagueWith(t, rules, opened) {
  const site = opened ?? (await HostingSite.open(t));
  const x = await MoneyLeague.open(site);
  x.command = async (method, path, body, competition = 1) => {
    const reply = await x.send(method, path.startsWith('/') ? path : `${x.at(competition)}/${path}`, body);
    await x.settle();
    return reply;
  };
  x.post = (...request) => x.command('POST', ...request);
  x.change = (number, body) => x.command('PATCH', `fixtures/${number}`, body);
  x.setRules = changes => x.command('PATCH', 'desk', { rules: changes });
  x.enter = (number, score, competition) => x.post('results', { number, score }, competition);
  x.correct = (number, score, more, competition) =>
    x.command('PUT', 'results', { number, score, ...more }, competition);
  x.remove = (number, body, competition) => x.command('DELETE', `results/${number}`, body, competition);
  x.report = (team, number, more) => x.post('reports', { team, number, score: win, ...more });
  x.show = (number, cards, more) => x.post('match-reports', { number, cards, ...more });
  x.desk = (competition = 1) => x.get(`${x.at(competition)}/desk`);
  x.history = async kinds => (await x.get(`${x.season}/history?kinds=${kinds}`)).entries;
  x.undo = async kind => {
    const { undo } = (await x.history(kind)).find(y => y.state === 'UNDOABLE');
    await x.command(undo.method, undo.path, undo.body ? JSON.parse(undo.body) : undefined);
  };
  x.owes = async expected => assert.deepEqual(await x.owed(), expected);
  x.suspended = async competition => (await x.desk(competition)).suspensions.map(y => `${y.name} ${y.left}`);
  /** Checks that `undo` brings the desk and the debts back to what they were before `change`. */
  x.restores = async (change, undo, competition) => {
    const read = async () => [await x.desk(competition), await x.owed()];
    const before = await read();
    await change();
    assert.notDeepEqual(await read(), before);
    await (typeof undo === 'string' ? x.undo(undo) : undo());
    assert.deepEqual(await read(), before);
  };
  await x.setRules({ cards: true, ...rules });
  return { site, x };
}

test('a reinstated walkover has the fine of its time, and a new one that of today', async t => {
  const { site, x } = await leagueWith(t);
  await x.enter(2, { award: 'TO_HOME' });
  await x.setRules({ walkover_fine: pounds(25) });
  await x.enter(1, { award: 'TO_HOME' });
  await x.setRules({ walkover_fine: pounds(40) });
  await x.remove(2);
  await x.undo('RESULT_REMOVED');
  await x.owes({ Bay: 25 });
  await x.restores(() => x.remove(1), 'RESULT_REMOVED');
  await x.restores(() => x.correct(1, { award: 'TO_AWAY' }), 'RESULT_CORRECTED');
  await x.remove(1);
  await x.enter(1, { award: 'TO_HOME' });
  await x.owes({ Bay: 40 });
  await x.undo('RESULT_ENTERED');
  await x.undo('RESULT_REMOVED');
  await x.owes({ Bay: 25 });
  await x.audit({ mustRun: site.command.bind(site) });
});

test('a late-result fine stands whenever its match is back on that date', async t => {
  const { site, x } = await leagueWith(t, { late_result_fine: pounds(10) });
  await x.change(1, { date: inDays(0) });
  await site.travel(4 * day);
  await becomes(x.owed, { Ashford: 10, Bay: 10 });
  await x.restores(() => x.change(1, { postponed: true }), 'MATCH_POSTPONED');
  await x.restores(() => x.post('withdrawals', { team: 'bay', results_stand: false }), 'TEAM_WITHDRAWN');
  await x.enter(1, { award: 'TO_HOME' });
  await x.owes({});
  await x.correct(1, win);
  await x.owes({ Ashford: 10, Bay: 10 });
});

test('a deadline comes back, with a day of grace if it has passed meanwhile', async t => {
  const { site, x } = await leagueWith(t, { late_result_fine: pounds(10) });
  for (const number of [1, 2]) await x.change(number, { date: inDays(0), time: `0${number}:00` });
  for (const number of [1, 2]) await x.change(number, { postponed: true });
  await x.undo('MATCH_POSTPONED');
  await site.travel(4 * day);
  await becomes(x.owed, { Cove: 10, Dale: 10 });
  await x.undo('MATCH_POSTPONED');
  await x.report('ash', 1);
  await x.owes({ Cove: 10, Dale: 10 });
  await site.travel(5.1 * day);
  await becomes(x.owed, { Bay: 10, Cove: 10, Dale: 10 });
});

test("every undo command brings back a club's report and a referee's answer", async t => {
  const { site, x } = await leagueWith(t, { referees: true });
  const date = inDays(0);
  await x.change(1, { date });
  for (const [name, accepts] of Object.entries({ rex: false, rita: true })) {
    const account = `${x.key}/${name}`;
    await x.command('PUT', 'fixtures/1/referee', { account, name });
    await x.post('fixtures/1/referee/answer', { account, accepts });
  }
  await x.report('ash', 1, { goals: [{ team: 'ash', player: 'Ann' }] });
  for (const number of [3, 4]) await x.enter(number, win);

  const postpone = () => x.change(1, { postponed: true });
  await x.restores(() => x.enter(1, { home: 4, away: 4 }), 'RESULT_ENTERED');
  await x.restores(postpone, 'MATCH_POSTPONED');
  await x.restores(() => x.change(1, { date: inDays(7) }), 'MATCH_MOVED');
  await x.restores(() => x.post('withdrawals', { team: 'bay' }), 'TEAM_WITHDRAWN');
  for (const change of [postpone, () => x.enter(1, { award: 'TO_AWAY' })])
    await x.restores(change, () => x.post('undo', { number: 1 }));
  await x.restores(
    () => x.post('end', { how: 'AS_IT_STANDS' }),
    () => x.command('DELETE', 'end')
  );
  const divisions = [{ league: `${x.key}.1`, matches: [{ number: 1, postpone: true }] }];
  await x.restores(() => x.post(`${x.season}/changes`, { divisions }), 'MATCH_POSTPONED');
  const file = `Date,Home,Away,Home goals,Away goals\n${date},Ash,Bay,2,2\n`;
  const target = Object.entries({ into: `${x.key}.1`, season: '2099-00', name: 'results.csv' });
  await x.restores(() => postImport(site, target, file).then(x.settle), 'FILE_IMPORTED');
});

test('a club that has reported is not fined, and an undone result is not entered again', async t => {
  const { site, x } = await leagueWith(t, { late_result_fine: pounds(10), late_result_days: 7 });
  for (const number of [1, 2]) await x.change(number, { date: inDays(0), time: `0${number}:00` });
  await x.report('ash', 1);
  await x.restores(() => x.report('bay', 1, { cards: [card('RED', 'Bea', 'bay')] }), 'RESULT_ENTERED');
  await x.report('bay', 1);
  await x.remove(1);
  await x.report('cove', 2);
  await site.travel(3 * day);
  await becomes(async () => (await x.matches(1))[1].state, 'PLAYED');
  await x.undo('RESULT_ENTERED');
  await site.travel(10 * day);
  await becomes(x.owed, { Dale: 10 });
  assert.deepEqual(
    (await x.matches(1)).slice(0, 2).map(y => y.state),
    ['SCHEDULED', 'SCHEDULED']
  );
});

test('a reinstated result counts towards a suspension as it did before', async t => {
  const { x } = await leagueWith(t, { red_card_matches: 3 });
  await x.enter(1, win);
  await x.show(1, [card('RED')]);
  await x.enter(3, win);
  await x.correct(3, { award: 'TO_AWAY' });
  await x.enter(5, { award: 'TO_HOME' });
  await x.setRules({ conceded_walkovers_serve: true });
  assert.deepEqual(await x.suspended(), ['Ann 2']);
  for (const number of [3, 5]) {
    await x.remove(number);
    await x.undo('RESULT_REMOVED');
    assert.deepEqual(await x.suspended(), ['Ann 2']);
  }

  await x.createCup('bay cove dale elm', [8, 9]);
  await x.draw('bay:cove dale:elm');
  await x.enter(1, { award: 'TO_HOME' }, 101);
  await x.enter(4, { award: 'TO_AWAY' });
  await x.post('suspensions', { team: 'bay', name: 'Bea', matches: 2 });
  await x.restores(() => x.remove(4), 'RESULT_REMOVED');
  await x.restores(() => x.remove(1, {}, 101), 'RESULT_REMOVED');
});

test('the league says whether an awarded match was played', async t => {
  const { x } = await leagueWith(t, { line_ups: true });
  await x.createCup('ash bay cove dale', [8, 9]);
  await x.draw('ash:bay cove:dale');
  await x.settle();
  const { player } = await x.send('POST', x.teamPath('ash', '/players'), { player: { name: 'Pam', shirt_number: 1 } });
  await x.post('line-ups', { team: 'ash', number: 1, players: [{ player, name: 'Pam' }] }, 101);
  await x.post('suspensions', { team: 'ash', name: 'Ann', matches: 2 }, 101);
  const judged = async () => [await x.suspended(101), (await x.desk(101)).cup_tied.length];
  await x.enter(1, win, 101);
  for (const [played, expected] of [
    [undefined, [['Ann 1'], 1]],
    [false, [['Ann 2'], 0]],
    [true, [['Ann 1'], 1]]
  ]) {
    await x.correct(1, { award: 'TO_AWAY' }, { played }, 101);
    assert.deepEqual(await judged(), expected);
  }
  await x.restores(() => x.remove(1, {}, 101), 'RESULT_REMOVED', 101);
  await x.undo('RESULT_CORRECTED');
  assert.deepEqual(await judged(), [['Ann 2'], 0]);
  await x.restores(() => x.correct(1, win, {}, 101), 'RESULT_CORRECTED', 101);
  const refused = await x.refusal('PUT', `${x.cup}/results`, { number: 1, score: win, played: false });
  assert.equal(refused.status, 422);
});

test('a card keeps its tariff', async t => {
  const { x } = await leagueWith(t, { yellow_card_fine: pounds(5) });
  await x.show(1, [card('YELLOW')]);
  await x.setRules({ yellow_card_fine: pounds(8) });
  const { cards } = await x.show(1, [card('YELLOW', 'Bea'), card('YELLOW')]);
  assert.deepEqual(
    cards.map(y => y.id),
    [2, 1]
  );
  await x.owes({ Ashford: 13 });
  await x.show(1, [card('YELLOW', 'Bea')]);
  await x.owes({ Ashford: 8 });
  await x.show(1, [{ ...cards[1], name: 'Anne' }]);
  await x.owes({ Ashford: 5 });
  await x.restores(() => x.command('DELETE', 'fixtures/1'), 'MATCH_REMOVED');
});

test("a removed result's cards are removed, kept or set aside", async t => {
  const { x } = await leagueWith(t, { red_card_fine: pounds(30) });
  const counts = async expected =>
    assert.deepEqual([await x.suspended(), await x.owed()], expected ? [['Ann 1'], { Ashford: 30 }] : [[], {}]);
  await x.change(1, { date: inDays(0) });
  await x.restores(() => x.show(1, [card('RED')], { score: win, text: 'Wet' }), 'RESULT_ENTERED');
  await x.show(1, [card('RED')]);
  await x.enter(1, win);
  await x.undo('RESULT_ENTERED');
  await counts(true);

  await x.enter(1, win);
  for (const body of [{}, { keep_cards: false }]) await x.restores(() => x.remove(1, body), 'RESULT_REMOVED');
  for (const [keep_cards, without, again] of [
    [true, true, true],
    [undefined, false, true],
    [false, false, false]
  ]) {
    await x.remove(1, { keep_cards });
    await counts(without);
    await x.enter(1, win);
    await counts(again);
  }
});

/** Ash FC, who are Ash, win match 13 with a red card. */
async function addDuplicate(x) {
  await x.post(`/v1/leagues/${x.key}.1/teams`, { team: 'ash-fc', name: 'Ash FC' });
  const listed = (await x.matches(1)).map(({ number, round, date, time, home, away }) => {
    return { number, round, date, time, home, away };
  });
  await x.post('fixtures', {
    league_name: 'Premier',
    teams: [...teamsOf('ash bay cove dale'), { team: 'ash-fc', name: 'Ash FC' }],
    fixtures: [...listed, { number: 13, round: 'Round 7', date: sunday(7), home: 'ash-fc', away: 'bay' }]
  });
  await x.change(13, { date: inDays(0) });
  await x.report('ash-fc', 13, { cards: [card('RED', 'Ann', 'ash-fc')] });
  await x.enter(13, win);
}

test("after a merger, a club can remove its duplicate's cards", async t => {
  const { x } = await leagueWith(t, { red_card_fine: pounds(30) });
  await addDuplicate(x);
  const merge = () => x.post('merges', { team: 'ash', duplicate: 'ash-fc' });
  await x.restores(merge, 'TEAMS_MERGED');
  await merge();
  assert.equal((await x.desk()).sheets[0].cards[0].team, 'ash');
  await x.report('ash', 13, { without_cards: true });
  assert.deepEqual([(await x.desk()).sheets[0].cards, await x.owed()], [[], {}]);
});

test("decision.undo restores a match's scorers, and whatever a first result changed", async t => {
  const { x } = await leagueWith(t);
  const scorers = async () => (await x.get(`${x.at(1)}/stats`)).top_scorers.map(y => y.player);
  await x.enter(1, win);
  for (const player of ['Ann', 'Bea']) await x.correct(1, win, { goals: [{ team: 'ash', player }] });
  await x.remove(1);
  for (const expected of [['Bea'], ['Ann'], []]) {
    await x.post('undo', { number: 1 });
    assert.deepEqual(await scorers(), expected);
  }
  await x.change(2, { postponed: true });
  await x.enter(2, { award: 'TO_HOME' });
  await x.post('undo', { number: 2 });
  const { state, postponed_from } = (await x.matches(1))[1];
  assert.deepEqual([state, postponed_from], ['POSTPONED', sunday(0)]);
});

test('undoing a granted request opens it again', async t => {
  const { x } = await leagueWith(t);
  const { request } = await x.post('requests', { team: 'ash', number: 1, postponed: true });
  await x.post(`requests/${request}/consent`, { team: 'bay', agrees: true });
  const states = async () => (await x.get(`${x.at(1)}/fixtures`)).requests.map(y => y.state);
  await x.restores(() => x.post(`requests/${request}/answer`, { granted: true }), 'REQUEST_ANSWERED');
  assert.deepEqual(await states(), ['OPEN']);
  await x.post('undo', { number: 1 });
  assert.deepEqual(await states(), ['GRANTED']);
});

test('the history reads what was undone, and does not guess it', async t => {
  const { x } = await leagueWith(t);
  const states = async () => (await x.history('MATCH_MOVED')).map(y => `${y.ruling} ${y.state}`);
  await x.change(1, { date: sunday(9) });
  const [first] = await x.history('MATCH_MOVED');
  await x.change(1, { date: sunday(0) });
  assert.deepEqual(await states(), ['2 UNDOABLE', '1 CHANGED_SINCE']);
  const body = JSON.parse((await x.history('MATCH_MOVED'))[0].undo.body);
  assert.equal((await x.refusal('POST', first.undo.path, { ...body, ruling: 1 })).status, 409);
  assert.equal((await x.refusal('POST', first.undo.path, { ...body, ruling: 9 })).status, 422);
  await x.undo('MATCH_MOVED');
  assert.deepEqual(await states(), ['3 IRREVERSIBLE', '2 UNDONE', '1 UNDOABLE']);
  // This undoes the undo.
  await x.post('undo', { number: 1 });
  assert.deepEqual((await states()).slice(1), ['3 UNDONE', '2 UNDOABLE', '1 CHANGED_SINCE']);
  await x.undo('MATCH_MOVED');
  await x.undo('MATCH_MOVED');
  const [last] = await x.history('MATCH_MOVED');
  assert.equal(last.undoes, first.id);
});

test('what was decided without rulings keeps its fines, and can be undone', async t => {
  const old = new HostingSite(new RealFront('rulings-upgrade'));
  t.after(() => old.stop());
  unpack('89018977-demo', old.node.folder);
  await old.start();
  const [invitation] = /op:\d+:\S+/u.exec(await old.command('account', 'create', 'op', '--role', 'operator'));
  await old.activate('op', { invitation_code: invitation });
  const { x } = await leagueWith(t, { walkover_fine: pounds(25), yellow_card_fine: pounds(5) }, old);
  await x.enter(1, { award: 'TO_HOME' });
  await x.enter(3, win);
  await x.show(3, [card('YELLOW'), card('YELLOW', 'Cy', 'cove')]);
  await x.restores(() => x.remove(1), 'RESULT_REMOVED');
  await x.change(2, { date: sunday(9) });
  await x.setRules({ walkover_fine: pounds(40), yellow_card_fine: pounds(8) });
  const merged = (await leagueWith(t, { red_card_fine: pounds(30) }, old)).x;
  await addDuplicate(merged);
  await merged.post('merges', { team: 'ash', duplicate: 'ash-fc' });

  await old.command('upgrade', 'finish');
  await old.node.kill();
  await old.start();
  await old.signIn('op');
  await x.owes({ Ashford: 5, Bay: 25, Cove: 5 });
  await x.restores(() => x.remove(1), 'RESULT_REMOVED');
  await x.restores(() => x.remove(3), 'RESULT_REMOVED');
  await x.show(3, [card('YELLOW', 'Anne'), card('YELLOW', 'Cy', 'cove'), card('YELLOW', 'Di', 'cove')]);
  await x.owes({ Ashford: 5, Bay: 25, Cove: 16 });
  await x.change(2, { postponed: true });
  await x.undo('MATCH_POSTPONED');
  await x.undo('MATCH_MOVED');
  assert.equal((await x.matches(1))[1].date, sunday(0));
  const moved = (await x.history('MATCH_MOVED')).at(-1);
  assert.deepEqual([moved.ruling, moved.state], [0, 'UNDONE']);

  await merged.owes({ Ashford: 30 });
  await merged.report('ash', 13, { without_cards: true });
  await merged.owes({});

  // Release 0.4.0 itself fined this walkover.
  const [demo, money] = ['/v1/leagues/millbrook.1/seasons/2026-27', '/v1/pyramids/millbrook/money'];
  const debts = async () => (await x.get(money)).clubs.map(y => [y.name, y.balance, y.overdue]);
  const before = await debts();
  const { number } = (await x.get(`${demo}/fixtures`)).fixtures.findLast(y => y.state === 'AWARDED');
  await x.command('DELETE', `${demo}/results/${number}`);
  assert.notDeepEqual(await debts(), before);
  await x.post(`${demo}/undo`, { number });
  assert.deepEqual(await debts(), before);
  assert.match(await old.command('audit'), /Everything adds up/u);
});
