// Cups beside divisions: in lists, in a league's season, in calendars, the shell and the audit.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { startServer, sunday, TownLeague, year } from '../../support/league/town_league.mjs';

let front;
let server;
let town;

before(async () => {
  ({ front, server } = await startServer('cup-season'));
  const gala = new TownLeague(server, 'gala');
  await gala.createCup('oak yew', [1], { league_name: 'Summer Gala' });
  town = await new TownLeague(server, 'town').create();
  await town.send('POST', '/v1/pyramids/town/grounds', { name: 'Ash Park', teams: ['ash'] });
  await town.createCup('ash bay elm visitors', [8, 10]);
});

after(() => front.stop());

const visit = async path => (await server.ask(undefined, 'GET', path)).text;
const valuesOf = (name, feed) =>
  [...feed.matchAll(new RegExp(`^${name}:(.*)\\r$`, 'gm'))].map(x => x[1]);

test('cups follow the divisions in the list', async () => {
  const { leagues } = JSON.parse(await visit('/v1/leagues'));
  assert.deepEqual(
    leagues.map(x => [x.league, x.name, x.cup, x.tier, x.pyramid_name]),
    [
      ['gala.101', 'Summer Gala', true, 0, 'Summer Gala'],
      ['town.1', 'Premier', false, 1, 'Town League'],
      ['town.2', 'Division One', false, 2, 'Town League'],
      ['town.101', 'Town Cup', true, 0, 'Town League']
    ]
  );
});

test("a league's season has its own cups, which are not divisions", async () => {
  const { league, divisions } = await town.get(town.season);
  assert.deepEqual(
    league.divisions.map(x => x.league),
    ['town.1', 'town.2']
  );
  assert.deepEqual(
    league.cups.map(x => x.league),
    ['town.101']
  );
  assert.deepEqual(
    divisions.map(x => x.division.cup),
    [false, false, true]
  );
  assert.equal(divisions[2].home_grounds.ash, 'ash-park');
  const next = await town.get('/v1/pyramids/town/seasons/2100-01');
  assert.deepEqual([next.league.cups, next.divisions.length], [[], 2]);
  assert.equal((await town.get(`/v1/pyramids/gala/seasons/${year}`)).divisions.length, 1);
});

test("a team's calendar gains its cup matches, and keeps its league matches' IDs", async () => {
  const address = '/v1/leagues/town.1/teams/ash/fixtures.ics';
  const earlier = valuesOf('UID', await visit(address));
  assert.equal(earlier.length, 6);
  await town.draw('ash:visitors bay:elm');
  const feed = await visit(address);
  assert.deepEqual(valuesOf('UID', feed), [...earlier, `town.101/${year}/1@touchline`]);
  assert.equal(valuesOf('SUMMARY', feed).at(-1), 'Ash – Visitors (Town Cup\\, Semi-finals)');
  assert.equal(valuesOf('LOCATION', feed).at(-1), 'Ash Park');
  for (const at of [town.at(1), town.cup])
    assert.equal(valuesOf('UID', await visit(`${at}/teams/ash/fixtures.ics`)).length, 7);
  assert.equal(valuesOf('UID', await visit(`${town.at(1)}/fixtures.ics`)).length, 12);
  assert.equal(
    valuesOf('UID', await visit('/v1/leagues/town.1/teams/cove/fixtures.ics')).length,
    6
  );
  assert.equal(
    valuesOf('UID', await visit('/v1/leagues/town.101/teams/visitors/fixtures.ics')).length,
    1
  );
});

test("struck text stays out of the cup's part of a calendar, and out of the cup", async () => {
  const targets = ['/v1/leagues/town.1/teams/ash/fixtures.ics', `${town.cup}/cup`];
  await town.send('PATCH', `${town.cup}/fixtures/1`, { ground: 'Hidden Lane' });
  for (const target of targets) assert.match(await visit(target), /Hidden Lane/);
  await town.send('POST', '/v1/leagues/town/struck-texts', { text: 'Hidden Lane' });
  for (const target of targets) assert.doesNotMatch(await visit(target), /Hidden Lane/);
  assert.doesNotMatch(await server.readEvents(undefined), /Hidden Lane/);
});

test("visitors follow a cup's events, and the export has them", async () => {
  const exported = await front.run('', 'export', '--public', '-');
  for (const text of [await server.readEvents(undefined), exported.output]) {
    assert.match(text, /"cup_formatted"/);
    assert.match(text, /"cup_drawn"/);
  }
});

