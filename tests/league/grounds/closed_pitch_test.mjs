// Closing or removing one pitch: its matches change pitch, then kick-off time, then date.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { RealFront } from '../../support/front/real_front.mjs';
import { parkLeague, pitches, slotsIn, sunday } from '../../support/league/park_league.mjs';
import { password, Server } from '../../support/league/privacy_league.mjs';

const front = new RealFront('closed-pitch');
const [one, two, three] = pitches;
let server;
let leagues = 0;

const api = (...request) => server.must('op', ...request);
const makeLeague = (...more) => parkLeague(api, `park${++leagues}`, ...more);
const closure = (pitch, first = 0, last = 3) => ({ pitch, dates: { start: sunday(first), end: sunday(last) } });
const close = (league, ...closures) => api('PATCH', league.ground, { ground: { closed_pitches: closures } });
const clashesOf = async league => (await api('GET', league.season)).clashes.map(x => `${x.kind} ${x.subject}`);

/** Finds new dates and saves them. Gives the slots afterwards. */
async function rearrange(league) {
  const { change, problems } = await api('POST', `${league.season}/rearrangement`, {});
  assert.deepEqual(problems, []);
  await api('POST', `${league.season}/changes`, { divisions: change.divisions });
  const season = await api('GET', league.season);
  assert.deepEqual(season.clashes, []);
  return slotsIn(season);
}

/** A cup whose first round is one tie at the Park, between teams that have no other matches. */
async function addCup(league, pitch, dates = [sunday(0)]) {
  const path = `/v1/leagues/${league.key}.101/seasons/2099-00`;
  const teams = ['ash', 'bay', 'cob'].slice(0, dates.length + 1).map(team => ({ team, name: team }));
  const rounds = dates.map(date => ({ dates: [date], time: '10:30', ground: 'Park' }));
  await api('POST', `${path}/cup`, { league_name: 'Cup', teams, format: { rounds } });
  await api('POST', `${path}/cup/draws`, { seed: 1 });
  if (pitch) await api('PATCH', `${path}/fixtures/1`, { pitch });
}

before(async () => {
  await front.start();
  server = new Server(front.base);
  const code = /first\/(\S+)/u.exec(await front.firstLink())[1];
  await server.must(undefined, 'POST', '/v1/first-account', { code, account: 'op', name: 'Op', password });
  await server.signIn('op');
});

after(() => front.stop());

test('a match changes pitch if it can, else its date, and the others stay', async () => {
  const league = await makeLeague([
    [0, three],
    [0, one],
    [3, three],
    [3, one],
    [3, two],
    [5, three]
  ]);
  await close(league, closure('pitch 3'));
  assert.deepEqual(await clashesOf(league), Array(2).fill('GROUND_CLOSED Park, Pitch 3'));
  assert.deepEqual(await rearrange(league), [
    '0 10:30 Pitch 2',
    '0 10:30 Pitch 1',
    '4 10:30 Pitch 3',
    '3 10:30 Pitch 1',
    '3 10:30 Pitch 2',
    '5 10:30 Pitch 3'
  ]);
});

test('a later kick-off comes before another date, and a match on any pitch gives way', async () => {
  const league = await makeLeague(
    [
      [0, ''],
      [0, one],
      [0, two]
    ],
    ['10:30', '14:00']
  );
  await close(league, closure(three));
  assert.deepEqual(await clashesOf(league), ['PITCH_CLASH Park']);
  assert.deepEqual(await rearrange(league), ['0 14:00 Pitch 1', '0 10:30 Pitch 1', '0 10:30 Pitch 2']);
});

test('a cup tie does not take an open pitch from a league match, unless the cup would be held up', async () => {
  for (const [pitch, dates, expected] of [
    [three, undefined, ['0 10:30 Pitch 1', '0 10:30 Pitch 2', '1 10:30 Pitch 1']],
    ['', undefined, ['0 10:30 Pitch 1', '0 10:30 Pitch 2', '1 10:30 Pitch 1']],
    [three, [sunday(0), sunday(1)], ['1 10:30 Pitch 1', '0 10:30 Pitch 2', '0 10:30 Pitch 1']]
  ]) {
    const league = await makeLeague([
      [0, one],
      [0, two]
    ]);
    await addCup(league, pitch, dates);
    await close(league, closure(three));
    assert.deepEqual(await rearrange(league), expected);
  }
});

test('a postponed cup tie takes the pitch of a league match only if no other is free', async () => {
  for (const [taken, expected] of [
    [
      [one, two],
      ['1 10:30 Pitch 1', '1 10:30 Pitch 2', '1 10:30 Pitch 3']
    ],
    [pitches, ['2 10:30 Pitch 1', '1 10:30 Pitch 2', '1 10:30 Pitch 3', '1 10:30 Pitch 1']]
  ]) {
    const league = await makeLeague(taken.map(pitch => [1, pitch]));
    await addCup(league, one);
    await api('POST', `${league.season}/changes`, {
      divisions: [{ league: `${league.key}.101`, matches: [{ number: 1, postpone: true }] }],
      close: [{ start: sunday(0) }]
    });
    assert.deepEqual(await rearrange(league), expected);
  }
});

