// An import that would exceed a limit is refused, like its preview, before it changes anything.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { settles } from '../../support/league/small_leagues.mjs';
import { startServer } from '../../support/league/town_league.mjs';
import { Importer } from './import_commands.mjs';
import { metricOf, postImport, recordsOf } from '../../support/league/import_requests.mjs';

let front;
let server;

before(async () => ({ front, server } = await startServer('import-limits')));
after(() => front.stop());

const range = count => [...Array(count).keys()];

/** Names that the import does not take for spellings of each other. */
const teamName = i => [...(i * 7919 + 100003).toString(26)].map(x => 'bcdfghjklmnpqrstvwxzaeiouy'[parseInt(x, 26)]).join('a') + 'ton';

/** One match for each pair of neighbours. */
const pairs = (first, teams, date, more = '') => range(teams / 2).map(i => `${date},${teamName(first + 2 * i)},${teamName(first + 2 * i + 1)}${more}`);
const csv = (rows, headings = 'date,home,away') => [headings, ...rows].join('\n');
const into = key => [['name', 'Vale League 2026/27'], ['into', key]];

async function accepted(query, body) {
  const reply = await postImport(server, query, body);
  assert.equal(reply.status, 200, reply.body.detail);
  return reply.body;
}

async function assertRefused(query, body, message) {
  const records = await recordsOf(server);
  for (const more of [[['preview', 'true']], []]) {
    const reply = await postImport(server, [...query, ...more], body);
    assert.match(reply.body.detail ?? 'accepted', message);
    assert.equal(reply.status, 422);
  }
  assert.equal(await recordsOf(server), records);
}

test('teams that are registered in the division count', async () => {
  await accepted(into('vale.1'), csv(pairs(0, 60, '2026-09-05')));
  await assertRefused(
    [['name', 'Vale League 2027/28'], ['into', 'vale.1']],
    csv(pairs(60, 6, '2027-09-04')),
    /at most 64 teams\. .* has 60, and this would add 6\. Move or remove/
  );
  await assertRefused(into('vale.1'), csv(pairs(60, 6, '2026-09-12')), /at most 64 teams in a season\. This one has 60, and this would add 6\./);
  await accepted(into('vale.1'), csv(pairs(60, 4, '2026-09-12')));
});

const manySeasons = csv(
  range(4).flatMap(i => pairs(20 * i, 20, `${2020 + i}-09-05`, `,${2020 + i}-${21 + i}`)),
  'date,home,away,season'
);

test('the seasons of one file count together', async () => {
  await assertRefused([['name', 'Hill League'], ['into', 'hill.1']], manySeasons, /2023.24 cannot be imported.* has 60, and this would add 20/);
});

test('the command refuses the same, and creates no league', context => {
  const desk = new Importer(context);
  const file = desk.file('hill.csv', manySeasons);
  for (const words of [['import', file, '--preview'], ['import', file], ['replay', file]])
    assert.match(desk.refusal(...words, '--name', 'Hill League', '--into', 'hill.1'), /has 60, and this would add 20/);
});

test('divisions, whether described or imported', async () => {
  const divisions = range(1198).map(i => ({ name: `Division ${i + 1}` }));
  await server.must('op', 'PATCH', '/v1/pyramids/fa', { settings: { name: 'The FA' }, divisions });
  await accepted(into('fa.1199'), csv(pairs(0, 2, '2026-09-05')));
  const two = csv([...pairs(2, 2, '2026-09-05', ',East'), ...pairs(4, 2, '2026-09-05', ',West')], 'date,home,away,division');
  await assertRefused(
    [['file', '2026-27.csv'], ['into', 'East=fa.1200'], ['into', 'West=fa.1201']],
    two,
    /at most 1200 divisions\. This one has 1199, and this would add 2\. Put/
  );
  await accepted(into('fa.7'), csv(pairs(6, 2, '2026-09-05')));
  await accepted(into('fa.1200'), csv(pairs(8, 2, '2026-09-05')));
});

test('alternative names', async () => {
  await accepted(into('moor.1'), csv(['2026-09-05,Ash,Bay']));
  await server.must('op', 'POST', '/v1/leagues/moor.1/teams/ash/aliases', { add: range(32).map(teamName) });
  await assertRefused(
    [...into('moor.1'), ['team', 'Oak=Ash']],
    csv(['2026-09-12,Bay,Oak', '2026-09-12,Elm,Fir']),
    /at most 32 alternative names\. Ash have 32, and this would add 1\./
  );
});

test('points adjustments', async () => {
  const cell = team => range(13).map(i => `1 given on 2026-09-06: reason ${team}.${i}`).join(' | ');
  await assertRefused(
    into('dale.1'),
    csv(
      pairs(0, 20, '2026-09-05').map((x, i) => `${x},1-0,${cell(2 * i)},${cell(2 * i + 1)}`),
      'date,home,away,score,home_adjustment,away_adjustment'
    ),
    /at most 256 points adjustments in a season\. This one has 0, and this would add 260\./
  );
});

