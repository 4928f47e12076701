// Drafts and rearrangements are ready to send, and sending them does what they showed.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { RealFront } from '../../support/front/real_front.mjs';

const front = new RealFront('scheduling');
const password = 'a whole sentence';
const season = '/v1/pyramids/town/seasons/2099-00';
const calendar = {
  start: '2099-09-06',
  end: '2100-04-25',
  days: [{ weekday: 7, kick_offs: ['10:30'] }],
  closed: [{ start: '2099-12-20', end: '2100-01-10' }]
};
const teams = letter =>
  [1, 2, 3, 4, 5, 6].map(n => ({ team: letter + n, name: `Team ${letter}${n}` }));
const grounds = [
  { ground_id: 'park', name: 'Park', teams: ['a1', 'b1'] },
  { ground_id: 'rec', name: 'Rec', pitches: ['Top', 'Low'], teams: ['a2', 'a3', 'b2', 'b3'] }
];
let token;

function request(method, target, body) {
  return eventually(async () => {
    const reply = await fetch(front.base + target, {
      method,
      headers: {
        'Content-Type': 'application/json',
        ...(token && { Authorization: `Bearer ${token}` })
      },
      body: body && JSON.stringify(body)
    });
    return reply.status !== 429 && reply;
  }, 'the rate limit');
}

async function ask(method, target, body) {
  const reply = await request(method, target, body);
  const answer = await reply.json();
  assert.ok(reply.ok, `${method} ${target}: ${JSON.stringify(answer)}`);
  return answer;
}

const fixturesOf = league => `/v1/leagues/${league}/seasons/2099-00/fixtures`;

async function allMatches() {
  const whole = await ask('GET', season);
  assert.deepEqual(whole.clashes, []);
  return whole.divisions.flatMap(x => x.list.fixtures);
}

/** The matches of `now` that differ from those at the same place in `earlier`. */
const changed = (earlier, now) =>
  now.filter((x, i) => JSON.stringify(x) !== JSON.stringify(earlier[i]));

before(async () => {
  await front.start();
  const code = /first\/(\S+)/.exec(await front.firstLink())[1];
  await ask('POST', '/v1/first-account', { code, account: 'erika', name: 'Erika', password });
  token = (await ask('POST', '/v1/accounts/erika/tokens', { password })).token;
});

after(() => front.stop());

test('a league is drafted before it exists, and its lists are accepted as they are', async () => {
  const divisions = [
    { league: 'town.1', name: 'Division A', teams: teams('a') },
    { league: 'town.2', name: 'Division B', teams: teams('b') }
  ];
  const body = { new_league: true, divisions, grounds, calendar };
  const short = await request('POST', season + '/draft', {
    ...body,
    calendar: { ...calendar, end: '2099-10-04' }
  });
  assert.equal(short.status, 422);
  const draft = await ask('POST', season + '/draft', body);
  assert.deepEqual([draft.problems, draft.warnings], [[], []]);
  for (const ground of grounds) await ask('POST', '/v1/pyramids/town/grounds', ground);
  for (const list of draft.lists) await ask('POST', fixturesOf(list.league), list);
  assert.equal((await allMatches()).length, 60);
});

test('a calendar is proposed from the fixtures, and next season has it a year later', async () => {
  const proposed = await ask('GET', season + '/calendar/proposal');
  assert.deepEqual([proposed.start, proposed.days], [calendar.start, calendar.days]);
  await ask('PUT', season + '/calendar', { calendar });
  const next = await ask('GET', '/v1/pyramids/town/seasons/2100-01/calendar/proposal');
  assert.deepEqual([next.start, next.closed[0].start], ['2100-09-05', '2100-12-19']);
});

test('a rearrangement changes exactly the matches that it shows', async () => {
  const closed = [...calendar.closed, { start: calendar.start }];
  const earlier = await allMatches();
  await ask('PUT', season + '/calendar', { calendar: { ...calendar, closed } });
  const found = await ask('POST', season + '/rearrangement', {});
  assert.equal(found.matches.length, 6);
  await ask('POST', season + '/changes', found.change);
  assert.deepEqual(
    changed(earlier, await allMatches()),
    found.matches.map(x => x.after)
  );
});

test('mending one division keeps to the stored calendar and the other division', async () => {
  const match = (await allMatches()).find(x => x.home === 'a1' && x.date > '2099-10');
  await ask('PATCH', `${fixturesOf('town.1')}/${match.number}`, { postponed: true });
  const earlier = await allMatches();
  const wishes = 'days: Sunday 10:30\nfrom: 2099-09-06\nuntil: 2100-04-25';
  const draft = await ask('POST', fixturesOf('town.1') + '/draft', { wishes, seconds: 1 });
  assert.match(draft.report, /^1 match moves/);
  await ask('POST', fixturesOf('town.1'), draft.list);
  const moved = changed(earlier, await allMatches());
  assert.deepEqual(
    moved.map(x => [x.number, x.round]),
    [[match.number, match.round]]
  );
  assert.notEqual(moved[0].date, match.date);
});
