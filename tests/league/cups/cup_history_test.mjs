// A cup's entries in its league's history, and their undo commands.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { startServer, sunday, TownLeague } from '../../support/league/town_league.mjs';

let front;
let server;

before(async () => {
  ({ front, server } = await startServer('cup-history'));
});

after(() => front.stop());

const historyOf = async town =>
  (await town.get(`${town.season}/history?league=${town.key}.101`)).entries;
const latest = async town => (await historyOf(town))[0];
const again = async (town, { id }) => (await historyOf(town)).find(x => x.id === id);
const undo = (town, { undo: { method, path, body } }) => town.send(method, path, JSON.parse(body));
const liveMatches = async town =>
  (await town.matches())
    .filter(x => !['REMOVED', 'VOID'].includes(x.state))
    .map(x => `${x.home}:${x.away}${x.score ? ` ${x.score.home}-${x.score.away}` : ''}`);

/** Ash v Dale and Bay v Cove, whose winners meet without a draw. */
async function seededCup(key) {
  const town = await new TownLeague(server, key).create();
  const rounds = [7, 8].map(x => ({ dates: [sunday(x)] }));
  await town.createCup('ash bay cove dale', [], { format: { draw: 'SEEDED_BRACKET', rounds } });
  return town;
}

test('a draw is recorded with its seed, and can be undone until it has a result', async () => {
  const town = await new TownLeague(server, 'draws').create();
  await town.createCup('ash bay elm fir', [7, 8]);
  assert.deepEqual(
    (await historyOf(town)).map(x => [x.kind, x.text]),
    [['CUP_CREATED', 'Town Cup was created with 4 teams']]
  );
  await town.send('POST', `${town.cup}/cup/draws`, { seed: '18446744073709551615' });
  const random = await latest(town);
  assert.equal(
    random.text,
    'Semi-finals: the draw was made at random, with seed 18446744073709551615'
  );
  assert.deepEqual([random.undo.message, random.changed], ['cup.canceldraw', 2]);
  await undo(town, random);
  assert.deepEqual(await liveMatches(town), []);
  const cancelled = await latest(town);
  assert.deepEqual(
    [cancelled.text, cancelled.undoes],
    ['Semi-finals: the draw was cancelled', random.id]
  );
  assert.equal((await again(town, random)).state, 'UNDONE');

  const { matches } = await town.draw('ash:elm bay:fir');
  const typed = await latest(town);
  assert.equal(typed.text, 'Semi-finals: the draw was made by hand');
  assert.ok(
    typed.details.includes('Semi-finals: Ash v Elm on 25 October at 14:00'),
    typed.details.join()
  );
  await town.result(matches[0].number, 1, 0);
  assert.equal((await again(town, typed)).state, 'CHANGED_SINCE');
  await undo(town, await latest(town));
  assert.equal((await again(town, typed)).state, 'UNDOABLE');
  assert.match(
    JSON.stringify(await town.get(`${town.cup}/minutes`)),
    /the draw was made by hand\./
  );
});

test("a round's change is undone with the dates of its matches", async () => {
  const town = await seededCup('round');
  await town.send('PATCH', `${town.cup}/cup/rounds/1`, { round: { dates: [sunday(6)] } });
  const entry = await latest(town);
  assert.deepEqual(
    [entry.kind, entry.details[0]],
    ['CUP_ROUND_CHANGED', 'Dates: 25 October → 18 October']
  );
  await undo(town, entry);
  assert.deepEqual(
    (await town.matches()).map(x => x.date),
    [sunday(7), sunday(7)]
  );
  assert.equal((await again(town, entry)).state, 'UNDONE');
});

test('a change of format is listed', async () => {
  const town = await seededCup('format');
  const { format } = await town.get(`${town.cup}/cup`);
  await town.send('PATCH', `${town.cup}/cup`, { format: { ...format, third_place: true } });
  const entry = await latest(town);
  assert.equal(entry.kind, 'CUP_CHANGED');
  assert.ok(entry.details.includes('Third-place match: no → yes'), entry.details.join());
});

