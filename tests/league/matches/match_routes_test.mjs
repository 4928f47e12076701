// Changes across divisions and the importer's questions, over HTTP.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { RealFront } from '../../support/front/real_front.mjs';

const front = new RealFront('match-routes');
const password = 'a whole sentence';
const season = '/v1/pyramids/town/seasons/2099-00';
const fixturesOf = league => `/v1/leagues/${league}/seasons/2099-00/fixtures`;
const divisions = ['town.1', 'town.2'];
let token;

const request = (method, target, body, type = 'application/json') =>
  eventually(async () => {
    const reply = await fetch(front.base + target, {
      method,
      headers: { 'Content-Type': type, ...(token && { Authorization: `Bearer ${token}` }) },
      body: typeof body === 'object' ? JSON.stringify(body) : body
    });
    return reply.status !== 429 && reply;
  }, 'the rate limit');

async function ask(...words) {
  const reply = await request(...words);
  const answer = await reply.json();
  assert.ok(reply.ok, `${words[0]} ${words[1]}: ${JSON.stringify(answer)}`);
  return answer;
}

const firstMatch = async league => (await ask('GET', fixturesOf(league))).fixtures[0];
const postponing = leagues => ({
  divisions: leagues.map(league => ({ league, matches: [{ number: 1, postpone: true }] })),
  close: [{ start: '2099-11-01' }]
});

before(async () => {
  await front.start();
  const code = /first\/(\S+)/.exec(await front.firstLink())[1];
  await ask('POST', '/v1/first-account', { code, account: 'erika', name: 'Erika', password });
  token = (await ask('POST', '/v1/accounts/erika/tokens', { password })).token;
  for (const [league, home, away] of [
    ['town.1', 'Ash', 'Bay'],
    ['town.2', 'Cob', 'Dun'],
    ['other', 'Elm', 'Fir']
  ]) {
    const teams = [home, away].map(name => ({ team: name.toLowerCase(), name }));
    for (const team of teams) await ask('POST', `/v1/leagues/${league}/teams`, team);
    await ask('POST', fixturesOf(league), {
      league_name: league,
      teams,
      fixtures: [{ home: teams[0].team, away: teams[1].team, date: '2099-11-01' }]
    });
  }
});

after(() => front.stop());

test('a date is postponed in two divisions, and undone after a restart', async () => {
  const { change } = await ask('POST', season + '/changes', postponing(divisions));
  for (const league of divisions) assert.equal((await firstMatch(league)).state, 'POSTPONED');
  assert.equal((await ask('GET', season + '/calendar')).closed.length, 1);
  await front.kill();
  await front.start();
  await ask('POST', `${season}/changes/${change}/undo`, {});
  for (const league of divisions) assert.equal((await firstMatch(league)).date, '2099-11-01');
  assert.deepEqual((await ask('GET', season + '/calendar')).closed, []);
});

test('not even an administrator of all leagues reaches another league through a calendar', async () => {
  const reply = await request('POST', season + '/changes', postponing(['town.1', 'other']));
  assert.match((await reply.json()).detail, /"other" is not a division of this league/);
  for (const league of ['town.1', 'other'])
    assert.equal((await firstMatch(league)).state, 'SCHEDULED');
});

test('both teams and their calendars follow a reversal', async () => {
  await ask('POST', '/v1/pyramids/town/grounds', { name: 'Bay Road', teams: ['bay'] });
  await ask('POST', fixturesOf('town.1') + '/changes', {
    matches: [{ number: 1, reverse: true, pitch: 'Pitch 2' }]
  });
  for (const team of ['ash', 'bay'])
    await eventually(
      async () => (await ask('GET', `/v1/leagues/town.1/teams/${team}`)).fixtures[0].home === 'bay',
      `${team} knows of the reversal`
    );
  const calendar = await (await request('GET', fixturesOf('town.1') + '.ics')).text();
  assert.match(calendar, /SUMMARY:Bay – Ash\r\nLOCATION:Bay Road\\, Pitch 2/);
});

test('a calendar without dates is empty, so that subscribers lose their old events', async () => {
  const read = async path => {
    const reply = await request('GET', path);
    return [reply.status, (await reply.text()).match(/^(BEGIN|END):\w+/gmu)?.join()];
  };
  await ask('POST', '/v1/leagues/bare/teams', { team: 'late', name: 'Late' });
  const teams = ['ivy', 'gum'].map(team => ({ team, name: team }));
  const cup = '/v1/leagues/bare.101/seasons/2099-00';
  await ask('POST', `${cup}/cup`, { league_name: 'Cup', teams, format: { rounds: [{}] } });
  await ask('POST', `${cup}/cup/draws`, { seed: 1 });
  for (const path of [`${cup}/fixtures.ics`, '/v1/leagues/bare/teams/late/fixtures.ics'])
    assert.deepEqual(await read(path), [200, 'BEGIN:VCALENDAR,END:VCALENDAR'], path);
  for (const path of [`${fixturesOf('bare.9')}.ics`, '/v1/leagues/bare/teams/nobody/fixtures.ics'])
    assert.deepEqual(await read(path), [404, undefined], path);
});

test('the importer asks its questions as data', async () => {
  const preview = async csv =>
    (
      await request('POST', '/v1/imports?preview=true&into=town.1&name=Town%202099/00', csv, 'text/csv')
    ).json();
  assert.equal((await preview('date,home,away\n05/09/2099,Ash,Bay\n')).question.parameter, 'dates');
  assert.deepEqual((await preview('Wer,Wen,Was\nAsh,Bay,x\n')).question, {
    parameter: 'column',
    headings: ['Wer', 'Wen', 'Was']
  });
  const plan = await preview('date,home,away\n2099-12-06,Ash Rovers,Bay\n');
  assert.deepEqual(plan.team_questions, [
    { question: plan.questions[0], name: 'Ash Rovers', similar: ['Ash'] }
  ]);
});

test('undoing an import does not bring back a match that fewer meetings have voided', async () => {
  const target = '/v1/imports?into=once&season=2099-00';
  const csv = date => `Date,Home,Away\n2099-11-01,Oak,Yew\n${date},Yew,Oak\n`;
  for (const date of ['2099-11-08', '2099-11-15'])
    await ask('POST', target + '&file=once.csv', csv(date), 'text/csv');
  await ask('PATCH', '/v1/leagues/once/seasons/2099-00', { rules: { meetings: 1 } });
  assert.deepEqual((await ask('POST', target + '&undo=newest')).left_out, []);
  const { date, state } = (await ask('GET', fixturesOf('once'))).fixtures[1];
  assert.deepEqual([date, state], ['2099-11-08', 'VOID']);
});
