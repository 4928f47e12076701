// The forecast of a cup, from a node.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { isSanitized } from '../../support/build_settings.mjs';
import { eventually, RealCluster } from '../../support/cluster/real_cluster.mjs';

// Under a sanitizer, the largest cup takes longer than the default limit.
const cluster = new RealCluster({
  name: 'cup-forecast',
  front: `public-reads = true\n${isSanitized ? 'limits { answer = 120s }' : ''}`
});
const season = '2026-27';
const refs = keys => keys.map(team => ({ team, name: team.toUpperCase() }));
const numbered = count => Array.from({ length: count }, (_, i) => `t${i + 1}`);
const sum = numbers => numbers.reduce((a, b) => a + b, 0);

let commands = 0;

async function send(name, fields) {
  const words = Object.entries(fields).map(
    ([key, value]) => `${key}=${typeof value === 'string' ? value : JSON.stringify(value)}`
  );
  await cluster.run('', 'send', name, ...words, '--id', `command-${++commands}`);
}

async function get(league, rest) {
  const response = await fetch(`${cluster.base(1)}/v1/leagues/${league}/seasons/${season}/${rest}`);
  return { status: response.status, body: await response.json() };
}

async function forecast(league, query = '') {
  const { body } = await eventually(async () => {
    const found = await get(league, `cup/forecast${query}`);
    // The statistics hear of a new cup a moment after it was created.
    if (found.status === 404) return null;
    assert.equal(found.status, 200, JSON.stringify(found.body));
    return found;
  }, `the forecast of ${league}`);
  for (const team of body.teams) team.wins ??= 0;
  return body;
}

const teamIn = (found, key) => found.teams.find(x => x.team === key);
const placesIn = found =>
  found.rounds.map((_, i) => Number(sum(found.teams.map(x => x.reaches[i])).toFixed(9)));

let cups = 100;

async function createCup(teams, format, league = `vale.${++cups}`) {
  const fields = { league, season, league_name: `Cup ${league}`, start: '2026-09-09' };
  await send('cup.create', { ...fields, teams: refs(teams), format });
  return league;
}

/** The chance that the first team wins a cup that has only a final. */
async function chanceInFinal(first, second, rules) {
  const league = await createCup([first, second], { draw: 'SEEDED_BRACKET', final_rules: rules });
  return teamIn(await forecast(league), first).wins;
}

const result = (league, home, away, score) =>
  send('result.create', { league, season, home, away, score });

const near = (found, expected) =>
  assert.ok(Math.abs(found - expected) < 0.02, `${found} is not near ${expected}`);

before(async () => {
  await cluster.start(1);
  const divisions = [
    { league: 'vale.1', name: 'Premier', tier: 1, teams: ['a1', 'a2', 'a3', 'a4'] },
    { league: 'vale.2', name: 'North', tier: 2, teams: ['n1', 'n2', 'n3', 'n4'] },
    { league: 'vale.3', name: 'South', tier: 2, teams: ['s1', 's2', 's3', 's4'] }
  ];
  await send('pyramid.update', {
    pyramid: 'vale',
    settings: { name: 'Vale League' },
    divisions: divisions.map(({ league, name, tier }) => ({ league, name, tier }))
  });
  for (const { league, name, teams } of divisions)
    await send('fixturelist.generate', {
      league,
      season,
      league_name: name,
      start: '2026-09-06',
      end: '2027-05-30',
      teams: refs(teams)
    });
});
after(() => cluster.stop());

test('the home team has an advantage, except on a neutral ground', async () => {
  assert.ok((await chanceInFinal('a1', 'a2', { extra_time: true })) > 0.55);
  near(await chanceInFinal('a1', 'a2', { neutral: true }), 0.5);
});

test('a higher tier is stronger, parallel divisions are equal, and a guest is of the lowest tier', async () => {
  assert.ok((await chanceInFinal('a1', 'n1', { neutral: true })) > 0.62);
  near(await chanceInFinal('n1', 's1', { neutral: true }), 0.5);
  near(await chanceInFinal('n1', 'guest', { neutral: true }), 0.5);
  const rules = { neutral: true };
  const mixed = await forecast(
    await createCup(['a1', 'a2', 'n1', 'guest'], { rules, final_rules: rules })
  );
  assert.ok(teamIn(mixed, 'a1').wins > 1.5 * teamIn(mixed, 'guest').wins);
});

