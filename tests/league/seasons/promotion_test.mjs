// Teams that are barred from promotion, play-offs that parallel divisions share, and where relegated teams go.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { postImport } from '../../support/league/import_requests.mjs';
import { RankedLeague, year } from '../../support/league/ranked_league.mjs';
import { startServer } from '../../support/league/town_league.mjs';

let front, server;
before(async () => ({ front, server } = await startServer('promotion')));
after(() => front.stop());

const send = (method, path, body) => server.must('op', method, path, body);
const create = (key, divisions) => new RankedLeague(send, key).create(divisions, { separate_club_teams: true });

async function refusal(method, path, body) {
  const { status, text } = await server.ask('op', method, path, body);
  assert.ok(status >= 400 && status < 500, text);
  return JSON.parse(text).detail;
}

async function marks(league, number) {
  const { promoted, qualifiers, barred } = (await league.list(number)).promotion ?? {};
  return [promoted, qualifiers, barred].map(x => x?.join(' '));
}

const ladder = (one = 'park ash bay cove', two = 'reserves dale elm fen glen holt') => [
  { name: 'One', tier: 1, teams: one },
  { name: 'Two', tier: 2, teams: two, promotion: { to: 1, up: 1, down: 2, play_offs: 4 } }
];

const parallel = (shared_play_off, relegated_total) => [
  { name: 'One', tier: 1, teams: 'park ash bay cove', relegated_total },
  { name: 'North', tier: 2, teams: 'n1 n2 n3 n4', promotion: { to: 1, up: 1, down: 1, shared_play_off } },
  { name: 'South', tier: 2, teams: 's1 s2 s3 s4', promotion: { to: 1, up: 1, down: 1, shared_play_off } }
];
const cup = 10001;

test('behind barred champions, the runners-up go up and positions 3 to 6 play off', async () => {
  const league = await create('barred', ladder());
  await league.play(1, 2);
  await league.club('park', 'reserves');
  await league.expect(() => league.open(2), ['holt:elm', 'glen:fen', 'elm:holt', 'fen:glen']);
  assert.deepEqual(await marks(league, 2), ['dale', 'elm fen glen holt', 'reserves']);
  await league.win(2, 'holt>elm holt>elm fen>glen fen>glen fen>holt');
  await league.expect(() => marks(league, 2), ['dale fen', 'elm fen glen holt', 'reserves']);
  assert.deepEqual(await league.issues(), ['PROMOTION_PASSED_ON']);
  const forecast = await send('GET', `${league.at(2)}/forecast`);
  const isCertain = x => x.chances.promoted.proved === 'certain';
  assert.deepEqual(
    forecast.teams.filter(isCertain).map(x => x.team),
    ['Dale', 'Fen']
  );

  // A copy has the same play-offs, although its league has no clubs.
  const { text } = await server.ask('op', 'GET', `${league.at(2)}/fixtures.csv`);
  await postImport(server, Object.entries({ file: 'two.csv', into: 'copy.2', season: year }), text);
  await league.expect(() => marks(new RankedLeague(send, 'copy'), 2), ['dale fen', 'elm fen glen holt', 'reserves']);

  await send('POST', `${league.path}/seasons/${year}/rollover`, {});
  const { teams } = await send('GET', '/v1/leagues/barred.1/seasons/2026-27/fixtures');
  assert.deepEqual(
    teams.map(x => x.team),
    ['park', 'ash', 'dale', 'fen']
  );
});

test('a barred team in the play-off positions is skipped until its first team is relegated', async () => {
  const league = await create('skipped', ladder('ash bay cove park', 'dale elm reserves fen glen holt'));
  await league.club('park', 'reserves');
  await league.play(2);
  await league.expect(() => marks(league, 2), ['dale', 'elm fen glen holt', 'reserves']);
  await league.play(1);
  await league.expect(() => league.open(2), ['glen:elm', 'fen:reserves', 'elm:glen', 'reserves:fen']);
});