test('a fixture list that is too large for one command', async () => {
  const name = i => `${teamName(i)} ${'Wanderers '.repeat(5)}United`;
  const rows = range(64).flatMap(i =>
    range(63).map(j => {
      const date = new Date(Date.UTC(2026, 7, 1 + ((i + 5 * j) % 300))).toISOString().slice(0, 10);
      return `${date},${name(i)},${name((i + j + 1) % 64)},${teamName(i)} ${'Спортивная '.repeat(8)}`;
    })
  );
  await assertRefused(into('glen.1'), csv(rows, 'date,home,away,ground'), /At most 1048576 bytes .* need \d{7}\. Split/);
});

test('spellings are not compared once a file has too many teams', async () => {
  const rows = range(2000).map(i => `2026-09-05,Team ${2 * i},Team ${2 * i + 1},1-0,Round 1`);
  const file = csv([...rows, '2026-09-12,Team 0 FC,Team 2,1-0,Round 2'], 'date,home,away,score,round');
  // "Team 0 FC" would be Team 0, if it were compared with the 4,000 others.
  await assertRefused([...into('wide.101'), ['kind', 'cup']], file, /4,?001 teams, and the limit is 256/);
  await assertRefused(into('wide.1'), csv(rows.map(x => x.slice(0, -12))), /more than 128 teams/);
});

test('many undated or postponed matches take few commands', async () => {
  const rows = date => range(14).flatMap(i => range(13).map(j => `${date(i, j)},${teamName(i)},${teamName((i + j + 1) % 14)}`));
  const dateOf = (i, j) => new Date(Date.UTC(2026, 7, 1 + 14 * j + i)).toISOString().slice(0, 10);
  const files = {
    few: csv(rows((i, j) => (j === 0 ? dateOf(i, j) : 'TBC'))),
    off: csv(rows(dateOf).map((x, i) => `${x},${i < 14 ? '' : 'postponed'}`), 'date,home,away,state')
  };
  for (const [key, file] of Object.entries(files)) {
    await accepted(into(`${key}.1`), file);
    const { fixtures } = await server.must('op', 'GET', `/v1/leagues/${key}.1/seasons/2026-27/fixtures`);
    assert.equal(fixtures.filter(x => x.state === 'POSTPONED' && x.date === '').length, 168);
    const { entries } = await server.must('op', 'GET', `/v1/pyramids/${key}/seasons/2026-27/history`);
    assert.deepEqual(entries.filter(x => x.kind !== 'TEAM').slice(4), []);
  }
});

test('many void matches, and new dates for many postponed ones, take few commands', async () => {
  const rows = cells => range(14).flatMap(i => range(13).map(j => `${teamName(i)},${teamName((i + j + 1) % 14)},${cells(14 * j + i)}`));
  const dateOf = i => new Date(Date.UTC(2026, 7, 1 + i)).toISOString().slice(0, 10);
  const load = cells => accepted(into('many.1'), csv(rows(cells), 'home,away,date,state,ground'));
  const batches = () => metricOf(server, /^touchline_messages_handled_total.*"fixtures.change"/);
  await load(i => `${dateOf(i)},${i < 91 ? 'postponed' : ''},`);
  const earlier = await batches();
  const report = await load(i => (i < 91 ? `${dateOf(i + 182)},,Rec` : `${dateOf(i)},void,`));
  assert.deepEqual([report.left_out, await batches()], [[], earlier + 1]);
  const { fixtures } = await server.must('op', 'GET', '/v1/leagues/many.1/seasons/2026-27/fixtures');
  assert.equal(fixtures.filter(x => x.state === 'SCHEDULED' && x.ground === 'Rec' && x.date >= dateOf(182)).length, 91);
  assert.equal(fixtures.filter(x => x.state === 'VOID').length, 91);
});

/** How many commands about single matches an import sends, and its report. */
async function singleCommandsOf(query, file) {
  const count = () => metricOf(server, /^touchline_messages_handled_total.*"(fixture\.(add|update|remove)|result\.(create|correct|withdraw))"/);
  const earlier = await count();
  const report = await accepted(query, file);
  return [(await count()) - earlier, report];
}

const roundRobin = (teams, cells) => range(teams).flatMap(i => range(teams - 1).map(j => `${teamName(i)},${teamName((i + j + 1) % teams)},${cells(teams * j + i)}`));
const dayOf = i => new Date(Date.UTC(2026, 7, 1 + i)).toISOString().slice(0, 10);

