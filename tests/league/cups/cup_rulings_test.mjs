// Keeping clubs apart, rulings on overturned ties, and playing for every place, over HTTP.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { startServer, sunday, teamsOf, TownLeague } from '../../support/league/town_league.mjs';

let front;
let server;

before(async () => {
  ({ front, server } = await startServer('cup-rulings'));
});

after(() => front.stop());

const eight = 'ash bay cove dale elm fir glen holt';
const cupOf = town => town.get(`${town.cup}/cup`);
const isLive = x => !['REMOVED', 'VOID'].includes(x.state);
const live = async town => (await town.matches()).filter(isLive).map(x => `${x.home}:${x.away}`);
const texts = cup => cup.not_kept_apart.map(x => x.text);
const positions = cup => cup.positions.map(x => `${x.position} ${x.team}`).join(', ');
const draw = (town, body) => town.send('POST', `${town.cup}/cup/draws`, body);

async function newCup(key, keys, format) {
  const town = new TownLeague(server, key);
  await town.describe();
  await town.createCup(keys, [], { format, ...(format.tournament ? {} : { start: sunday(0) }) });
  return town;
}

/** Plays the open matches that fit, and those that follow. The first team in the alphabet wins. */
async function play(town, fits = () => true) {
  for (;;) {
    const open = (await town.matches()).filter(x => isLive(x) && !x.score && fits(x));
    if (open.length === 0) return cupOf(town);
    for (const x of open) await town.result(x.number, ...(x.home < x.away ? [1, 0] : [0, 1]));
  }
}

async function undoLatest(town) {
  const [entry] = (await town.get(`${town.season}/history?league=${town.key}.101`)).entries;
  await town.send(entry.undo.method, entry.undo.path, JSON.parse(entry.undo.body));
  return entry;
}

test('with any seed, two teams of a club can meet only in the final of a drawn bracket', async () => {
  const town = await newCup('apart', eight, { draw: 'DRAWN_BRACKET', keep_apart: [{ teams: ['ash', 'bay'] }] });
  for (let seed = 1; seed <= 24; ++seed) {
    const cup = await draw(town, { seed, preview: true });
    const { home, away } = cup.stages[2].ties[0];
    assert.notEqual(home.candidates.includes('ash'), home.candidates.includes('bay'), `seed ${seed}`);
    assert.deepEqual([away.candidates.length, texts(cup)], [4, []]);
  }
  const typed = await town.draw('ash:cove bay:dale elm:fir glen:holt');
  assert.match(typed.text, /does not keep all teams apart\. Semi-finals: Ash and Bay can meet\.$/u);
  assert.deepEqual(texts(await play(town, x => x.stage === 1)), ['Semi-finals: Ash and Bay meet.']);
});

test('a draw names the teams that it cannot separate, unless they may meet in that round', async () => {
  const format = { draw: 'DRAWN_BRACKET', keep_apart: [{ teams: ['ash', 'bay', 'cove'] }] };
  const town = await newCup('three', eight, format);
  const { text } = await draw(town, { seed: 1, preview: true });
  assert.match(text, /Not all teams could be kept apart\. Semi-finals: \w+ and \w+ can meet\.$/u);
  const until = keep_apart_until => [`${town.cup}/cup`, { format: { ...format, keep_apart_until } }];
  assert.equal((await town.refusal('PATCH', ...until(3))).phrase.code, 'cup.keep-apart-until');
  await town.send('PATCH', ...until(4));
  assert.deepEqual(texts(await draw(town, { seed: 1 })), []);
});

test('the byes of a draw from a hat are placed so that clubs stay apart', async () => {
  for (const other of ['dale', 'elm']) {
    const format = { draw: 'DRAWN_BRACKET', keep_apart: [{ teams: ['cove', other] }] };
    assert.deepEqual(texts(await (await newCup(`hat-${other}`, 'ash bay cove dale elm', format)).draw('ash:bay')), []);
  }
});