test('after the play-offs, a bar promotes the beaten finalist and not a semi-finalist', async () => {
  const league = await create('late', ladder());
  await league.play(1, 2);
  await league.win(2, 'dale>glen dale>glen fen>elm fen>elm dale>fen');
  await league.club('park', 'reserves');
  await league.expect(() => marks(league, 2), ['dale fen', 'dale elm fen glen', 'reserves']);
  assert.deepEqual(await league.moves(), ['bay RELEGATED 2', 'cove RELEGATED 2', 'dale PROMOTED 1', 'fen PROMOTED 1']);
});

test('the runners-up of two divisions play off, and the relegated teams fill the gaps', async () => {
  const league = await create('pair', parallel(1, 3));
  await league.play(1, 2, 3);
  await league.expect(() => league.open(cup), ['n2:s2']);
  assert.equal((await league.list(cup)).fixtures[0].date, '2025-10-19');
  const rollover = `${league.path}/seasons/${year}/rollover`;
  assert.match(await refusal('POST', rollover, {}), /play-off for a place in One has not been decided/u);

  const correct = (division, home, away, score) => send('PUT', `${league.at(division)}/results`, { home, away, score });
  await correct(3, 's2', 's3', { home: 0, away: 1 });
  await league.expect(() => league.open(cup), ['n2:s3']);
  await league.win(cup, 's3>n2');
  await league.expect(() => marks(league, 3), ['s1 s3', 's3', '']);
  const promoted = ['n1 PROMOTED 1', 's1 PROMOTED 1', 's3 PROMOTED 1'];
  assert.deepEqual(await league.moves(), ['ash RELEGATED 3', 'bay RELEGATED 2', 'cove RELEGATED 3', ...promoted]);
  const placements = [{ from_league: 'pair.1', team: 'ash', to_league: 'pair.2' }];
  assert.deepEqual(await league.moves(placements), [
    'ash RELEGATED 2',
    'bay RELEGATED 3',
    'cove RELEGATED 3',
    ...promoted
  ]);
  assert.deepEqual(await league.issues(placements), []);

  await correct(2, 'n2', 'n3', { home: 0, away: 1 });
  await league.expect(() => league.issues(), ['PLAY_OFF_OUT_OF_DATE']);
  await send('POST', rollover, { placements });
  const again = { home: 'n2', away: 's3', score: { home: 0, away: 1 } };
  await league.expect(async () => (await server.ask('op', 'PUT', `${league.at(cup)}/results`, again)).status, 409);
});

test('two teams from each division play off, and a late bar promotes the finalist', async () => {
  const league = await create('four', parallel(2, 3));
  await league.play(1, 2, 3);
  await league.expect(async () => (await league.open(cup)).sort(), ['n2:s3', 'n3:s2', 's2:n3', 's3:n2']);
  await league.win(cup, 's3>n2 s3>n2 s2>n3 s2>n3 s2>s3');
  await league.club('park', 'n1');
  await league.expect(() => marks(league, 3), ['s1 s2 s3', 's2 s3', '']);
  assert.deepEqual((await league.moves()).slice(3), ['s1 PROMOTED 1', 's2 PROMOTED 1', 's3 PROMOTED 1']);
});

test('an unplayed play-off comes and goes with its setting, and an unfilled place is flagged', async () => {
  const league = await create('late-setting', parallel(0, 3));
  await league.play(1, 2, 3);
  assert.deepEqual(await league.issues(), ['PROMOTION_PLACE_UNFILLED']);
  assert.deepEqual(
    await league.issues([{ from_league: 'late-setting.1', team: 'ash', to_league: 'late-setting.1' }]),
    []
  );
  await league.club('park', 's2');
  await league.describe(parallel(1, 3));
  await league.expect(() => league.open(cup), ['n2:s3']);
  await league.describe(parallel(0, 0));
  await league.expect(() => league.open(cup), []);
  assert.deepEqual(await league.issues(), []);

  const { divisions } = await send('GET', `${league.path}/league`);
  const refused = (north, south) =>
    refusal('PATCH', league.path, {
      divisions: divisions.map((x, i) => (i ? { ...x, promotion: { ...x.promotion, ...[north, south][i - 1] } } : x))
    });
  assert.match(await refused({ shared_play_off: 1 }, {}), /No other division shares a play-off with North/u);
  assert.match(await refused({ shared_play_off: 1, play_offs: 2 }, { shared_play_off: 1 }), /own play-offs/u);
  assert.match(await refused({ shared_play_off: 5 }, { shared_play_off: 1 }), /at most 4 teams/u);
});