test('a removed pitch loses its matches and its closures', async () => {
  const league = await makeLeague([
    [0, three],
    [0, one],
    [1, two],
    [1, ''],
    [2, '2']
  ]);
  await close(league, closure(three, 8, 9));
  const ground = await api('PATCH', league.ground, { ground: { pitches: [one, two] } });
  assert.deepEqual(ground.closed_pitches, []);
  assert.deepEqual(await clashesOf(league), ['GROUND_CLOSED Park, Pitch 3']);
  assert.deepEqual(await rearrange(league), [
    '0 10:30 Pitch 2',
    '0 10:30 Pitch 1',
    '1 10:30 Pitch 2',
    '1 10:30',
    '2 10:30 2'
  ]);
});

test('a club closes a pitch for everybody, and closing them all closes the ground', async () => {
  const league = await makeLeague([
    [0, one],
    [0, two]
  ]);
  const days = [{ from: sunday(0), pitch: two }];
  await api('PUT', `/v1/leagues/${league.key}.1/seasons/2099-00/teams/home1/closed-days`, { days });
  assert.deepEqual(await rearrange(league), ['0 10:30 Pitch 1', '0 10:30 Pitch 3']);
  const moved = await api('PATCH', `/v1/leagues/${league.key}.1/seasons/2099-00/fixtures/1`, { pitch: two });
  assert.match(moved.warnings[0].text, /^Park, Pitch 2 is closed on/u);
  await close(league, closure(one), closure(three));
  assert.deepEqual(await clashesOf(league), ['GROUND_CLOSED Park']);
});