test('an overturned tie can keep the later result, and that is undone like any correction', async () => {
  const town = await newCup('kept', eight, { draw: 'DRAWN_BRACKET', plate: true, third_place: true });
  await town.draw('bay:cove ash:dale elm:fir glen:holt');
  const overturn = (ruling, confirm, number = 1) => [
    'PUT',
    `${town.cup}/results`,
    { number, score: { home: 1, away: 0, award: 'TO_AWAY', ruling }, confirm }
  ];
  const refused = async (...request) => (await town.refusal(...request)).phrase.code;
  await play(town, x => x.stage === 1);
  assert.equal(await refused(...overturn('LATER_RESULT_STANDS', true)), 'cup.no-later-result');
  const withoutAward = { number: 1, score: { home: 1, ruling: 'DISQUALIFIED' } };
  assert.equal(await refused('PUT', `${town.cup}/results`, withoutAward), 'result.ruling-needs-award');
  await play(town, x => x.stage === 2);
  const before = await live(town);
  assert.match((await town.refusal(...overturn())).detail, /Plate semi-finals: Bay now take part\./u);

  await town.send(...overturn('DISQUALIFIED', true));
  const replayed = await live(town);
  assert.deepEqual([replayed.includes('cove:ash'), replayed.filter(x => x.includes('bay'))], [true, ['bay:cove']]);
  await undoLatest(town);
  assert.deepEqual(await live(town), before);

  // Only Bay's third-place match goes. Ash are still in the final, and Cove in the plate.
  await town.send(...overturn('LATER_RESULT_STANDS', true));
  assert.deepEqual(
    await live(town),
    before.filter(x => !['bay:glen', 'glen:bay'].includes(x))
  );
  assert.equal((await cupOf(town)).third, 'glen');
  assert.equal(await refused(...overturn(undefined, true, 2)), 'cup.kept-result-changes');
  assert.match((await undoLatest(town)).text, /disqualified, and the later result stands/u);
  assert.deepEqual(await live(town), before);
});

test('a match that replaces a played one has no date, also when an undo brings it back', async () => {
  const town = await newCup('undated', 'ash bay cove dale', { draw: 'SEEDED_BRACKET' });
  await play(town);
  for (const number of [1, 2])
    await town.send('PUT', `${town.cup}/results`, { number, score: { award: 'TO_AWAY' }, confirm: true });
  await undoLatest(town);
  const final = (await town.matches()).findLast(isLive);
  assert.deepEqual([final.state, final.date], ['POSTPONED', '']);
});

test('an abandoned match is still abandoned when an undo brings it back', async () => {
  const town = await newCup('abandoned', 'ash bay cove dale', { draw: 'SEEDED_BRACKET' });
  await play(town, x => x.stage === 1);
  await town.send('POST', `${town.cup}/results`, { number: 3, abandoned: 'TO_BE_REPLAYED' });
  const final = async () => ({ ...(await town.matches()).findLast(isLive), revision: 0 });
  const before = await final();
  await town.send('PUT', `${town.cup}/results`, { number: 1, score: { award: 'TO_AWAY' }, confirm: true });
  await undoLatest(town);
  assert.deepEqual(await final(), before);
});

test('undoing the correction of a first-leg walkover removes the second leg again', async () => {
  const town = await newCup('legs', 'ash bay cove dale', { rules: { format: 'TWO_LEGS' } });
  await town.send('POST', `${town.cup}/withdrawals`, { team: 'ash', date: sunday(0), confirm: true });
  await town.draw('ash:bay cove:dale');
  const before = await live(town);
  await town.send('PUT', `${town.cup}/results`, { number: 1, score: { home: 4, away: 3 }, confirm: true });
  await undoLatest(town);
  assert.deepEqual(await live(town), before);
});