test('visitors get no more of a shared play-off than of its least public division', async () => {
  const league = await create('kids', parallel(1, 3));
  const choose = (number, published) =>
    send('PATCH', '/v1/leagues/kids.1/rules', {
      disclosure: { competitions: [{ league: `kids.${number}`, published }] }
    });
  /** What a visitor gets of the fixture list, and what the list of competitions says. */
  const seen = async () => {
    const { status, text } = await server.ask(undefined, 'GET', `${league.at(cup)}/fixtures`);
    const { leagues } = JSON.parse((await server.ask(undefined, 'GET', '/v1/leagues')).text);
    const listed = leagues.find(x => x.league === `kids.${cup}`);
    const match = status === 200 && JSON.parse(text).fixtures[0];
    return [match ? (match.score ? 'score' : 'fixture') : 'refused', listed ? listed.published : 'unlisted'];
  };
  const isExported = async () => (await front.run('', 'export', '--public', '-')).output.includes(`kids.${cup}/`);
  await league.play(1, 2, 3);
  await league.win(cup, 's2>n2');

  await choose(1, 'NOT_PUBLISHED');
  await league.expect(seen, ['score', 'FIXTURES_AND_RESULTS']);
  assert.ok(await isExported());
  await choose(2, 'FIXTURES_ONLY');
  await choose(cup, 'FIXTURES_AND_RESULTS');
  await league.expect(seen, ['fixture', 'FIXTURES_ONLY']);
  await choose(3, 'NOT_PUBLISHED');
  await league.expect(seen, ['refused', 'unlisted']);
  assert.ok(!(await isExported()));

  // A play-off that has been played outlives its setting.
  await choose(cup, 'NOT_CHOSEN');
  await league.describe(parallel(0, 0));
  await league.expect(seen, ['refused', 'unlisted']);
  await choose(cup, 'FIXTURES_AND_RESULTS');
  await league.expect(seen, ['score', 'FIXTURES_AND_RESULTS']);
});

test('after the undo of a rollover, a corrected play-off promotes the other team', async () => {
  const league = await create('again', parallel(1, 3));
  await league.play(1, 2, 3);
  await league.win(cup, 's2>n2');
  const rollover = `${league.path}/seasons/${year}/rollover`;
  const isLocked = async () => Boolean((await league.list(cup)).next_season);
  await send('POST', rollover, {});
  await league.expect(isLocked, true);
  await send('POST', `${rollover}/undo`, {});
  await league.expect(isLocked, false);
  await send('PUT', `${league.at(cup)}/results`, { home: 'n2', away: 's2', score: { home: 1, away: 0 } });
  await league.expect(() => marks(league, 2), ['n1 n2', 'n2', '']);
  await send('POST', rollover, {});
  const { teams } = await send('GET', '/v1/leagues/again.1/seasons/2026-27/fixtures');
  assert.deepEqual(teams.map(x => x.team).sort(), ['n1', 'n2', 'park', 's1']);
});

