// An export that is imported again loses nothing. The fields of a match come from the API's schema,
// so a new one fails this test until a match here has it and keeps it, or it is listed as not kept.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { ImportedLeague } from '../../support/league/imported_league.mjs';
import { playedBy, settles } from '../../support/league/small_leagues.mjs';
import { startServer } from '../../support/league/town_league.mjs';

/** The fields that a copy does not keep, with the reasons. */
const notKept = {
  number: 'A copy numbers undated matches and replays after the others.',
  revision: 'It counts the changes to the match in its own season.',
  listed: 'It is never in a response.',
  listed_slot: 'It is never in a response.',
  warnings: 'They are only in the response to a command.',
  ground_id: "An ID belongs to one league. The ground's name is kept.",
  reversed: "The copy's list has the match the way round that it is played.",
  abandoned_on: 'A replay is exported as a match on its new date.',
  cause: 'It follows from the withdrawals, moves and early end in the rules, which are kept.',
  cause_team: 'As for cause.',
  'former_score.award': 'A score that does not count has only goals.',
  'former_score.shootout_home': 'As for former_score.award.',
  'former_score.shootout_away': 'As for former_score.award.',
  'former_score.extra_time': 'As for former_score.award.',
  'former_score.ruling': 'As for former_score.award.'
};

const formats = ['fixtures.csv?postponed_from=true', 'fixtures.xlsx', 'fixtures'];

let front;
let server;
let fields;
/** The fields that had a value in a match that was copied. */
const tried = new Set();

before(async () => {
  ({ front, server } = await startServer('import-round-trip'));
  const { schemas } = (await server.must(undefined, 'GET', '/openapi.json')).components;
  const fieldsOf = (schema, prefix) =>
    Object.entries(schema.properties).flatMap(([name, field]) => {
      const inner = schemas[(field.$ref ?? field.allOf?.[0].$ref)?.split('/').pop()];
      if (notKept[prefix + name]) return [];
      return inner?.properties ? fieldsOf(inner, `${prefix}${name}.`) : [prefix + name];
    });
  fields = fieldsOf(schemas.Fixture, '');
});
after(() => front.stop());

const create = (...more) => ImportedLeague.create(server, ...more);
const valueOf = (match, field) => field.split('.').reduce((x, name) => x?.[name], match);
const isDefault = value => !value || ['SCHEDULED', 'BY_GOALS', 'NO_RULING'].includes(value);

async function contentOf(league, number) {
  const { fixtures, rules } = await league.send('GET', league.path(number, '/fixtures'));
  const matches = fixtures.map(x =>
    fields.filter(name => !isDefault(valueOf(x, name))).map(name => [name, valueOf(x, name)])
  );
  for (const [name] of matches.flat()) tried.add(name);
  const { moved, withdrawn, ending, split, groups } = rules;
  // A spreadsheet lists adjustments by team.
  const adjustments = [...rules.adjustments].sort((a, b) => a.team.localeCompare(b.team));
  return { matches: matches.map(x => x.join(' ')).sort(), moved, withdrawn, adjustments, ending, split, groups };
}

/** Every format gives the same copy, and changes nothing in the competition that it came from. */
async function assertRoundTrips(league, number, files = formats) {
  const content = await contentOf(league, number);
  for (const file of files) {
    const copy = number > 100 ? await create() : await league.copy(number, file);
    if (number > 100) await copy.import(number, await league.export(number, file));
    assert.deepEqual(await contentOf(copy, number), content, file);
    const report = await league.import(number, await league.export(number, file), { corrections: true });
    assert.deepEqual([report.new_teams, report.kept, await contentOf(league, number)], [[], [], content], file);
  }
}

const enter = (league, number, body) => league.send('POST', league.path(number, '/results'), body);