test('a cup with byes plays for every place, through a withdrawal and its undo', async () => {
  const town = await newCup('places', 'ash bay cove dale elm fir glen', { draw: 'SEEDED_BRACKET', every_place: true });
  const { stages, format } = await play(town, x => x.stage === 1);
  assert.deepEqual(
    stages.slice(3).map(x => x.name),
    ['Places 5 to 7', 'Finals for places 3 to 6']
  );
  assert.deepEqual(
    format.rounds.map(x => x.dates[0]),
    [0, 1, 2, 1, 2].map(sunday)
  );
  const { teams } = await town.get(`${town.cup}/cup/forecast?runs=100`);
  assert.deepEqual(
    teams
      .filter(x => x.eliminated)
      .map(x => x.team)
      .sort(),
    ['elm', 'fir', 'glen']
  );
  await town.send('POST', `${town.cup}/withdrawals`, { team: 'fir', date: sunday(1), confirm: true });
  assert.equal(positions(await cupOf(town)), '7 fir');
  await undoLatest(town);
  const end = await play(town);
  assert.equal(positions(end), '1 ash, 2 bay, 3 cove, 4 dale, 5 elm, 6 fir, 7 glen');
  assert.deepEqual([end.complete, end.third], [true, 'cove']);
  assert.ok((await town.matches()).some(x => x.round === 'Match for 3rd place'));
  const both = await town.refusal('PATCH', `${town.cup}/cup`, { format: { ...end.format, plate: true } });
  assert.equal(both.phrase.code, 'cup.places-and-plate');
});

test('a format for every place is used again next season, with more teams', async () => {
  const town = await newCup('again', 'ash bay cove dale elm', { draw: 'SEEDED_BRACKET', every_place: true });
  const { format, league_name } = await cupOf(town);
  town.at = number => `/v1/leagues/again.${number}/seasons/2100-01`;
  town.cup = town.at(101);
  await town.send('POST', `${town.cup}/cup`, {
    league_name,
    teams: teamsOf(eight),
    format: { ...format, rounds: [] },
    start: sunday(52)
  });
  assert.equal(positions(await play(town)), '1 ash, 2 bay, 3 cove, 4 dale, 5 elm, 6 fir, 7 glen, 8 holt');
});

test('after the groups of a tournament, teams in the same position play each other', async () => {
  const tournament = { date: sunday(0), time: '10:00', match_minutes: 10, pitches: ['East', 'West'] };
  const rounds = [{ groups: { count: 2, advance: 1 } }];
  const town = await newCup('day', eight, { draw: 'SEEDED_BRACKET', every_place: true, rounds, tournament });
  const end = await play(town);
  assert.deepEqual(
    end.stages[2].ties.map(x => [x.first_place, x.home.position, x.away.position]),
    [
      [3, 2, 2],
      [5, 3, 3],
      [7, 4, 4]
    ]
  );
  assert.deepEqual(
    end.positions.map(x => x.name),
    teamsOf(eight).map(x => x.name)
  );
  assert.equal(new Set((await town.matches()).map(x => x.time + x.pitch)).size, 16);
});

test('a rearranged final keeps its date when a semi-final is overturned and that is undone', async () => {
  const town = await newCup('final-date', 'ash bay cove dale', { draw: 'SEEDED_BRACKET' });
  for (const number of [1, 2]) await town.send('POST', `${town.cup}/results`, { number, score: { home: 1, away: 0 } });
  await town.send('PATCH', `${town.cup}/fixtures/3`, { date: sunday(9) });
  const overturn = (number, award) =>
    town.send('PUT', `${town.cup}/results`, { number, score: { award }, confirm: true });
  await overturn(2, 'TO_AWAY');
  await overturn(1, 'TO_AWAY');
  await overturn(1, 'TO_HOME');
  const finals = (await town.matches()).filter(x => x.state === 'SCHEDULED');
  assert.deepEqual(
    finals.map(x => x.date),
    [sunday(9)]
  );
});
