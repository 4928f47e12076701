// Names in right-to-left scripts, in the titles of the server's HTML and of calendars.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { startServer, sunday, year } from '../../support/league/town_league.mjs';

const hope = 'نادي الأمل';
const isolated = `\u2068${hope}\u2069`;
const season = `/v1/leagues/town/seasons/${year}`;
let front;
let server;

const textAt = async target => (await server.ask(undefined, 'GET', target)).text;
const titleOf = async number => /<title>(.*)<\/title>/u.exec(await textAt(`/league/town/${year}/match/${number}`))[1];

before(async () => {
  ({ front, server } = await startServer('text-direction'));
  const teams = Object.entries({ hope, dog: 'Dog', cat: 'Café' }).map(([team, name]) => ({ team, name }));
  for (const team of teams) await server.must('op', 'POST', '/v1/leagues/town/teams', team);
  const fixtures = ['hope dog', 'cat hope', 'dog cat'].map((pair, i) => {
    const [home, away] = pair.split(' ');
    return { number: i + 1, date: sunday(i), home, away };
  });
  await server.must('op', 'POST', `${season}/fixtures`, { league_name: 'Town', teams, fixtures });
  await server.must('op', 'POST', `${season}/results`, { number: 1, score: { home: 4, away: 0 } });
});

after(() => front.stop());

test('a page’s title isolates a right-to-left name, and no other', async () => {
  assert.equal(await titleOf(1), `${isolated} 4–0 Dog`);
  assert.equal(await titleOf(2), `Café v ${isolated}`);
  assert.equal(await titleOf(3), 'Dog v Café');
});

test('so does a calendar, which can still be imported', async () => {
  const calendar = await textAt(`${season}/fixtures.ics`);
  assert.deepEqual(calendar.match(/(?<=SUMMARY:).*/gu), [`${isolated} – Dog 4-0`, `Café – ${isolated}`, 'Dog – Café']);
  const reply = await fetch(`${front.base}/v1/imports?into=copy&season=${year}`, {
    method: 'POST',
    headers: { authorization: `Bearer ${server.tokens.op}`, 'content-type': 'text/calendar' },
    body: calendar
  });
  assert.ok(reply.ok, await reply.text());
  const { teams } = await server.must('op', 'GET', `/v1/leagues/copy/seasons/${year}/fixtures`);
  assert.deepEqual(teams.map(x => x.name).sort(), ['Café', 'Dog', hope]);
});

test('the API’s names stay as they were entered', async () => {
  assert.doesNotMatch((await textAt(`${season}/fixtures`)) + (await textAt(`${season}/fixtures.csv`)), /\u2068/u);
});