test('a closure needs a pitch and dates, is in the history and can be undone', async () => {
  const league = await makeLeague([[0, three]]);
  for (const wrong of [closure('Top'), closure(''), closure(one, 3, 0), { pitch: one }])
    assert.equal((await server.ask('op', 'PATCH', league.ground, { ground: { closed_pitches: [wrong] } })).status, 422);
  await close(league, closure(three));
  const entry = await eventually(async () => {
    const { entries } = await api('GET', `${league.season}/history`);
    return entries.find(x => /Pitch 3 \(1 November/u.test(JSON.stringify(x)));
  }, 'the history entry');
  await api(entry.undo.method, entry.undo.path, JSON.parse(entry.undo.body));
  assert.deepEqual(await clashesOf(league), []);
});

test('a draft for next season uses only the open pitches', async () => {
  const league = await makeLeague([
    [0, one],
    [0, two],
    [0, three]
  ]);
  await close(league, closure(one, 52, 54), closure(three, 52, 53));
  const { divisions } = await api('GET', league.season);
  const draft = await api('POST', `/v1/pyramids/${league.key}/seasons/2100-01/draft`, {
    calendar: { start: sunday(52), end: sunday(55), days: [{ weekday: 7, kick_offs: ['10:30'] }] },
    divisions: divisions.map(x => ({ league: x.division.league, name: x.division.name, teams: x.list.teams }))
  });
  assert.deepEqual([draft.problems, draft.warnings], [[], []]);
  const early = draft.lists.flatMap(x => x.fixtures).filter(x => x.home.startsWith('home') && x.date <= sunday(53));
  assert.ok(early.every(x => x.pitch === two));
});

test('a list that is mended from written rules counts only the open pitches', async () => {
  const league = await makeLeague([
    [0, three],
    [0, one],
    [0, two],
    [1, three]
  ]);
  await close(league, closure(three));
  const wishes = `days: Sunday 10:30\nfrom: ${sunday(0)}\nuntil: ${sunday(20)}`;
  for (const division of [1, 4]) {
    const path = `/v1/leagues/${league.key}.${division}/seasons/2099-00/fixtures`;
    await api('POST', path, (await api('POST', `${path}/draft`, { wishes, seconds: 1 })).list);
  }
  assert.deepEqual(await clashesOf(league), []);
});

test('the preview of an import warns about a closed pitch', async () => {
  const league = await makeLeague([[5, three]]);
  await close(league, closure(three));
  const reply = await fetch(`${front.base}/v1/imports?file=a.csv&into=${league.key}.1&season=2099-00&preview=true`, {
    method: 'POST',
    headers: { 'Content-Type': 'text/csv', Authorization: `Bearer ${server.tokens.op}` },
    body: `Date,Time,Home,Away\n${sunday(1)},10:30,home1,away1\n`
  });
  assert.match((await reply.json()).notes.join(), /Park, Pitch 3 is closed on/u);
});

const atTimes = (times, first = 0, last = 3) => ({ start: sunday(first), end: sunday(last), times });
const closeGround = (league, times, ...weeks) =>
  api('PATCH', league.ground, { ground: { closed: [atTimes(times, ...weeks)] } });

test('a closure applies only on its weekdays, and to matches that would not be over by its time', async () => {
  const league = await makeLeague([[1, one]], ['10:30', '09:00']);
  for (const [times, expected] of [
    [{ weekdays: [1, 2, 6] }, []],
    [{ weekdays: [2, 7] }, ['GROUND_CLOSED Park']],
    [{ from_time: '12:30' }, []],
    [{ weekdays: [2], from_time: '10:00' }, []],
    [{ weekdays: [7], from_time: '12:29' }, ['GROUND_CLOSED Park']]
  ]) {
    await closeGround(league, times);
    assert.deepEqual(await clashesOf(league), expected, JSON.stringify(times));
  }
  assert.match((await api('GET', league.season)).clashes[0].text, /^Park is closed from 12:29 on/u);
  await eventually(async () => {
    const { entries } = await api('GET', `${league.season}/history`);
    return /22 November on Sundays from 12:29/u.test(JSON.stringify(entries[0]));
  }, 'the history entry');
  assert.deepEqual(await rearrange(league), ['1 09:00 Pitch 1']);
  await closeGround(league, { weekdays: [7], from_time: '10:00' });
  assert.deepEqual(await rearrange(league), ['4 10:30 Pitch 1']);
});

test('pitches that close early still take the matches that end in time', async () => {
  const league = await makeLeague([
    [0, ''],
    [0, ''],
    [0, '']
  ]);
  const move = (division, time) =>
    api('PATCH', `/v1/leagues/${league.key}.${division}/seasons/2099-00/fixtures/1`, { time });
  await close(league, { pitch: one, dates: atTimes({ from_time: '12:30' }) });
  const days = [{ from: sunday(0), pitch: two, times: { weekdays: [7], from_time: '12:30' } }];
  await api('PUT', `/v1/leagues/${league.key}.1/seasons/2099-00/teams/home1/closed-days`, { days });
  await move(1, '11:00');
  assert.deepEqual(await clashesOf(league), []);
  assert.deepEqual((await api('POST', `${league.season}/rearrangement`, {})).matches, []);
  await move(2, '11:30');
  assert.deepEqual(await clashesOf(league), ['PITCH_CLASH Park']);
  assert.deepEqual(await rearrange(league), ['0 11:00', '0 10:30 Pitch 1', '0 10:30']);
});

test('drafts keep to the hours in which a ground is open', async () => {
  const league = await makeLeague([
    [0, one],
    [0, two],
    [1, three]
  ]);
  const { divisions } = await api('GET', league.season);
  const dates = atTimes({ weekdays: [7], from_time: '13:00' }, 52, 55);
  await close(league, { pitch: one, dates }, { pitch: two, dates });
  await closeGround(league, { from_time: '15:00' }, 52, 55);
  const draft = await api('POST', `/v1/pyramids/${league.key}/seasons/2100-01/draft`, {
    calendar: { start: sunday(52), end: sunday(53), days: [{ weekday: 7, kick_offs: ['14:00', '12:00', '11:00'] }] },
    divisions: divisions.map(x => ({ league: x.division.league, name: x.division.name, teams: x.list.teams }))
  });
  assert.deepEqual([draft.problems, draft.warnings], [[], []]);
  const atPark = draft.lists.flatMap(x => x.fixtures).filter(x => x.home.startsWith('home'));
  assert.equal(atPark.length, 3);
  for (const x of atPark) assert.match(`${x.time} ${x.pitch}`, /^(11:00 Pitch .|12:00 Pitch 3)$/u);

  const wishes = `days: Sunday 10:30\nfrom: ${sunday(0)}\nuntil: ${sunday(20)}`;
  const path = `/v1/leagues/${league.key}.1/seasons/2099-00/fixtures/draft`;
  for (const [from_time, stays] of [
    ['12:30', true],
    ['12:00', false]
  ]) {
    await closeGround(league, { weekdays: [7], from_time });
    const { list } = await api('POST', path, { wishes, seconds: 1 });
    assert.equal(list.fixtures.find(x => x.home === 'home1').date <= sunday(3), stays, from_time);
  }
});

test('weekdays and times are checked, and only closures can have them', async () => {
  const league = await makeLeague([[0, one]]);
  const statusOf = async (...request) => (await server.ask('op', ...request)).status;
  const closedDays = `/v1/leagues/${league.key}.1/seasons/2099-00/teams/home1/closed-days`;
  for (const times of [{ weekdays: [0] }, { weekdays: [7, 7] }, { weekdays: [2] }, { from_time: '24:00' }]) {
    const ground = { closed: [{ start: sunday(0), times }] };
    assert.equal(await statusOf('PATCH', league.ground, { ground }), 422, JSON.stringify(times));
    assert.equal(await statusOf('PUT', closedDays, { days: [{ from: sunday(0), times }] }), 422, JSON.stringify(times));
  }
  const calendar = { ...(await api('GET', `${league.season}/calendar`)), closed: [atTimes({ weekdays: [7] })] };
  assert.equal(await statusOf('PUT', `${league.season}/calendar`, { calendar }), 422);
});