test('many corrections, new dates of played matches and abandonments take one single command', async () => {
  const load = (key, cells) => singleCommandsOf([...into(key), ['corrections', 'true']], csv(roundRobin(12, cells), 'home,away,date,score,state'));
  const list = key => server.must('op', 'GET', `/v1/leagues/${key}/seasons/2026-27/fixtures`);
  assert.equal((await load('redo.1', i => `${dayOf(i)},1-0,`))[0], 132);
  const [singles, report] = await load('redo.1', i => `${dayOf(i + 1)},2-2,`);
  assert.deepEqual([singles, report.moved.length, report.corrected.length, report.left_out], [1, 132, 132, []]);
  const points = async () => (await server.must('op', 'GET', '/v1/leagues/redo.1/seasons/2026-27/table')).rows.map(x => x.points);
  assert.deepEqual([await points(), (await list('redo.1')).complete], [Array(12).fill(22), true]);
  await accepted([['into', 'redo.1'], ['season', '2026-27'], ['undo', 'newest']]);
  assert.deepEqual(await points(), Array(12).fill(33));

  assert.equal((await load('gale.1', i => `${dayOf(i - 365)},1-0,abandoned`))[0], 1);
  assert.equal((await list('gale.1')).fixtures.filter(x => x.state === 'ABANDONED' && x.former_score.home === 1).length, 132);
});

test("a cup's many group results take one single command", async () => {
  const rows = roundRobin(5, i => `${dayOf(i)},${i % 5}-1,Matchday ${i + 1}`);
  const groups = range(4).flatMap(i => rows.map(x => `${x.replaceAll('ton,', `ton ${teamName(100 + i)},`)},Group ${'ABCD'[i]}`));
  const [singles, report] = await singleCommandsOf([...into('pot.101'), ['kind', 'cup']], csv(groups, 'home,away,date,score,round,group'));
  assert.deepEqual([singles, report.results.length, report.left_out], [1, 80, []]);
});

test('a batch of commands is carried out in order, or not at all', async () => {
  await accepted(into('batch.1'), csv(roundRobin(3, dayOf), 'home,away,date'));
  const path = '/v1/leagues/batch.1/seasons/2026-27/fixtures';
  const read = async () => (await server.must('op', 'GET', path)).fixtures;
  const send = body => server.ask('op', 'POST', `${path}/changes`, body);
  const commands = [
    { update: { number: 1, date: '2026-12-05' } },
    { enter_result: { number: 1, score: { home: 1, away: 0 } } },
    { correct_result: { number: 1, score: { home: 3, away: 0 } } },
    { remove: { number: 2 } }
  ];
  const earlier = await read();
  const refused = await send({ commands: [...commands, { remove: { number: 1 } }] });
  assert.match(refused.text, /Command 5 was refused.*already has the result 3.0/u);
  for (const body of [{ commands: [{}] }, { commands: [commands[1], { remove_result: { number: 1 } }, commands[1]] }, { commands: [{ remove: { league: 'vale.1', number: 2 } }] }, { commands: Array(513).fill(commands[0]) }, { commands, matches: [{ number: 3, postpone: true }] }])
    assert.equal((await send(body)).status, 422);
  assert.equal(JSON.parse((await send({ commands, preview: true })).text).matches.length, 2);
  assert.deepEqual(await read(), earlier);
  assert.equal((await send({ commands })).status, 200);
  const [first, second] = await read();
  assert.deepEqual([first.date, first.score.home, second.number], ['2026-12-05', 3, 3]);
  await server.must('op', 'POST', '/v1/leagues/batch.1/seasons/2026-27/undo', {});
  assert.deepEqual((await read()).map(x => [x.date, x.score]), earlier.map(x => [x.date, x.score]));
});

test('undoing a batch that changed a match twice brings back its scorers', async () => {
  await accepted(into('twice.1'), csv(['2026-09-05,Ash,Bay']));
  const send = (method, rest, body) => server.must('op', method, `/v1/leagues/twice.1/seasons/2026-27${rest}`, body);
  const result = (away, player) => ({ number: 1, score: { home: 1, away }, goals: [{ team: 'ash', player }] });
  const scorers = async () => (await send('GET', '/goals')).matches.flatMap(x => x.goals.map(y => y.player));
  await send('POST', '/results', result(0, 'Annie'));
  await send('POST', '/fixtures/changes', { commands: [{ correct_result: result(1, 'Bobby') }, { update: { number: 1, time: '11:00' } }] });
  await settles(scorers, ['Bobby'], 'the correction');
  const [{ undo }] = (await server.must('op', 'GET', '/v1/pyramids/twice/seasons/2026-27/history')).entries;
  await server.must('op', undo.method, undo.path, JSON.parse(undo.body));
  await settles(scorers, ['Annie'], 'the undo');
});
