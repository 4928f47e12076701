// The manual's procedure for changing the number of partitions, on three real nodes. Its lines are
// taken from the document; tests/system/packaging/manual_test.mjs types them with sudo and systemd.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { after, before, test } from 'node:test';
import { fillLeague, league, password, season, Server } from '../../../support/league/privacy_league.mjs';
import { PrintedLines } from '../../../system/packaging/printed_lines.mjs';
import { eventually } from '../../../support/cluster/real_cluster.mjs';
import { RestartableCluster } from '../../../support/cluster/restartable_cluster.mjs';

const ids = [1, 2, 3];
const cluster = new RestartableCluster({ name: 'change', front: 'limits { requests-per-second = 10000 }' });
const manual = new PrintedLines(['cluster.md']);
const acknowledged = [];
let server, links, old;

const op = (...request) => server.must('op', ...request);
const shell = line => JSON.parse(cluster.operate('shell', '-c', line, '--format', 'json'));
const linesOf = block => manual.take('cluster.md', 'Change the number of partitions', /./u, block);
const ownFile = id => path.join(cluster.folder, `server-${id}.conf`);

/** Runs the manual's lines as server `id`, which has its own copy of the configuration. */
async function type(lines, id) {
  cluster.configuration = ownFile(id);
  for (const { text } of lines) {
    const action = /^sudo systemctl (\w+)/u.exec(text)?.[1];
    if (action === 'stop' || action === 'restart') await cluster.stopNode(id);
    if (action === 'start' || action === 'restart') cluster.startNode(id);
    if (action) continue;
    const line = text
      .replace(/^sudo touchline/u, cluster.program)
      .replaceAll(/^sudo | -o touchline/gu, '')
      .replaceAll('/etc/touchline/touchline.conf', ownFile(id))
      .replaceAll('/var/lib/touchline/node-1', cluster.directory(id))
      .replaceAll('/var/backups/touchline', path.join(cluster.folder, 'backups'));
    execFileSync('sh', ['-c', line]);
  }
}

async function onEveryServer(lines, order = ids) {
  for (const id of order) await type(lines, id);
}

async function addTeam(id, name) {
  const reply = await fetch(`${cluster.base(id)}/v1/leagues/busy/teams`, {
    method: 'POST',
    headers: { authorization: `Bearer ${server.tokens.op}`, 'content-type': 'application/json', 'idempotency-key': name },
    body: JSON.stringify({ team: name, name })
  });
  return { status: reply.status, text: await reply.text() };
}

/** Sends commands to the last server until its gateway has gone. */
async function keepWriting() {
  for (;;) {
    const name = `team-${acknowledged.length}`;
    const reply = await addTeam(3, name).catch(() => undefined);
    if (!reply) return;
    if (reply.status === 201) acknowledged.push({ name, reply });
  }
}

/** Reads the event stream up to a match of `pattern`, and returns that match. */
async function readEvents(headers, pattern, whenBegun = async () => {}) {
  const reply = await fetch(`${server.base}/v1/events`, {
    headers: { authorization: `Bearer ${server.tokens.op}`, ...headers },
    signal: AbortSignal.timeout(20000)
  });
  let text = '';
  for await (const chunk of reply.body.pipeThrough(new TextDecoderStream())) {
    if (!text) await whenBegun();
    text += chunk;
    if (pattern.test(text)) break;
  }
  return pattern.exec(text);
}

/** The records of every entity of the league u12. */
function storedData() {
  const { actors } = shell('actors --limit 10000');
  const positions = actors.filter(x => x.position > 0 && /\/u12\b/u.test(x.address)).map(x => [x.address, x.position]);
  const histories = ['fixture-manager/u12/2024-25', 'match-desk/u12/2024-25', 'team/u12/ash'].map(x =>
    cluster.operate('history', x)
  );
  return { positions, histories };
}

async function answers() {
  const paths = ['teams', 'transfers', 'teams/elm', ...['table', 'fixtures', 'desk'].map(x => `seasons/2024-25/${x}`)];
  return Promise.all(paths.map(x => op('GET', `${league}/${x}`)));
}