test('a link to a knock-out cup is previewed with its matches', async () => {
  assert.match(
    await visit(`/league/town.101/${year}`),
    /og:description" content="[^"]*Ash v Visitors/
  );
});

test('every form of a large cup with groups can be read', async () => {
  const big = new TownLeague(server, 'world');
  const keys = Array.from({ length: 96 }, (_, i) => `t${i}`).join(' ');
  await big.createCup(keys, [], {
    start: sunday(0),
    format: { rounds: [{ groups: { count: 24, advance: 2 } }] }
  });
  await big.send('POST', `${big.cup}/cup/draws`, { seed: 1 });
  await big.result(1, 2, 0);
  await eventually(
    async () => (await big.get(`${big.cup}/table`)).rows.length === 96,
    'the tables'
  );
  for (const at of [big.cup, town.cup])
    for (const form of [
      'table.csv',
      'table.xlsx',
      'fixtures.csv',
      'fixtures.xlsx',
      'results.csv',
      'fixtures.ics',
      'positions',
      'minutes'
    ])
      assert.equal((await server.ask(undefined, 'GET', `${at}/${form}`)).status, 200, form);
});

test('a league with an unfinished cup starts its next season', async () => {
  for (const number of [1, 2])
    await town.send('POST', `${town.at(number)}/end`, { how: 'WITHOUT_RESULT' });
  const plan = await town.send('POST', `${town.season}/rollover/preview`, {});
  assert.deepEqual(
    plan.divisions.map(x => [x.league, x.teams.length]),
    [
      ['town.1', 4],
      ['town.2', 4]
    ]
  );
  assert.deepEqual([plan.issues, plan.leaving], [[], []]);
  const next = await town.send('POST', `${town.season}/rollover`, {
    fingerprint: plan.fingerprint
  });
  assert.equal(next.season, '2100-01');
  await town.result(1, 1, 0);
});

test('the audit checks cups', async () => {
  const { status, output, errors } = await front.run('', 'audit');
  assert.equal(status, 0, output + errors);
  assert.match(output, new RegExp(`town\\.101/${year}: a cup of 4 teams`));
});

test('the shell creates, draws and shows a cup', async () => {
  await new TownLeague(server, 'vale').create();
  const shell = async line => {
    const { status, output, errors } = await front.run(line + '\n', 'shell');
    return status === 0 ? output : `FAILED ${errors}`;
  };
  const create = `cup create vale.101 ${year} "Vale Cup" vale.1 elm "Harbour Town" --start ${sunday(0)}`;
  assert.match(await shell(create + ' --ties best-of-3'), /^FAILED .*--ties must be one of/);
  assert.match(await shell(create + ' --preview'), /6 teams.*to be drawn/);
  assert.match(await shell(create + ' --every-place --plate'), /^FAILED .*both a plate and matches for every place/);
  assert.doesNotMatch(await shell('cups'), /Vale Cup/);
  await shell(create);
  assert.match(await shell('cups'), /vale\.101 +2099-00 +Vale Cup +6 +.* to be drawn/);
  const preview = await shell('cup draw vale.101 --preview');
  assert.match(preview, /Warning: \w+ have 2 matches/);
  const drawn = await shell(`cup draw vale.101 --seed ${/--seed (\d+)/.exec(preview)[1]}`);
  const rows = text => text.split('\n').filter(x => x.includes(sunday(0)) || x.endsWith(' bye'));
  assert.deepEqual(rows(drawn), rows(preview));
  await shell(`send cup.canceldraw league=vale.101 season=${year} stage=1`);
  assert.match(await shell('cup draw vale.101 --ties ash-bay'), /^FAILED .*HOME:AWAY/);
  await shell('cup draw vale.101 --ties ash:harbour-town,bay:elm');
  await shell(
    `send result.create league=vale.101 season=${year} home=ash away=harbour-town score.home=0 score.away=2`
  );
  assert.match(await shell('cup vale.101'), /Ash +0 - 2 +Harbour Town +Harbour Town\n/);
  assert.match(await shell('table vale.101'), /Vale Cup has no table/);
  assert.match(await shell('fixtures vale.101'), /Bay .* Elm/);
  assert.match(await shell('cup vale.1'), /^FAILED/);
});

test('a cup goes with its league when that joins another', async () => {
  const host = await new TownLeague(server, 'host').create();
  await host.send('PATCH', '/v1/pyramids/vale', {
    settings: { name: 'Vale League' },
    divisions: [
      { league: 'vale.1', name: 'Vale One', tier: 1 },
      { league: 'vale.2', name: 'Vale Two', tier: 2 }
    ]
  });
  await host.send('POST', '/v1/pyramids/host/joined-leagues', { joining: 'vale' });
  const { leagues } = await host.get('/v1/leagues');
  assert.equal(leagues.find(x => x.league === 'vale.101').pyramid, 'host');
  assert.deepEqual(
    (await host.get(host.season)).league.cups.map(x => x.league),
    ['vale.101']
  );
  const tie = (await host.get(host.season)).divisions
    .at(-1)
    .list.fixtures.find(x => x.home === 'bay' && x.away === 'elm');
  const changes = [{ league: 'vale.101', matches: [{ number: tie.number, date: sunday(1) }] }];
  const { change } = await host.send('POST', `${host.season}/rearrangement`, { changes });
  const { matches } = await host.send('POST', `${host.season}/changes`, change);
  assert.deepEqual(
    matches.map(x => x.league),
    ['vale.101', 'vale.1', 'vale.2']
  );
});
