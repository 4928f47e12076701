// An import, and its undo, change only the fields that the file has changed.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { ImportedLeague } from '../../support/league/imported_league.mjs';
import { postImport, recordsOf } from '../../support/league/import_requests.mjs';
import { startServer } from '../../support/league/town_league.mjs';

let front;
let server;

before(async () => ({ front, server } = await startServer('import-merge')));
after(() => front.stop());

const create = (...more) => ImportedLeague.create(server, ...more);
const lineOf = x =>
  [x.home, x.away, x.date, x.time, x.ground, x.pitch, x.score && `${x.score.home}-${x.score.away}`]
    .filter(Boolean)
    .join(' ');
const linesOf = async (league, number) => (await league.matches(number)).map(lineOf);

/** The same two matches as a division and as a cup. `first` is "date,time,ground,pitch,score". */
const kinds = [
  { name: 'division', number: 1, options: { kind: 'division' } },
  { name: 'cup', number: 101, options: { kind: 'cup' } }
];
const fileOf = first =>
  `Round,Home,Away,Date,Time,Ground,Pitch,Score\nSemi-finals,Ash,Birch,${first}\nSemi-finals,Cedar,Damson,2025-02-05,,,,\n`;

for (const { name, number, options } of kinds) {
  const start = async () => {
    const league = await create();
    const load = (first, more) => league.import(number, fileOf(first), { ...options, ...more });
    await load('2025-02-05,19:00,Rec,North,');
    return { league, load, first: async () => (await linesOf(league, number))[0] };
  };

  test(`${name}: a file changes only what it has changed`, async () => {
    const { league, load, first } = await start();
    await league.change(number, 1, { date: '2025-02-19' });
    const report = await load('2025-02-05,19:00,Far,,');
    assert.deepEqual(
      [await first(), report.moved.length, report.kept.length],
      ['ash birch 2025-02-19 19:00 Far', 1, 1]
    );
    await league.change(number, 1, { ground: 'Low' });
    await load('2025-02-05,20:00,Far,East,');
    assert.equal(await first(), 'ash birch 2025-02-19 20:00 Low');
    await load('2025-02-12,20:00,Far,East,');
    assert.equal(await first(), 'ash birch 2025-02-12 20:00 Low');
  });

  test(`${name}: each undo reverts one import, even of the same file`, async () => {
    const { league, load, first } = await start();
    const states = [];
    for (const row of ['2025-02-05,19:00,Far,,', '2025-02-05,19:00,Rec,North,', '2025-02-05,19:00,Rec,North,2-1']) {
      states.push(await first());
      await load(row);
      await load(row);
    }
    for (const state of states.reverse()) {
      await league.undoImport(number);
      assert.equal(await first(), state);
    }
  });

  test(`${name}: an undo keeps later changes, field by field`, async () => {
    const { league, load, first } = await start();
    await load('2025-02-12,20:00,Far,,2-1');
    await league.change(number, 1, { date: '2025-02-19', pitch: 'West' });
    assert.equal((await league.undoImport(number)).kept.length, 1);
    assert.equal(await first(), 'ash birch 2025-02-19 19:00 Far West');
    await load('2025-02-05,19:00,Rec,North,');
    assert.equal(await first(), 'ash birch 2025-02-19 19:00 Far West');
    const refused = await league.tryImport(number, undefined, { undo: 'newest' });
    assert.match(refused.body.detail, /would remove Ash v Birch/);
  });

  test(`${name}: only the plan that was previewed is applied`, async () => {
    const { league, load, first } = await start();
    const row = '2025-02-12,19:00,Rec,North,';
    const { plan } = await load(row, { preview: true });
    await league.change(number, 1, { date: '2025-02-19' });
    const refused = await league.tryImport(number, fileOf(row), { ...options, plan });
    assert.deepEqual([refused.status, await first()], [409, 'ash birch 2025-02-19 19:00 Rec North']);
    const preview = await load(row, { preview: true });
    await league.change(number, 2, { time: '11:00' });
    assert.deepEqual((await load(row, { plan: preview.plan })).moved, preview.moved);
  });
}

test("a cup's undo takes back a round with its entrants, unless a later result depends on it", async () => {
  const league = await create();
  const load = (...rows) => league.import(101, ['Round,Date,Home,Away,Score', ...rows].join('\n'), { kind: 'cup' });
  const first = score => ['Ash,Birch', 'Cedar,Damson'].map(x => `Round 1,2025-02-05,${x},${score}`);
  await load(...first(''));
  const cup = async () => [await linesOf(league, 101), (await league.send('GET', league.path(101, '/cup'))).format];
  const earlier = await cup();
  await load(...first('1-0'), 'Round 2,2025-02-12,Ash,Elm,2-0', 'Round 2,2025-02-12,Fir,Cedar,');
  await league.undoImport(101);
  assert.deepEqual(await cup(), earlier);

  await load(first('1-0')[0], first('')[1]);
  await league.result(101, { number: 2, date: '2025-02-05' }, 1, 0);
  await league.send('POST', league.path(101, '/cup/draws'), {});
  await league.result(101, (await league.matches(101)).at(-1), 3, 0);
  assert.equal((await league.tryImport(101, undefined, { undo: 'newest' })).status, 409);
  assert.equal((await league.matches(101)).at(-1).score.home, 3);
});