test('a division with every kind of match, and two equal deductions', async () => {
  const league = await create(['ash birch cedar damson']);
  await league.change(1, 1, { time: '10:30', ground: 'The Rec', pitch: 'North', reason: 'Waterlogged' });
  await league.change(1, 2, { postponed: true, reason: 'Snow' });
  await enter(league, 1, { number: 3, score: { home: 2, away: 1 } });
  await enter(league, 1, { number: 4, score: { award: 'TO_AWAY' } });
  await enter(league, 1, { number: 5, score: { home: 1, away: 2 }, abandoned: 'TO_BE_REPLAYED' });
  await enter(league, 1, { number: 6, score: { home: 1, away: 0 }, abandoned: 'STANDS' });
  await enter(league, 1, { number: 7, abandoned: 'ANNULLED' });
  const decider = { home: 'ash', away: 'birch', date: '2025-05-04', decider: true };
  const { number } = await league.send('POST', league.path(1, '/fixtures/extra'), decider);
  await enter(league, 1, { number, score: { home: 1, away: 1, extra_time: true, shootout_home: 4, shootout_away: 3 } });
  await league.send('POST', league.path(1, '/fixtures/extra'), { ...decider, home: 'cedar', away: 'damson' });
  const unneeded = await league.send('POST', league.path(1, '/fixtures/extra'), {
    ...decider,
    away: 'cedar',
    date: '2025-05-11'
  });
  await enter(league, 1, { number: unneeded.number, abandoned: 'ANNULLED' });
  const deduction = { team: 'ash', points: -3, date: '2024-10-05', reason: 'Ineligible player' };
  for (const body of [deduction, deduction]) await league.send('POST', league.path(1, '/adjustments'), body);
  await assertRoundTrips(league, 1);
  for (const file of ['fixtures.csv', 'results.csv'])
    assert.doesNotMatch(Buffer.from(await league.export(1, file)).toString(), /postponed_from/u);
});

test('teams that have moved out, moved in or withdrawn', async () => {
  const league = await create(['ash birch cedar damson holly', 'elm fir gorse']);
  await league.withdraw(1, 'holly');
  await league.result(1, (await league.matches(1)).find(playedBy('damson')), 3, 0);
  await league.move('damson', 2);
  await league.withdraw(2, 'fir', true);
  for (const division of [1, 2]) await assertRoundTrips(league, division, ['fixtures.csv', 'fixtures']);
  const copy = await league.copy(1);
  assert.ok(await copy.entry('FILE_IMPORTED'));
  await copy.import(2, await league.export(2));
  const { teams } = await copy.send('GET', `/v1/leagues/${copy.key}.2/teams`);
  assert.ok(teams.some(x => x.team === 'damson'));
});

test("a withdrawal's walkovers differ from one that was conceded before", async () => {
  const league = await create(['ash birch cedar']);
  const { number } = (await league.matches(1)).find(x => x.home === 'cedar');
  await enter(league, 1, { number, score: { award: 'TO_AWAY' } });
  await league.withdraw(1, 'cedar', true);
  const causes = async x =>
    (await x.matches(1))
      .filter(match => match.score)
      .map(match => match.cause)
      .sort();
  for (const file of formats)
    assert.deepEqual(await causes(await league.copy(1, file)), ['NO_CAUSE', ...Array(3).fill('TEAM_WITHDREW')]);
});

test("a withdrawn team's void match in a season that ended early", async () => {
  const league = await create(['ash birch cedar']);
  const matches = await league.matches(1);
  await league.result(
    1,
    matches.find(x => !playedBy('cedar')(x)),
    1,
    0
  );
  await enter(league, 1, { number: matches.find(playedBy('cedar')).number, abandoned: 'ANNULLED' });
  await league.withdraw(1, 'cedar', true);
  await league.send('POST', league.path(1, '/end'), { how: 'AS_IT_STANDS' });
  await assertRoundTrips(league, 1, ['fixtures.csv']);
});

test('a season that ended early, and then lost a result', async () => {
  const league = await create(['ash birch cedar damson']);
  const firstRound = (await league.matches(1)).slice(0, 2);
  for (const x of firstRound) await league.result(1, x, 1, 0);
  await league.send('POST', league.path(1, '/end'), { how: 'AS_IT_STANDS' });
  const isComplete = async x => (await x.send('GET', x.path(1, '/fixtures'))).complete;
  await eventually(() => isComplete(league), 'the end');
  await league.send('DELETE', league.path(1, '/results/2'));
  await assertRoundTrips(league, 1);
  const copy = await league.copy(1);
  assert.equal(await isComplete(copy), false);
  await copy.result(1, firstRound[1], 0, 0);
  await eventually(() => isComplete(copy), "the copy's end");
  await league.send('DELETE', league.path(1, '/end'));
  assert.equal((await league.matches(1)).filter(x => x.state === 'SCHEDULED').length, 11);
  const refused = await league.ask('POST', league.path(1, '/end'), { how: 'AS_IT_STANDS', still_to_play: [2] });
  assert.match(refused.text, /only while an import is creating/u);
});

test('a division that will split, after a duplicate has been merged', async () => {
  const league = await create(['ash birch cedar damson']);
  const { number } = (await league.matches(1)).find(x => x.home === 'ash' && x.away === 'birch');
  await league.import(1, 'Date,Home,Away\n2024-10-02,Twin,Birch\n');
  await league.send('PATCH', league.path(1), { rules: { split: { sizes: [2, 3] } } });
  await league.send('DELETE', league.path(1, `/fixtures/${number}`));
  await league.send('POST', league.path(1, '/merges'), { team: 'ash', duplicate: 'twin' });
  const copy = await league.copy(1);
  assert.deepEqual((await copy.send('GET', copy.path(1, '/fixtures'))).rules.split?.sizes, [2, 2]);
});

