// Referees' unavailable dates, and what the league learns about a matchday.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { becomes, season, startServer } from '../../support/league/club_league.mjs';
import { OfficialsLeague } from '../../support/league/officials_league.mjs';

let cluster, server;
before(async () => ({ cluster, server } = await startServer('availability')));
after(() => cluster.stop());

async function newLeague(key) {
  const x = await new OfficialsLeague(server, key).create();
  await x.withKickOffs();
  for (const division of [x.first, x.second]) await x.setRules(division, { referees: true });
  return { x, rita: await x.referee('Rita') };
}

const single = start => ({ start, end: '' });
const kinds = clashes => clashes.map(x => x.kind);

test('dates are sorted and merged, and a bad or outdated list changes nothing', async () => {
  const { x, rita } = await newLeague('merge');
  const put = body => server.ask(rita, 'PUT', x.availabilityPath(rita), body);
  const get = () => server.must(rita, 'GET', x.availabilityPath(rita));
  const { revision } = await get();
  const unavailable = [
    { start: '2024-10-05', end: '2024-10-20' },
    single('2024-10-07'),
    single('2024-09-01'),
    { start: '2024-10-01', end: '2024-10-05' }
  ];
  assert.equal((await put({ unavailable, revision })).status, 200);
  assert.equal((await put({ unavailable: [], revision })).status, 409);
  for (const bad of [[single('2024-02-30')], [{ start: '2024-10-02', end: '2024-10-01' }], Array(129).fill(single('2024-10-01'))])
    assert.equal((await put({ unavailable: bad })).status, 422);
  assert.deepEqual((await get()).unavailable, [single('2024-09-01'), { start: '2024-10-01', end: '2024-10-20' }]);
});

test('only the referee and the league can read or change the dates', async () => {
  const { x, rita } = await newLeague('secret');
  const body = { unavailable: [single('2024-09-15')] };
  await x.op('PUT', x.availabilityPath(rita), body);
  const club = await x.official('ash');
  for (const who of [await x.referee('Sam'), club, undefined])
    for (const request of [
      ['GET', x.availabilityPath(rita)],
      ['PUT', x.availabilityPath(rita), body],
      ['GET', '/v1/pyramids/secret/availability'],
      ['GET', `/v1/pyramids/secret/seasons/${season}/matchdays/2024-09-15`]
    ])
      assert.equal((await server.ask(who, ...request)).status, who ? 403 : 401, `${who} ${request[1]}`);
  const elsewhere = x.availabilityPath(rita).replace('/secret/', '/other/');
  assert.equal((await server.ask(rita, 'PUT', elsewhere, body)).status, 422);
  await x.appoint(x.first, 1, rita);
  const request = { team: 'ash', number: 1, date: '2024-09-15' };
  const { warnings } = await server.must(club, 'POST', x.path(x.first, '/requests'), request);
  assert.deepEqual([...new Set(kinds(warnings))], ['TEAM_CLASH']);
});

test('appointing an unavailable referee, or moving their match to such a date, gives a warning', async () => {
  const { x, rita } = await newLeague('warn');
  await x.withCup();
  await x.cupFollows('referees');
  const unavailable = [{ start: '2024-09-07', end: '2024-09-10' }];
  await server.must(rita, 'PUT', x.availabilityPath(rita), { unavailable });
  assert.deepEqual((await x.appoint(x.first, 2, rita)).warnings, []);
  const [moved] = (await x.move(x.first, 2, { date: '2024-09-10' })).warnings;
  assert.match(moved.text, /^Rita is unavailable on .*Cedar v Elm/);
  assert.deepEqual(kinds((await x.appoint(x.cup, 1, rita)).warnings), ['REFEREE_UNAVAILABLE']);
  await x.answer(x.cup, 1, rita, false);
  await x.result(x.first, 2, 1, 0);
  assert.deepEqual((await x.leagueSeason()).clashes, []);
});

test('a matchday has the overlaps across competitions, and the unavailable referees', async () => {
  const { x, rita } = await newLeague('day');
  await x.withCup();
  await x.move(x.cup, 2, { date: '2024-09-01', time: '12:15', ground: 'Mill Lane' });
  await x.op('PUT', x.availabilityPath(rita), { unavailable: [single('2024-09-01')] });
  const { matches, unavailable } = await x.leagueSeason('/matchdays/2024-09-01');
  assert.deepEqual(unavailable, [rita]);
  assert.deepEqual(matches, [
    { league: x.first, number: 1, ground: '', overlaps: [1, 2] },
    { league: x.second, number: 1, ground: '', overlaps: [0, 2] },
    { league: x.cup, number: 2, ground: 'Mill Lane', overlaps: [0, 1, 3] },
    { league: x.first, number: 2, ground: '', overlaps: [2] }
  ]);
  assert.equal((await server.ask('op', 'GET', `/v1/pyramids/day/seasons/${season}/matchdays/soon`)).status, 422);
});

test('the league knows everyone who has declined a match, until it is rearranged', async () => {
  const { x, rita } = await newLeague('declined');
  const sam = await x.referee('Sam');
  const declined = async () => (await x.leagueSeason()).divisions[0].declined.map(y => y.account);
  for (const account of [rita, sam]) {
    await x.appoint(x.first, 1, account);
    await x.answer(x.first, 1, account, false);
  }
  assert.deepEqual(await declined(), [rita, sam]);
  assert.deepEqual((await x.desk(x.first, '?team=ash')).declined, []);
  await x.answer(x.first, 1, sam, true);
  assert.deepEqual(await declined(), [rita]);
  await x.move(x.first, 1, { date: '2024-10-06' });
  await becomes(declined, []);
});

test('the history shows a change of dates and undoes it', async () => {
  const { x, rita } = await newLeague('undo');
  await x.op('PUT', x.availabilityPath(rita), { unavailable: [single('2024-09-15')] });
  const [entry] = (await x.leagueSeason('/history?kinds=AVAILABILITY')).entries;
  assert.equal(entry.text, 'The availability of Rita was changed');
  assert.deepEqual(entry.details, ['Unavailable: none → 15 September']);
  await x.op('GET', x.path(x.first, '/changes'));
  await x.op(entry.undo.method, entry.undo.path, JSON.parse(entry.undo.body));
  assert.deepEqual((await x.op('GET', '/v1/pyramids/undo/availability')).referees, []);
});

test("a referee's dates count in the league that theirs has joined", async () => {
  const { x } = await newLeague('host');
  const guest = new OfficialsLeague(server, 'guest');
  await guest.addDivision('guest', ['pine larch 09-15']);
  const sam = await guest.referee('Sam');
  await server.must(sam, 'PUT', guest.availabilityPath(sam), { unavailable: [single('2024-09-01')] });
  await x.op('POST', '/v1/pyramids/host/joined-leagues', { joining: 'guest' });
  assert.deepEqual(kinds((await x.appoint(x.first, 1, sam)).warnings), ['REFEREE_UNAVAILABLE']);
});