test('extra time favours the stronger team, as penalties do not', async () => {
  const straightToPenalties = await chanceInFinal('a1', 'n1', { neutral: true });
  const withExtraTime = await chanceInFinal('a1', 'n1', { neutral: true, extra_time: true });
  assert.ok(withExtraTime > straightToPenalties + 0.01, `${withExtraTime} ${straightToPenalties}`);
});

test('a league result changes the cup forecast at once', async () => {
  const league = await createCup(['s3', 's4'], { final_rules: { neutral: true } });
  const earlier = teamIn(await forecast(league), 's4').wins;
  await result('vale.3', 's4', 's2', { home: 7, away: 0 });
  assert.ok(teamIn(await forecast(league), 's4').wins > earlier + 0.05);
});

test('the chances of each round add up to its places, and the seed decides them', async () => {
  const league = await createCup(numbered(19), { third_place: true, plate: true });
  const found = await forecast(league);
  assert.deepEqual(placesIn(found), [19, 16, 8, 4, 2]);
  assert.deepEqual(found.rounds.slice(-2), ['Semi-finals', 'Final']);
  const wins = found.teams.map(x => x.wins);
  assert.ok(Math.abs(sum(wins) - 1) < 1e-9);
  assert.deepEqual(
    wins,
    [...wins].sort((a, b) => b - a)
  );
  // Another question, so the answer does not come from the cache.
  assert.deepEqual(await forecast(league, '?seed=1'), found);
  assert.notDeepEqual((await forecast(league, '?seed=2')).teams, found.teams);
  const printed = await cluster.run('', 'forecast', league, season, '--format', 'json');
  assert.deepEqual(
    JSON.parse(printed).teams.map(x => x.reaches),
    found.teams.map(x => x.reaches)
  );
});

test('what is decided has the chance 0 or 1', async () => {
  const league = await createCup(numbered(4), { draw: 'SEEDED_BRACKET' });
  await result(league, 't1', 't4', { home: 1, away: 1, shootout_home: 3, shootout_away: 4 });
  const half = await forecast(league);
  assert.deepEqual(teamIn(half, 't4').reaches, [1, 1]);
  assert.deepEqual(half.teams.at(-1), {
    team: 't1',
    name: 'T1',
    reaches: [1, 0],
    wins: 0,
    reached: 1,
    eliminated: true
  });
  assert.equal(half.teams.filter(x => x.eliminated).length, 1);
  const text = await cluster.run('', 'forecast', league, season);
  assert.match(text, /^Team +Semi-finals +Final +Winner$/mu);
  assert.match(text, /^T4 +yes +yes +\d+ %$/mu);
  assert.match(text, /^T1 +yes +- +-$/mu);

  await result(league, 't2', 't3', { home: 2, away: 0 });
  const { home, away } = (await get(league, 'cup')).body.stages[1].ties[0];
  await result(league, home.team, away.team, { home: 0, away: 1 });
  const ended = await forecast(league);
  assert.deepEqual(
    ended.teams.slice(0, 2).map(x => [x.team, x.wins, Boolean(x.eliminated)]),
    [
      [away.team, 1, false],
      [home.team, 0, true]
    ]
  );
});

test('a first leg counts, and a team that has withdrawn cannot win', async () => {
  const format = { draw: 'SEEDED_BRACKET', rules: { format: 'TWO_LEGS', extra_time: true } };
  const league = await createCup(numbered(4), format);
  const [first, second] = (await get(league, 'cup')).body.stages[0].ties;
  await result(league, first.home.team, first.away.team, { home: 0, away: 4 });
  await send('team.withdraw', { league, season, team: second.home.team, confirm: true });
  const found = await forecast(league);
  const { reaches } = teamIn(found, first.away.team);
  assert.ok(reaches[1] > 0.95 && reaches[1] < 1, String(reaches));
  assert.equal(teamIn(found, second.home.team).wins, 0);
  assert.deepEqual(teamIn(found, second.away.team).reaches, [1, 1]);
});