test('a joined division cannot share a play-off until its next season', async () => {
  const host = await create('host', [{ name: 'Top', tier: 1, teams: 'oak yew' }]);
  await create('guest', parallel(1, 3));
  const { divisions } = await send('POST', `${host.path}/joined-leagues`, { joining: 'guest' });
  assert.ok((await host.preview()).issues.some(x => /No play-off for a place in One counts/u.test(x.text)));
  const sharing = shared_play_off => ({
    divisions: divisions.map(x => (x.promotion ? { ...x, promotion: { ...x.promotion, shared_play_off } } : x))
  });
  await send('PATCH', host.path, sharing(0));
  assert.match(await refusal('PATCH', host.path, sharing(1)), /North cannot share a play-off this season/u);
});

test('after the undo of a rollover, the table shows the places that the next attempt will use', async () => {
  const places = count => [
    { name: 'One', tier: 1, teams: 'ash bay cove' },
    { name: 'Two', tier: 2, teams: 'dale elm fen', promotion: { to: 1, up: count, down: count } }
  ];
  const league = await create('changed', places(1));
  await league.play(1, 2);
  await send('POST', `${league.path}/seasons/${year}/rollover`, {});
  await league.describe(places(2));
  await send('POST', `${league.path}/seasons/${year}/rollover/undo`, {});
  await league.expect(
    async () => [(await league.list(1)).rules.relegated, (await league.list(2)).rules.promoted],
    [2, 2]
  );
  assert.deepEqual(await league.moves(), ['bay RELEGATED 2', 'cove RELEGATED 2', 'dale PROMOTED 1', 'elm PROMOTED 1']);
});

/** Every team beats those after it, and `team` withdraws before the last match, with its results standing. */
async function playWithout(league, team) {
  const { fixtures } = await league.list(2);
  const enter = ({ number }) => send('POST', `${league.at(2)}/results`, { number, score: { home: 1, away: 0 } });
  const last = fixtures.findLast(x => ![x.home, x.away].includes(team));
  for (const x of fixtures.filter(y => y !== last)) await enter(x);
  await send('POST', `${league.at(2)}/withdrawals`, { team, results_stand: true });
  await enter(last);
}

test('a team that has withdrawn takes neither a promotion place nor one in the play-offs', async () => {
  for (const [team, ties] of [
    ['cray', ['holt:elm', 'glen:fen']],
    ['fen', ['holt:dale', 'glen:elm']]
  ]) {
    const league = await create(`without-${team}`, ladder(undefined, 'cray dale elm fen glen holt'));
    await playWithout(league, team);
    await league.expect(async () => (await league.open(2)).slice(0, 2), ties);
  }
});

test('play-offs shrink if too few teams are left for them', async () => {
  const league = await create('shrunk', ladder(undefined, 'cray dale elm fen glen'));
  await league.play(1);
  await playWithout(league, 'elm');
  await league.expect(() => league.open(2), ['dale:fen']);
  await league.win(2, 'fen>dale');
  const promoted = async () => (await league.moves()).filter(x => x.includes('PROMOTED'));
  await league.expect(() => promoted().catch(String), ['cray PROMOTED 1', 'fen PROMOTED 1']);
});

test("a withdrawn team's place does not pass to a team in the relegation positions", async () => {
  const three = { name: 'Three', tier: 3, teams: 'ivy lark moor', promotion: { to: 2, up: 1, down: 1 } };
  const league = await create('lowest', [...ladder(undefined, 'cray dale elm fen glen holt'), three]);
  await league.expect(async () => (await league.list(2)).rules.relegated, 1);
  await playWithout(league, 'elm');
  await league.expect(() => league.open(2), ['dale:fen']);
});

test("a shared play-off's place passes on when its winners top a reopened table", async () => {
  const league = await create('reopened', parallel(1));
  await league.play(1, 2, 3);
  await league.win(cup, 'n2>s2');
  const promoted = async () => [(await marks(league, 2))[0], (await marks(league, 3))[0]];
  await league.expect(promoted, ['n1 n2', 's1']);
  await send('DELETE', `${league.at(2)}/results/6`);
  await send('PUT', `${league.at(2)}/results`, { number: 1, score: { home: 0, away: 1 } });
  await league.expect(promoted, ['n2', 's1 s2']);
});