before(async () => {
  await cluster.start(ids.length);
  server = new Server(cluster.base(1));
  const first = { code: await cluster.firstCode(), account: 'op', name: 'Op', password };
  await server.must(undefined, 'POST', '/v1/first-account', first);
  await server.signIn('op');
  links = await fillLeague(server);
  await op('PATCH', `${season}/desk`, { rules: { one_report_hours: 48 } });
  await server.must('u12/ash', 'POST', `${season}/reports`, { team: 'ash', number: 6, score: { home: 1, away: 0 } });
  await op('POST', '/v1/leagues/gone/teams', { name: 'Ash' });
  await op('POST', '/v1/pyramids/gone/deletion', { confirm: 'gone', grace_days: 0 });
  const stage = async () => (await op('GET', '/v1/pyramids/gone/deletion')).stage;
  await eventually(async () => (await stage()) === 'NO_DELETION', 'the deletion ends');
  old = { data: storedData(), answers: await answers(), eventId: (await readEvents({}, /^id: (.*)\n/mu))[1] };

  const shared = readFileSync(cluster.configuration, 'utf8');
  for (const id of ids) writeFileSync(ownFile(id), shared.replace('touchline {', `touchline {\n  node = "node-${id}"`));
  const writing = keepWriting();
  await eventually(() => acknowledged.length > 0, 'the first command');
  await onEveryServer(linesOf(1));
  await writing;
  assert.equal(await cluster.completePartitions(), 6);
  await type(linesOf(2), 2);
  await onEveryServer(linesOf(3));
  // Node 2 did not found the cluster, so its own first signing key was another one.
  await type(linesOf(4), 2);
  await onEveryServer(linesOf(), [2, 1, 3]);
  assert.equal(await cluster.completePartitions(), 24);
  for (const id of ids) await eventually(() => cluster.isReady(id), `node ${id} is ready`);
});

after(() => cluster.stop());

test('the records, the timers and the answers are the same, and sign-ins stay valid', async () => {
  assert.ok(old.data.positions.length > 10);
  // The time at which the one club's report becomes the result.
  assert.match(JSON.stringify(old.answers), /"enough_ms":"[1-9]/u);
  // Like every restore, it adds a record that asks the treasurer to check the invoice numbers.
  const positions = old.data.positions.map(([address, x]) => [address, address === 'treasury/u12' ? x + 1 : x]);
  assert.deepEqual(storedData(), { ...old.data, positions });
  assert.deepEqual(await answers(), old.answers);
  await server.signIn('u12/admin');
  cluster.operate('audit');
});

test('every acknowledged command is there, and gets its first answer when it is repeated', async () => {
  const stored = (await op('GET', '/v1/leagues/busy/teams')).teams.map(x => x.name);
  assert.deepEqual(acknowledged.filter(x => !stored.includes(x.name)), []);
  for (const { name, reply } of [acknowledged[0], acknowledged.at(-1)]) assert.deepEqual(await addTeam(2, name), reply);
});

test('a link key works, and a revoked one does not', async () => {
  const status = async key =>
    (await server.ask(undefined, 'GET', `${league}/teams/ash/fixtures.ics?key=${encodeURIComponent(key)}`)).status;
  assert.deepEqual([await status(links.calendar), await status(links.handedOn)], [200, 401]);
});

test('a client with an old event id gets a gap, and then the new events', async () => {
  const headers = { 'last-event-id': old.eventId };
  assert.ok(await readEvents(headers, /event: gap\n[^]*Newcomers/u, () => op('POST', `${league}/teams`, { name: 'Newcomers' })));
});

test('a deleted league stays closed in every partition', async () => {
  // These addresses never existed, so no tombstone protects them.
  for (let year = 2030; year < 2060; ++year) {
    const teams = ['ash', 'elm'].map(team => ({ team, name: team }));
    const late = { league_name: 'Late', teams, start: `${year}-03-01`, end: `${year}-11-01` };
    const { status, text } = await server.ask('op', 'POST', `/v1/leagues/gone/seasons/${year}/fixtures`, late);
    assert.equal(status, 404, text);
    assert.match(text, /deleted/u);
  }
});