test('a division that will split, after a team has moved out', async () => {
  const league = await create(['ash birch cedar damson holly', 'elm fir']);
  await league.send('PATCH', league.path(1), { rules: { split: { sizes: [2, 3] } } });
  await league.move('holly', 2);
  await assertRoundTrips(league, 1, ['fixtures.csv']);
  const [{ home, away }] = await league.matches(1);
  assert.equal((await league.import(1, `Date,Home,Away\n2024-09-03,${home},${away}\n`)).moved.length, 1);
});

test('a split stays as it was made, after a correction, a removed result and a withdrawal', async () => {
  const league = await create(['ash birch cedar damson']);
  await league.send('PATCH', league.path(1), { rules: { split: { sizes: [2, 2], meetings: 2, points_halved: true } } });
  const regular = await league.matches(1);
  const won = (x, team) => ({ number: x.number, score: x.home === team ? { home: 1, away: 0 } : { home: 0, away: 1 } });
  for (const x of regular) await enter(league, 1, won(x, [x.home, x.away].sort()[0]));
  await eventually(async () => (await league.matches(1)).length === 16, 'the split');
  await enter(league, 1, won((await league.matches(1))[12], 'ash'));
  for (const x of regular.filter(playedBy('birch')).filter(playedBy('cedar')))
    await league.send('PUT', league.path(1, '/results'), won(x, 'cedar'));
  await assertRoundTrips(league, 1, ['fixtures.xlsx']);
  await league.withdraw(1, 'damson', true);
  await league.send('DELETE', league.path(1, `/results/${regular.find(x => !playedBy('damson')(x)).number}`));
  await assertRoundTrips(league, 1, ['fixtures.csv', 'fixtures']);
  const causes = async x => (await x.matches(1)).map(match => match.cause).sort();
  assert.deepEqual(await causes(await league.copy(1)), await causes(league));
});

test('a split can keep only the results within each section, in the table, the forecast and a copy', async () => {
  const league = await create(['ash birch cedar damson']);
  const setSplit = more =>
    league.ask('PATCH', league.path(1), { rules: { split: { sizes: [2, 2], section_results_only: true, ...more } } });
  const rows = async () => (await league.table(1)).rows.map(x => `${x.team} ${x.played} ${x.goals_for} ${x.points}`);
  assert.equal((await setSplit({ points_halved: true })).status, 422);
  assert.equal((await setSplit()).status, 200);
  await league.send('POST', league.path(1, '/adjustments'), { team: 'cedar', points: -1, reason: 'Late' });
  await league.playOut(1);
  await settles(rows, ['ash 2 2 6', 'birch 2 0 0', 'cedar 2 2 5', 'damson 2 0 0'], 'the sections');
  assert.equal((await league.table(1)).note, 'Only results between teams in the same section count.');

  const { teams } = await league.send('GET', league.path(1, '/forecast?runs=200'));
  assert.deepEqual(
    teams.map(x => [x.points, x.low_points >= x.points && x.high_points <= x.points + 3, x.chances.champion.proved]),
    [6, 0, 5, 0].map((points, i) => [points, true, i === 0 ? 'certain' : 'impossible'])
  );
  await assertRoundTrips(league, 1, ['fixtures.csv']);

  const between = async (home, away) => (await league.matches(1)).find(x => x.home === home && x.away === away).number;
  for (const away of ['damson', 'birch'])
    await league.send('PUT', league.path(1, '/results'), { number: await between('ash', away), score: { away: 4 } });
  for (const x of (await league.matches(1)).slice(12)) await league.result(1, x, 0, 0);
  await settles(rows, ['birch 3 4 4', 'ash 3 1 4', 'cedar 3 2 6', 'damson 3 0 1'], 'the final table');
  const positions = await league.send('GET', league.path(1, '/positions'));
  // Before the split, every result counted.
  assert.deepEqual(positions.teams[0].points.slice(5, 6).concat(positions.teams[0].points.at(-1)), [15, 4]);
  assert.equal((await league.table(1)).complete, true);
});

