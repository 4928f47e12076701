// A league's home page and the search, as the server answers them.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { startServer, sunday, teamsOf, TownLeague, year } from '../../support/league/town_league.mjs';
import { addAccount, serveOldLeagues } from '../../support/league/old_leagues.mjs';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { RealFront } from '../../support/front/real_front.mjs';
import { outputOf } from '../../support/machine.mjs';

const visitor = undefined;
let front;
let server;
let town;

const send = (...request) => server.must('op', ...request);
const homeOf = (pyramid, who) => server.must(who, 'GET', `/v1/pyramids/${pyramid}/home`);
const statusOf = async (target, who) => (await server.ask(who, 'GET', target)).status;
const search = (q, who, after = '') => server.must(who, 'GET', `/v1/search?${new URLSearchParams({ q, after })}`);
const found = async (q, who) => (await search(q, who)).results.map(x => x.name);
const untilFound = (q, names) =>
  eventually(async () => (await found(q)).join() === names.join(), `"${q}" finds ${names}`);
const setAudience = (league, audience) => send('PATCH', `/v1/leagues/${league}/rules`, { disclosure: { audience } });
const titles = matches => matches.map(x => `${x.home_name} v ${x.away_name}`);

/** A division that no league describes. */
const createDivision = (league, league_name, teams, season = year) =>
  send('POST', `/v1/leagues/${league}/seasons/${season}/fixtures`, {
    league_name,
    teams,
    start: `${season.slice(0, 4)}-09-06`,
    end: `${season.slice(0, 4)}-12-20`
  });

before(async () => {
  ({ front, server } = await startServer('home'));
  town = await new TownLeague(server, 'town').create();
  await town.createCup('ash bay elm guest', [8, 9]);
  await town.draw('ash:elm bay:guest');
  await addAccount(server, 'op', 'town/admin', 'LEAGUE_ADMINISTRATOR');
});

after(() => front.stop());

test('the home page has the nearest matches of all competitions, with names', async () => {
  await send('POST', `${town.at(1)}/results`, { number: 1, score: { home: 2, away: 0 } });
  await send('POST', `${town.at(2)}/results`, { number: 3, score: { home: 1, away: 1 } });
  await send('PATCH', `${town.at(1)}/fixtures/2`, { postponed: true, reason: 'Frost' });
  await send('PATCH', `${town.cup}/fixtures/1`, { date: sunday(0), time: '08:00', reason: 'Moved for a wedding' });
  const home = await homeOf('town');
  assert.deepEqual([home.name, home.season, home.time_zone], ['Town League', year, 'Europe/London']);
  assert.deepEqual(titles(home.results), ['Elm v Glen', 'Ash v Bay']);
  assert.equal(home.fixtures.length, 8);
  assert.deepEqual(titles(home.fixtures.slice(0, 3)), ['Ash v Elm', 'Elm v Fir', 'Glen v Holt']);
  assert.deepEqual([home.fixtures[0].league, home.fixtures[0].season], ['town.101', year]);
  assert.doesNotMatch(JSON.stringify(home), /wedding/);
  assert.deepEqual(
    home.competitions.map(x => [x.name, x.teams.map(y => y.name).join(' '), x.table?.rows.length, x.round]),
    [
      ['Premier', 'Ash Bay Cove Dale', 4, ''],
      ['Division One', 'Elm Fir Glen Holt', 4, ''],
      ['Town Cup', 'Guest', undefined, 'Semi-finals']
    ]
  );
});

test('the ETag holds until a result is entered, and a finished cup has its winner', async () => {
  const ask = etag => fetch(`${front.base}/v1/pyramids/town/home`, { headers: { 'If-None-Match': etag } });
  const etag = (await ask('"none"')).headers.get('ETag');
  assert.equal((await ask(etag)).status, 304);
  await town.result(1, 1, 0);
  assert.equal((await ask(etag)).status, 200);
  await town.result(2, 0, 1);
  if ((await town.matches()).length < 3) await town.draw('ash:guest');
  await town.result(3, 3, 0);
  const cup = (await homeOf('town')).competitions.at(-1);
  assert.deepEqual([cup.winner.name, cup.round, cup.complete], ['Ash', '', true]);
});

