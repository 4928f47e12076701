// A cup uses the league's teams and leaves their divisions alone. Other teams enter as guests.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { becomes, ClubLeague, refOf, season, startServer } from '../../support/league/club_league.mjs';

let cluster, server;
before(async () => ({ cluster, server } = await startServer('cup-teams')));
after(() => cluster.stop());

const newLeague = key => new ClubLeague(server, key).create();
const summary = ({ league, season: of, fixtures, relegated }) => ({ league, of, fixtures, relegated });
const hasLeft = async (x, team) => (await x.team(team)).relegated;

test("a cup's list, draw and removal leave a team's division and fixtures as they are", async () => {
  const x = await newLeague('calm');
  await becomes(async () => (await x.team('ash')).fixtures.length, 3);
  const earlier = summary(await x.team('ash'));
  await x.addCup(['ash', 'birch', 'fir', 'yew']);
  await x.draw(['ash fir', 'birch yew']);
  assert.equal((await x.team('ash', x.cup)).name, 'Ash');
  await x.op('DELETE', x.path(x.cup));
  await becomes(() => hasLeft(x, 'yew'), true);
  assert.deepEqual(summary(await x.team('ash')), earlier);
  assert.deepEqual(await x.teams(x.first), ['ash', 'birch', 'cedar', 'elm']);
  await x.addCup(['ash', 'birch', 'fir', 'yew']);
  await becomes(() => hasLeft(x, 'yew'), false);
});

test('a guest has a squad and an official, and keeps them when it joins a division', async () => {
  const x = await newLeague('guest');
  await x.addCup(['ash', 'birch', 'fir', 'yew']);
  const official = await x.official('yew');
  await server.must(official, 'POST', `/v1/leagues/${x.cup}/teams/yew/players`, { player: { name: 'Yan' } });
  const player = { player: { name: 'Intruder' } };
  assert.equal((await server.ask(official, 'POST', `/v1/leagues/${x.cup}/teams/ash/players`, player)).status, 403);
  await x.op('POST', `/v1/pyramids/guest/seasons/${season}/team-moves`, { team: 'yew', to_league: x.second });
  await x.op('DELETE', x.path(x.cup));
  await becomes(() => x.teams(x.cup), []);
  assert.deepEqual(await x.teams(x.second), ['fir', 'oak', 'yew']);
  assert.deepEqual((await x.team('yew')).squad.map(y => y.name), ['Yan']);
});

test('a guest stays while any cup lists it, and a division can list it', async () => {
  const x = await newLeague('two');
  await x.addCup(['ash', 'yew', 'pine', 'lime']);
  await x.addCup(['ash', 'yew', 'fir', 'oak'], { key: x.shield });
  await x.op('PATCH', x.path(x.cup, '/cup'), { teams: ['ash', 'yew', 'pine', 'lime', 'box'].map(refOf) });
  await becomes(async () => (await x.teams(x.cup)).includes('box'), true);
  await x.op('DELETE', x.path(x.cup));
  await becomes(() => hasLeft(x, 'pine'), true);
  await becomes(async () => (await x.team('yew')).league, x.shield);
  const third = { league_name: 'Division 3', teams: ['yew', 'pine'].map(refOf), start: '2024-09-01', end: '2024-10-01' };
  await x.op('POST', x.path('two.3', '/fixtures'), third);
  await becomes(() => x.teams('two.3'), ['yew', 'pine']);
});

test('a cup can have 256 guests', async () => {
  const x = await newLeague('large');
  await x.addCup(Array.from({ length: 256 }, (_, i) => `guest-${i}`), { dates: ['09-08'] });
  await becomes(async () => (await server.ask('op', 'GET', `/v1/leagues/${x.cup}/teams/guest-255`)).status, 200);
});

test('a renamed team has its new name in the cup', async () => {
  const x = await newLeague('names');
  await x.addCup(['ash', 'birch', 'fir', 'yew']);
  await x.op('PATCH', `/v1/leagues/${x.first}/teams/ash`, { name: 'Ash Rovers' });
  await x.op('PATCH', `/v1/leagues/${x.cup}/teams/fir`, { name: 'Fir Town' });
  await x.op('PATCH', `/v1/leagues/${x.cup}/teams/yew`, { name: 'Yew United' });
  const names = key => async () => (await x.op('GET', x.path(key, '/fixtures'))).teams.map(y => y.name);
  await becomes(names(x.cup), ['Ash Rovers', 'Birch', 'Fir Town', 'Yew United']);
  await becomes(names(x.second), ['Fir Town', 'Oak']);
});

test("a new division does not take a cup's key, or continue from it", async () => {
  const x = await newLeague('keys');
  await x.addCup(['ash', 'birch', 'fir', 'yew']);
  await x.addCup(['ash', 'birch', 'fir', 'oak'], { key: 'keys.3' });
  const { divisions } = await x.op('GET', '/v1/pyramids/keys/league');
  const adding = more => ({ divisions: [...divisions, { name: 'Division 3', tier: 3, ...more }] });
  const refused = await server.ask('op', 'PATCH', '/v1/pyramids/keys', adding({ league: x.cup }));
  assert.match(refused.text, /belongs to a cup/);
  const league = await x.op('PATCH', '/v1/pyramids/keys', adding({}));
  assert.deepEqual(league.divisions.map(y => y.league), ['keys.1', 'keys.2', 'keys.4']);
});

test('a rollover ignores an unfinished cup and its guests, unless one is placed', async () => {
  const x = await newLeague('next');
  await x.addCup(['ash', 'birch', 'pine', 'yew']);
  for (const key of [x.first, x.second])
    for (const { number } of await x.fixtures(key)) await x.result(key, number, number, 0);
  const placements = [{ name: 'Yew', to_league: x.second }];
  await x.op('POST', `/v1/pyramids/next/seasons/${season}/rollover`, {
    next_season: '2025-26',
    start: '2025-08-31',
    end: '2025-12-14',
    placements
  });
  assert.deepEqual(await x.teams(x.first), ['ash', 'birch', 'cedar', 'elm']);
  assert.deepEqual(await x.teams(x.second), ['fir', 'oak', 'yew']);
  assert.equal((await x.team('pine')).league, x.cup);
});
