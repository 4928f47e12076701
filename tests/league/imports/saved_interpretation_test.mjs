// The choices that are remembered for a competition's next file.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { startServer, TownLeague } from '../../support/league/town_league.mjs';

let front;
let server;

before(async () => ({ front, server } = await startServer('saved-interpretation')));
after(() => front.stop());

const pathOf = league => `/v1/leagues/${league}/interpretation`;
const save = (league, statements) => server.must('op', 'PUT', pathOf(league), { statements });
const saved = async league => (await server.must('op', 'GET', pathOf(league))).statements;
const column = (subject, value) => ({ parameter: 'column', subject, value });

test('each competition remembers its latest list, privately and outside the history', async () => {
  const town = await new TownLeague(server, 'town').create();
  const history = async () => (await town.get(`${town.season}/history`)).entries;
  const entries = await history();
  const statements = [column('Heim', 'home'), { parameter: 'dates', subject: '', value: 'day' }];
  await save('town.1', [column('Eins', 'home')]);
  await save('town.1', statements);
  assert.deepEqual(await saved('town.1'), statements);
  assert.deepEqual(await saved('town.2'), []);
  assert.equal((await server.ask(undefined, 'GET', pathOf('town.1'))).status, 401);
  assert.deepEqual(await history(), entries);
  await save('town.1', []);
  assert.deepEqual(await saved('town.1'), []);
});

test('saving does not create or reserve a league', async () => {
  await save('hill', [column('Heim', 'home')]);
  const { leagues } = await server.must('op', 'GET', '/v1/leagues');
  assert.ok(leagues.every(x => x.league !== 'hill'));
  await server.must('op', 'POST', '/v1/leagues/hill/reservation', { attempt: 'first' });
});

test('a list beyond the limits is refused, and the previous one stays', async () => {
  const longest = Array.from({ length: 512 }, (_, i) => column(`${i}`.padEnd(300, 'ü'), 'ignore'));
  await save('vale', longest);
  for (const [statements, code] of [
    [[...longest, column('Heim', 'home')], 'interpretation.too-many-saved'],
    [[column('ü'.repeat(301), 'home')], 'interpretation.saved-too-long'],
    [[{ value: 'home' }], 'interpretation.saved-without-parameter']
  ]) {
    const { text } = await server.ask('op', 'PUT', pathOf('vale'), { statements });
    assert.equal(JSON.parse(text).phrase.code, code);
  }
  assert.deepEqual(await saved('vale'), longest);
});