test('a ground that the league has struck is not on the home page', async () => {
  await send('PATCH', `${town.at(2)}/fixtures/1`, { ground: 'Behind the Millers’ house' });
  await send('POST', '/v1/leagues/town/struck-texts', { text: 'the Millers’ house' });
  assert.doesNotMatch(JSON.stringify(await homeOf('town')), /Millers/);
  assert.match(JSON.stringify(await homeOf('town', 'town/admin')), /Millers/);
});

test('a league with many divisions has top rows, and counts the divisions beyond the limit', async () => {
  for (let i = 1; i <= 66; ++i)
    await createDivision(`big.${i}`, `Section ${i}`, teamsOf(`a${i} b${i} c${i} d${i} e${i}`));
  const home = await homeOf('big');
  assert.deepEqual([home.competitions.length, home.more_competitions], [64, 2]);
  const { name, table, more_rows, teams } = home.competitions[9];
  assert.deepEqual([name, table.rows.length, more_rows, teams.length], ['Section 10', 3, 2, 5]);
});

test('a league without a season has a home page; unknown, removed and private ones do not', async () => {
  await new TownLeague(server, 'new').describe();
  const { name, season, competitions } = await homeOf('new');
  assert.deepEqual([name, season, competitions], ['Town League', '', []]);
  for (const key of ['nope', 'town.1', 'NOPE']) assert.equal(await statusOf(`/v1/pyramids/${key}/home`), 404);

  await createDivision('secret', 'Secret League', teamsOf('hush whisper'));
  await untilFound('secret', ['Secret League']);
  await setAudience('secret', 'OWN_ACCOUNTS');
  assert.equal(await statusOf('/v1/pyramids/secret/home'), 401);
  assert.equal(await statusOf('/v1/pyramids/secret/home', 'town/admin'), 403);
  for (const who of [visitor, 'town/admin'])
    assert.deepEqual([await found('secret', who), await found('hush', who)], [[], []]);
  assert.deepEqual(await found('hush', 'op'), ['Hush']);

  await createDivision('gone', 'Gone League', teamsOf('left lost'));
  await untilFound('lost', ['Lost']);
  await send('DELETE', `/v1/leagues/gone/seasons/${year}`);
  assert.equal(await statusOf('/v1/pyramids/gone/home'), 404);
  assert.deepEqual([await found('gone'), await found('lost')], [[], []]);
});

test('a cup of an earlier season leaves the home page, and one of the next season waits', async () => {
  await createDivision('years.1', 'First', teamsOf('oak yew'), '2020-21');
  const cup = (key, season, league_name) =>
    send('POST', `/v1/leagues/years.${key}/seasons/${season}/cup`, { league_name, teams: teamsOf('oak yew') });
  await cup(101, '2019-20', 'Old Cup');
  await cup(102, '2020-21', 'This Cup');
  await cup(102, '2021-22', 'Next Cup');
  const { competitions, fixtures } = await homeOf('years');
  assert.deepEqual(competitions.map(x => x.name), ['First', 'This Cup']);
  assert.deepEqual(fixtures, [], 'matches whose dates have passed are not the next ones');
});