test('a split without a team that had left, in a season that ended early', async () => {
  const league = await create(['ash birch cedar damson holly ivy', 'elm fir']);
  await league.send('PATCH', league.path(1), { rules: { split: { sizes: [2, 4], points_halved: true } } });
  await league.move('ivy', 2);
  await league.withdraw(1, 'holly');
  for (const x of (await league.matches(1)).filter(x => x.state === 'SCHEDULED')) await league.result(1, x, 1, 0);
  await eventually(
    async () => (await league.send('GET', league.path(1, '/fixtures'))).rules.groups.length > 0,
    'the split'
  );
  await league.send('POST', league.path(1, '/end'), { how: 'AS_IT_STANDS' });
  await assertRoundTrips(league, 1, ['fixtures.csv']);
});

test("play-offs, and last season's export after promotion and relegation", async () => {
  const league = await create(['ash birch cedar', 'elm fir gorse'], { promotion: { up: 1, play_offs: 2, down: 2 } });
  const list = () => league.send('GET', league.path(2, '/fixtures'));
  await eventually(async () => (await list()).rules.play_offs === 2, 'the rules');
  for (const division of [1, 2]) await league.playOut(division);
  await eventually(async () => (await list()).fixtures.at(-1).play_off, 'the final');
  const { number } = (await list()).fixtures.at(-1);
  await league.change(2, number, { date: '2025-05-20', time: '19:45', ground: 'County Ground' });
  await enter(league, 2, { number, score: { home: 2, away: 1, extra_time: true } });
  await eventually(async () => (await list()).complete, 'the end');
  await league.send('POST', league.year + '/rollover', {});
  for (const division of [1, 2]) await assertRoundTrips(league, division, ['fixtures.csv']);
});

test('a cup with groups', async () => {
  const league = await create();
  const teams = ['ash', 'birch', 'cedar', 'damson'].map(team => ({ team, name: team.toUpperCase() }));
  const format = { draw: 'SEEDED_BRACKET', rounds: [{ groups: { count: 2, advance: 1 } }] };
  await league.send('POST', league.path(101, '/cup'), { league_name: 'Vale Cup', teams, format, start: '2024-09-04' });
  for (const { number } of await league.matches(101)) await enter(league, 101, { number, score: { home: 1, away: 0 } });
  await league.change(101, 3, { ground: 'The Rec', pitch: 'North' });
  await enter(league, 101, { number: 3, score: { award: 'TO_AWAY', ruling: 'DISQUALIFIED' } });
  await assertRoundTrips(league, 101);
});

test('a cup tie that was overturned after the next round', async () => {
  const league = await create();
  const teams = ['ash', 'birch', 'cedar', 'damson'].map(team => ({ team, name: team.toUpperCase() }));
  const format = { draw: 'SEEDED_BRACKET' };
  await league.send('POST', league.path(101, '/cup'), { league_name: 'Vale Cup', teams, format, start: '2024-09-04' });
  for (const number of [1, 2, 3]) await enter(league, 101, { number, score: { home: 1, away: 0 } });
  const score = { award: 'TO_AWAY', ruling: 'LATER_RESULT_STANDS' };
  await league.send('PUT', league.path(101, '/results'), { number: 2, score, confirm: true });
  await assertRoundTrips(league, 101, ['fixtures.csv']);
});

test('a final that has no date since a tie was overturned', async () => {
  const league = await create();
  const teams = ['ash', 'birch', 'cedar', 'damson'].map(team => ({ team, name: team.toUpperCase() }));
  const format = { draw: 'SEEDED_BRACKET' };
  await league.send('POST', league.path(101, '/cup'), { league_name: 'Vale Cup', teams, format, start: '2024-09-04' });
  for (const number of [1, 2, 3]) await enter(league, 101, { number, score: { home: 1, away: 0 } });
  await league.send('PUT', league.path(101, '/results'), { number: 1, score: { award: 'TO_AWAY' }, confirm: true });
  const copy = await create();
  await copy.import(101, await league.export(101, 'fixtures.xlsx'));
  const { state, date, postponed_from } = (await copy.matches(101)).at(-1);
  assert.deepEqual([state, date, postponed_from], ['POSTPONED', '', '']);
});

test('an export from before keep_apart_until keeps the pairings of its plate', async () => {
  const file = readFileSync(new URL('../../data/exports/cup-with-plate.csv', import.meta.url), 'utf8');
  const copy = await create();
  await copy.import(101, file, { season: '2026-27' });
  const { fixtures } = await copy.send('GET', `/v1/leagues/${copy.key}.101/seasons/2026-27/fixtures`);
  const rows = file
    .trim()
    .split('\n')
    .slice(1)
    .map(x => x.split(','));
  assert.deepEqual(fixtures.map(x => `${x.home} ${x.away}`).sort(), rows.map(x => `${x[4]} ${x[6]}`).sort());
});

test('every field of a match was copied, or is listed as not kept', () => {
  assert.deepEqual(
    fields.filter(x => !tried.has(x)),
    []
  );
});