test('a play-off result is corrected like any other', async () => {
  const league = await create(['ash birch cedar', 'elm fir gorse'], { promotion: { up: 1, play_offs: 2, down: 2 } });
  await eventually(
    async () => (await league.send('GET', league.path(2, '/fixtures'))).rules.play_offs === 2,
    'the rules'
  );
  await league.playOut(2);
  const final = async () => (await league.matches(2)).find(x => x.play_off);
  await eventually(final, 'the final');
  await league.result(2, await final(), 7, 0);
  const file = Buffer.from(await league.export(2))
    .toString()
    .replace(',7,0,', ',0,7,');
  assert.equal((await league.import(2, file)).kept.length, 1);
  assert.equal((await league.import(2, file, { corrections: true })).corrected.length, 1);
  assert.equal((await final()).score.away, 7);
  await league.undoImport(2);
  assert.equal((await final()).score.home, 7);
});

test("an undo that removes a withdrawn team's result leaves a walkover", async () => {
  const league = await create(['ash birch cedar']);
  const match = (await league.matches(1)).find(x => x.home === 'ash' && x.away === 'birch');
  await league.import(1, `Date,Home,Away,Score\n${match.date},Ash,Birch,2-1\n`);
  await league.withdraw(1, 'ash', true);
  await league.undoImport(1);
  assert.equal((await league.matches(1))[match.number - 1].score.award, 'TO_AWAY');
});

test("another division's team is refused before anything is saved", async () => {
  const league = await create(['ash birch damson', 'elm fir']);
  await league.move('damson', 2);
  await eventually(async () => (await league.send('GET', '/v1/cluster/flows')).flows.length === 0, 'the move');
  const records = await recordsOf(server);
  for (const preview of [true, false]) {
    const { status, body } = await league.tryImport(1, 'Date,Home,Away\n2025-03-22,Oak,Elm\n', { preview });
    assert.equal(status, 409);
    assert.match(body.detail, /because Elm play in/);
  }
  const twice = 'Date,Home,Away,Division\n2025-03-22,Oak,Yew,East\n2025-03-22,Oak,Box,West\n';
  const query = [
    ['file', '2024-25.csv'],
    ['into', `East=${league.key}.3`],
    ['into', `West=${league.key}.4`]
  ];
  assert.match((await postImport(server, query, twice)).body.detail, /Oak are in both East and West/);
  assert.equal(await recordsOf(server), records);
  await league.import(1, 'Date,Home,Away\n2025-03-22,Oak,Damson\n');
});

test('rows with the dates of two fixtures are not repeats', async () => {
  const league = await create(['ash birch cedar damson']);
  const { date } = (await league.matches(1)).find(x => x.home === 'ash' && x.away === 'birch');
  const file = `Date,Home,Away,Score\n${date},Ash,Birch,3-1\n2025-05-10,Ash,Birch,3-1\n`;
  assert.equal((await league.import(1, file, { preview: true })).results.length, 1);
  await league.send('POST', league.path(1, '/fixtures/extra'), { home: 'ash', away: 'birch', date: '2025-05-10' });
  await league.import(1, file);
  assert.equal((await league.matches(1)).filter(x => x.score).length, 2);
});

test('a column of pitches gives the ground only if it has names and no other column does', async () => {
  for (const [headings, cells, expected] of [
    ['Pitch', 'Hackney Marshes', ['Hackney Marshes', '']],
    ['Pitch', '2', ['', '2']],
    ['Pitch', 'Pitch 12', ['', 'Pitch 12']],
    ['Pitch,Sportplatz', 'North,Rec', ['Rec', 'North']],
    ['Venue,Pitch No.', 'Rec,3', ['Rec', '3']]
  ]) {
    const league = await create();
    await league.import(1, `Date,Home,Away,${headings}\n2025-02-05,Ash,Birch,${cells}\n`);
    const [{ ground, pitch }] = await league.matches(1);
    assert.deepEqual([ground, pitch], expected, cells);
  }
});

test("the preview of a later season knows the teams of the file's earlier seasons", async () => {
  const file = [
    'Season,Date,Home,Away,Score',
    '2023-24,2023-09-09,Oak,Elm Town,1-0',
    '2023-24,2023-09-16,Yew Rovers,Oak,1-0',
    '2024-25,2024-09-07,Oak FC,Elm Twn,1-0',
    '2024-25,2024-09-14,Yew Rovers,Box,1-0'
  ].join('\n');
  for (const [answers, added] of [
    [[], ['Elm Twn', 'Box']],
    [[['team', 'Elm Twn=Elm Town']], ['Box']]
  ]) {
    const query = [['file', 'all.csv'], ['into', `${(await create()).key}.1`], ...answers];
    const preview = (await postImport(server, [...query, ['preview', 'true']], file)).body;
    const done = (await postImport(server, [...query, ['plan', preview.plan]], file)).body;
    const changes = report => report.seasons.map(x => [x.new_teams, x.other_names, x.new_matches, x.results]);
    assert.deepEqual(preview.seasons[1].new_teams, added);
    assert.deepEqual(changes(done), changes(preview));
  }
});

test("another program's file keeps a ruling", async () => {
  const league = await create();
  const load = (score, more) => league.import(101, fileOf(`2025-02-05,,,,${score}`), { kind: 'cup', ...more });
  await load('');
  const score = { award: 'TO_AWAY', ruling: 'DISQUALIFIED' };
  await league.send('POST', league.path(101, '/results'), { number: 1, score });
  const report = await load('A-W', { corrections: true });
  assert.deepEqual(
    [report.corrected, report.kept, (await league.matches(101))[0].score.ruling],
    [[], [], score.ruling]
  );
});