test('the search ignores case, accents and word order, and finds teams by their club', async () => {
  await createDivision('sud', 'Ligue du Süd', [
    { team: 'a', name: 'Atlético São João' },
    { team: 'b', name: 'Young Lions' },
    { team: 'c', name: 'St. Mary’s' }
  ]);
  await send('POST', '/v1/pyramids/sud/clubs', { name: 'Riverside FC', teams: ['b'] });
  await untilFound('riverside', ['Young Lions']);
  for (const q of ['JOAO atletico', 'são', 'atl', 'joão ligue']) assert.deepEqual(await found(q), ['Atlético São João']);
  assert.deepEqual(await found("st mary's"), ['St. Mary’s']);
  assert.deepEqual(await found('sud du'), ['Ligue du Süd']);
  assert.deepEqual(await found('atletico lions'), []);
  assert.deepEqual((await search('elm town')).results, [
    { pyramid: 'town', team: 'elm', name: 'Elm', club_name: '', division_name: 'Division One', pyramid_name: 'Town League' }
  ]);
  await send('PATCH', '/v1/leagues/sud/teams/b', { name: 'Old Lions' });
  await untilFound('lions', ['Old Lions']);
  assert.equal(await statusOf(`/v1/search?q=${'a'.repeat(101)}`), 422);
});

test('all leagues are listed by name in pages, however many have no description', async () => {
  const names = Array.from({ length: 300 }, (_, i) => `District ${String(i).padStart(3, '0')}`);
  for (let i = 0; i < names.length; i += 20)
    await Promise.all(names.slice(i, i + 20).map((x, j) => createDivision(`d${999 - i - j}`, x, teamsOf('one two'))));
  await untilFound('district 299', ['District 299']);
  const listed = [];
  let cursor = '';
  do {
    const page = await search('', visitor, cursor);
    assert.ok(page.results.length <= 25);
    listed.push(...page.results.map(x => x.name));
    cursor = page.next;
  } while (cursor);
  assert.deepEqual(listed.filter(x => x.startsWith('District')), names);
  assert.ok(!listed.includes('Secret League'));
  assert.deepEqual((await search('', visitor, 'z')).results, []);
});

test('a season that was only replayed has a home page', async t => {
  const replayed = new RealFront('home-replay');
  t.after(() => replayed.stop());
  const file = fileURLToPath(new URL('../../../data/2022-23/en.1.json', import.meta.url));
  await outputOf(replayed.program, ['season', 'replay', file, '--data-dir', replayed.data]);
  await replayed.start('--public-reads');
  const home = await (await fetch(`${replayed.base}/v1/pyramids/english-premier-league/home`)).json();
  assert.match(home.name, /Premier League/);
  assert.equal(home.competitions[0].table.rows[0].name, 'Manchester City FC');
  assert.deepEqual(home.results.map(x => x.fixture.date), Array(8).fill('2023-05-28'));
});

test('joined leagues share a home page, and each keeps its own audience', async t => {
  const old = new RealFront('home-joined');
  t.after(() => old.stop());
  server = await serveOldLeagues(old);
  const divisions = [{ league: 'u16', name: 'Under 16', tier: 1, age_group: 'U16' }];
  await send('POST', '/v1/pyramids/u14/joined-leagues', { joining: 'u16', divisions });
  const keys = async (...asked) => (await homeOf(...asked)).competitions.map(x => x.league);
  assert.deepEqual(await keys('u16', 'op'), ['u14', 'u16']);
  assert.equal(await statusOf('/v1/search'), 401);

  await setAudience('u14', 'EVERYBODY');
  assert.deepEqual(await keys('u14'), ['u14']);
  const { name } = await homeOf('u14');
  await untilFound('', [name]);
  assert.deepEqual((await search('ash')).results.map(x => x.pyramid), ['u14']);

  await setAudience('u16', 'EVERYBODY');
  assert.deepEqual([await keys('u14'), await found('')], [['u14', 'u16'], [name]]);

  await send('POST', '/v1/pyramids/u14/notices', { title: 'Members only', on_home_page: true });
  await setAudience('u14', 'OWN_ACCOUNTS');
  const alone = await homeOf('u16');
  assert.deepEqual([alone.pyramid, alone.name, alone.notices, await keys('u16')], ['u16', 'Under 16', [], ['u16']]);
  assert.ok(!JSON.stringify([alone, await search(''), await search('ash')]).includes(name));
});