test('the next round is a consequence of a result, and goes with it', async () => {
  const town = await seededCup('result');
  await town.result(1, 2, 0);
  await town.result(2, 0, 1);
  const entry = await latest(town);
  assert.deepEqual(
    [entry.kind, entry.text, entry.details],
    ['RESULT_ENTERED', 'Bay v Cove finished 0–1', ['Final: Ash v Cove on 1 November']]
  );
  assert.equal(JSON.parse(entry.undo.body).matches.length, 1);
  await undo(town, entry);
  assert.deepEqual(await liveMatches(town), ['ash:dale 2-0', 'bay:cove']);
});

test('undoing an overturned result asks first, and brings the final back', async () => {
  const town = await seededCup('overturn');
  await town.result(1, 2, 0);
  await town.result(2, 0, 1);
  await town.result(3, 3, 1);
  const final = await latest(town);
  await town.send('PUT', `${town.cup}/results`, {
    number: 2,
    score: { home: 1, away: 0 },
    confirm: true
  });
  assert.equal((await again(town, final)).state, 'CHANGED_SINCE');
  const overturned = await latest(town);
  assert.equal(overturned.kind, 'RESULT_CORRECTED');
  assert.match(overturned.undo.confirmation, /Ash v Bay/);
  await undo(town, overturned);
  assert.deepEqual(await liveMatches(town), ['ash:dale 2-0', 'bay:cove 0-1', 'ash:cove 3-1']);
  await undo(town, await again(town, final));
  assert.equal((await town.get(`${town.cup}/cup`)).winner, '');
});

test('a withdrawal is undone with its walkover', async () => {
  const town = await seededCup('withdraw');
  await town.send('POST', `${town.cup}/withdrawals`, { team: 'dale', confirm: true });
  const entry = await latest(town);
  assert.equal(entry.text, 'Dale withdrew from the cup');
  assert.match(entry.details.join(), /As a result, Ash v Dale was recorded as /);
  await undo(town, entry);
  assert.deepEqual(await liveMatches(town), ['ash:dale', 'bay:cove']);
  assert.equal((await again(town, entry)).state, 'UNDONE');
});

test('after random decisions, every undo that is offered is accepted', async () => {
  const town = await new TownLeague(server, 'random').create();
  const teams = 'ash bay cove dale elm fir';
  const format = { draw: 'DRAWN_BRACKET', rules: { format: 'TWO_LEGS' }, third_place: true };
  await town.createCup(teams, [], { start: sunday(6), format });
  let state = 36;
  const below = n => (state = (state * 48271) % 2147483647) % n;
  let undone = 0;
  for (let step = 0; step < 150; ++step) {
    const number = 1 + below(Math.max((await town.matches()).length, 1));
    const score = { home: below(4), away: below(4) };
    const commands = [
      ['POST', '/cup/draws', { seed: step }],
      ...Array(4).fill(['POST', '/results', { number, score }]),
      ['PUT', '/results', { number, score, confirm: true }],
      ['PATCH', `/fixtures/${number}`, { date: sunday(6 + below(8)) }],
      ['PATCH', `/cup/rounds/${1 + below(3)}`, { round: { time: `1${below(8)}:00` } }],
      ['POST', '/withdrawals', { team: teams.split(' ')[below(30)], confirm: true }]
    ];
    const [method, path, body] = commands[below(commands.length)];
    const { status, text } = await server.ask('op', method, town.cup + path, body);
    assert.ok(status < 500, text);
    const offered = (await historyOf(town)).filter(x => x.state === 'UNDOABLE');
    if (offered.length === 0 || below(5) > 0) continue;
    const entry = offered[below(offered.length)];
    await undo(town, entry);
    assert.equal((await again(town, entry))?.state ?? 'UNDONE', 'UNDONE', entry.text);
    ++undone;
  }
  assert.ok(undone >= 15, `${undone}`);
  const { status, output } = await front.run('', 'audit');
  assert.equal(status, 0, output);
});
