// examples/analysis keeps each event of a real node exactly once in a real PostgreSQL.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, cpSync } from 'node:fs';
import path from 'node:path';
import { after, afterEach, before, beforeEach, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { isDeepStrictEqual } from 'node:util';
import { RestoredNode } from '../../runtime/tenants/restored_node.mjs';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { password } from '../../support/league/privacy_league.mjs';
import { RealPostgres } from './real_postgres.mjs';

const program = fileURLToPath(new URL('../../../examples/analysis/consumer.py', import.meta.url));
const node = new RestoredNode();
const postgres = new RealPostgres();
let consumer;
// Each case has its own league and an empty database.
let leagues = 0;
let league;
let season;

function startConsumer(changes = {}, secret = password, file = program) {
  const options = {
    server: node.cluster.base(1),
    league,
    account: 'analyst',
    database: postgres.connection,
    ...changes
  };
  const words = Object.entries(options).map(([name, value]) => `--${name}=${value}`);
  const child = spawn(file, words, { env: { ANALYSIS_PASSWORD: secret } });
  child.log = '';
  child.stderr.on('data', x => (child.log += x));
  child.ended = once(child, 'close');
  consumer = child;
}

async function killConsumer() {
  consumer?.kill('SIGKILL');
  await consumer?.ended;
}

/** Waits until a query gives the rows, which a function may provide. */
async function expectRows(sql, rows) {
  const expected = async () => (Array.isArray(rows) ? rows : rows());
  const isOver = async () => consumer.exitCode !== null || isDeepStrictEqual(postgres.rows(sql), await expected());
  await eventually(isOver, sql).catch(async error => {
    assert.deepEqual({ rows: postgres.rows(sql), error: error.message }, { rows: await expected() });
  });
  assert.equal(consumer.exitCode, null, consumer.log);
}

const expectGoals = (...rows) => expectRows('TABLE goals_per_week', rows);
const consumerIsHeldUp = () => expectRows('SELECT count(*) FROM pg_locks WHERE NOT granted', ['1']);
const addResult = (number, home, away) => node.must('POST', `${season}/results`, { number, score: { home, away } });
const addTeam = team => node.must('POST', `/leagues/${league}.1/teams`, { team, name: team });

/** Compares the copy with an export, which reads the records without any feed. */
function expectEachEventOnce() {
  const sql = `SELECT (subject || ' ' || (data ->> 'position')) COLLATE "C" FROM events WHERE NOT data ? 'deleted' ORDER BY 1`;
  return expectRows(sql, async () => {
    const lines = (await node.run('export', '-')).trim().split('\n');
    return lines
      .map(x => JSON.parse(x))
      .filter(x => x.address.split(/[/.]/)[1] === league)
      .map(x => `${x.address} ${x.position}`)
      .sort();
  });
}

before(async () => {
  await Promise.all([node.start(), postgres.start()]);
  const account = { account: 'analyst', name: 'Analyst', role: 'VIEWER' };
  await node.server.activate('analyst', await node.must('POST', '/accounts', account));
});

beforeEach(async () => {
  league = `town${++leagues}`;
  season = `/leagues/${league}.1/seasons/2024-25`;
  const teams = ['ash', 'elm', 'fir', 'oak'];
  for (const team of teams) await addTeam(team);
  const fixtures = [
    { date: '2024-09-07', home: 'ash', away: 'elm' },
    { date: '2024-09-08', home: 'fir', away: 'oak' },
    { date: '2024-09-14', home: 'ash', away: 'fir' },
    { date: '2024-09-21', home: 'elm', away: 'oak' }
  ];
  await node.must('POST', `${season}/fixtures`, {
    league_name: 'Town',
    teams: teams.map(team => ({ team, name: team })),
    fixtures
  });
  await addResult(1, 2, 1);
  postgres.rows('SET client_min_messages = warning; DROP TABLE IF EXISTS events, progress CASCADE');
  startConsumer();
  await expectRows("SELECT to_regclass('events')", ['events']);
  await expectGoals('2024-09-02|1|3');
});

afterEach(killConsumer);
after(() => Promise.all([node.stop(), postgres.stop()]));

test('the queries follow corrections, withdrawals, new dates and undo', async () => {
  await addResult(2, 0, 0);
  await addResult(3, 0, 4);
  await expectGoals('2024-09-02|2|3', '2024-09-09|1|4');
  await expectRows('TABLE home_advantage', [`${league}.1|2024-25|1|1|1`]);
  await node.must('PUT', `${season}/results`, { number: 1, score: { home: 5, away: 1 } });
  await expectGoals('2024-09-02|2|6', '2024-09-09|1|4');
  await node.must('DELETE', `${season}/results/3`);
  await expectGoals('2024-09-02|2|6');
  await node.must('POST', `${season}/undo`, { number: 3 });
  await expectGoals('2024-09-02|2|6', '2024-09-09|1|4');
  await node.must('PUT', `${season}/results`, { number: 3, score: { home: 0, away: 4 }, date: '2024-09-17' });
  await node.must('PUT', `${season}/results`, { number: 2, score: { home: 3, award: 'TO_HOME' } });
  await expectGoals('2024-09-02|1|6', '2024-09-16|1|4');
  await expectRows("SELECT sum(events) FROM changes_per_day WHERE type = 'result.create'", ['3']);
  await expectEachEventOnce();
});

test('a fixture list that is too long for its event is read from the season', async () => {
  season = `/leagues/${league}.2/seasons/2024-25`;
  const teams = Array.from({ length: 24 }, (_, i) => ({
    team: `millbrook-wanderers-reserves-${i}`,
    name: `Team ${i}`
  }));
  await node.must('POST', `${season}/fixtures`, { league_name: 'Town', teams, start: '2024-08-01', end: '2025-05-31' });
  await expectRows("SELECT count(*) FROM events WHERE data ? 'facts_left_out_bytes'", ['1']);
  await addResult(7, 6, 0);
  await expectRows('SELECT count(*), sum(home_goals) FROM matches', ['556|8']);
});

for (const table of ['events', 'progress'])
  test(`a consumer that is killed while it writes to ${table} loses and repeats nothing`, async () => {
    await expectEachEventOnce();
    await postgres.whileLocked(table, async () => {
      await addResult(2, 1, 1);
      await consumerIsHeldUp();
      await killConsumer();
      assert.deepEqual(postgres.rows('TABLE goals_per_week'), ['2024-09-02|1|3']);
    });
    await addResult(3, 1, 0);
    startConsumer();
    await expectGoals('2024-09-02|2|5', '2024-09-09|1|1');
    await expectEachEventOnce();
    assert.doesNotMatch(consumer.log, /Loaded/);
  });

const duringLongQuery = action => postgres.whileLocked('goals_per_week', action, 'ACCESS SHARE');

test('a consumer that starts does not wait for a running query', async () => {
  await killConsumer();
  await addResult(2, 1, 1);
  await duringLongQuery(async () => {
    startConsumer();
    await expectEachEventOnce();
    await expectGoals('2024-09-02|2|5');
  });
});

test('changed views give way to running queries, and are installed afterwards', async () => {
  await killConsumer();
  const copy = path.join(postgres.folder, 'edited');
  cpSync(path.dirname(program), copy, { recursive: true });
  appendFileSync(path.join(copy, 'queries.sql'), 'CREATE OR REPLACE VIEW hosts AS SELECT home FROM matches;');
  await duringLongQuery(async () => {
    startConsumer({}, password, path.join(copy, 'consumer.py'));
    await eventually(() => consumer.log.includes('lock timeout'), 'the consumer gives way');
    await expectGoals('2024-09-02|1|3');
  });
  await expectRows("SELECT to_regclass('hosts')", ['hosts']);
});

test('it continues after the server is killed and the database connection is cut', async () => {
  const loaded = postgres.rows('SELECT loaded_at FROM progress');
  await addResult(2, 1, 1);
  node.cluster.kill(1);
  await once(node.cluster.nodes.get(1), 'exit');
  node.cluster.startNode(1);
  await eventually(() => node.cluster.isReady(1), 'the node is ready');
  await expectGoals('2024-09-02|2|5');
  // Only an event after the restart shows that the consumer is connected again.
  await addTeam('yew');
  await expectEachEventOnce();
  assert.deepEqual(postgres.rows("SELECT pg_terminate_backend(pid) FROM pg_locks WHERE locktype = 'advisory'"), ['t']);
  await addResult(3, 1, 0);
  await expectEachEventOnce();
  assert.deepEqual(postgres.rows('SELECT loaded_at FROM progress'), loaded);
});

for (const how of ['running', 'whole'])
  test(`a restore (${how}) replaces the copy, even if the consumer is killed meanwhile`, async () => {
    const backup = await node.backUp();
    await addTeam('lost');
    await addResult(2, 4, 4);
    await expectEachEventOnce();
    await postgres.whileLocked('events', async () => {
      await node.restore(how, backup, league);
      await consumerIsHeldUp();
      await killConsumer();
    });
    startConsumer();
    await addResult(3, 1, 0);
    await expectGoals('2024-09-02|1|3', '2024-09-09|1|1');
    await expectEachEventOnce();
  });

test('the daily reload removes an erased name', async () => {
  const name = 'Wren Marlinspike';
  const hasName = "SELECT bool_or(events::text ILIKE '%Marlinspike%') FROM events";
  await node.must('POST', `/leagues/${league}.1/teams/fir/players`, { player: { name } });
  await node.must('POST', `${season}/results`, {
    number: 2,
    score: { home: 1 },
    goals: [{ team: 'fir', player: name }]
  });
  await expectRows(hasName, ['t']);
  await node.run('person', 'erase', '--league', league, '--name', name, '--yes');
  postgres.rows("UPDATE progress SET loaded_at = loaded_at - interval '25 hours'");
  await addResult(3, 1, 0);
  await expectRows(hasName, ['f']);
  await expectGoals('2024-09-02|2|4', '2024-09-09|1|1');
});

test('it stops with the reason for a wrong password or league', async () => {
  await killConsumer();
  for (const [changes, secret, reason] of [
    [{}, 'not the password', /answered 401/],
    [{ league: 'en' }, password, /This database holds the league town/]
  ]) {
    startConsumer(changes, secret);
    assert.deepEqual(await consumer.ended, [1, null]);
    assert.match(consumer.log, reason);
  }
});