test('a team has no place in the rounds before it enters', async () => {
  const league = await createCup(numbered(6), { rounds: [{}, { entrants: ['t1', 't2'] }] });
  const found = await forecast(league);
  assert.deepEqual(placesIn(found), [4, 4, 2]);
  assert.deepEqual(teamIn(found, 't1').reaches.slice(0, 2), [0, 1]);
});

test('a team that was taken out of the cup is not listed', async () => {
  const league = await createCup(numbered(5), {});
  await send('cup.update', { league, season, teams: refs(['t1', 't3', 't4', 't5']) });
  const { teams } = await forecast(league);
  assert.deepEqual(teams.map(x => x.team).sort(), ['t1', 't3', 't4', 't5']);
});

test('a cup without divisions learns from its own results', async () => {
  const format = { rules: { neutral: true }, rounds: [{ groups: { count: 2, advance: 1 } }] };
  const league = await createCup(numbered(6), format, 'world.101');
  const groups = [{ teams: ['t1', 't2', 't3'] }, { teams: ['t4', 't5', 't6'] }];
  await send('cup.draw', { league, season, groups });
  const goals = { t1: 6, t2: 0, t3: 0, t4: 1, t5: 0, t6: 0 };
  for (const { home, away } of (await get(league, 'fixtures')).body.fixtures)
    await result(league, home, away, { home: goals[home], away: goals[away] });
  const found = await forecast(league);
  assert.deepEqual(placesIn(found), [6, 2]);
  assert.deepEqual(
    found.teams.filter(x => !x.eliminated).map(x => x.team),
    ['t1', 't4']
  );
  assert.ok(found.teams[0].wins > 0.7, String(found.teams[0].wins));
});

test('a cup of 256 teams is simulated fewer times', async () => {
  const found = await forecast(await createCup(numbered(256), {}));
  assert.deepEqual(placesIn(found), [256, 128, 64, 32, 16, 8, 4, 2]);
  assert.ok(found.runs >= 100 && found.runs <= 1000, String(found.runs));
  assert.ok(found.teams.every(x => !x.eliminated));
});

test('a cup with a key like a tier is not taken for a division', async () => {
  for (const [home, away] of [1, 2, 3, 4].flatMap(x => [1, 2, 3, 4].map(y => [x, y])))
    if (home !== away && home < 4)
      await result('vale.2', `n${home}`, `n${away}`, { home: away, away: 1 });
  const earlier = await get('vale.2', 'forecast');
  assert.ok(earlier.body.teams[0].expected_points > 0);
  const league = await createCup(['n1', ...numbered(98), 'n2'], {}, 'vale.4');
  await send('cup.draw', { league, season, seed: 1 });
  const [{ home, away }] = (await get(league, 'fixtures')).body.fixtures;
  await result(league, home, away, { home: 9, away: 0 });
  assert.deepEqual(await get('vale.2', 'forecast'), earlier);
});

test('the wrong kind of forecast is refused with a pointer to the right one', async () => {
  const league = await createCup(numbered(70), {});
  await forecast(league, '?runs=1');
  for (const [key, rest, status, text] of [
    [league, 'forecast', 409, /cup\.forecast/u],
    [league, 'forecast/quality', 409, /cup\.forecast/u],
    ['vale.1', 'cup/forecast', 409, /forecast\.get/u],
    [league, 'cup/forecast?runs=0', 422, /from 1 to 10000/u],
    ['vale.99', 'cup/forecast', 404, /vale\.99/u]
  ]) {
    const found = await get(key, rest);
    assert.equal(found.status, status, rest);
    assert.match(JSON.stringify(found.body), text);
  }
  await assert.rejects(cluster.run('', 'forecast', league, season, '--after', '1'), /is a cup/u);
});

test('a league that has turned forecasts off has none for its cup', async () => {
  const league = await createCup(numbered(2), {}, 'juniors.101');
  await forecast(league);
  await send('site.update', { league, without_forecast: true });
  const found = await get(league, 'cup/forecast');
  assert.equal(found.status, 404);
  assert.match(JSON.stringify(found.body), /turned off/u);
});
