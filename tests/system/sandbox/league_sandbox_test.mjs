// An operator tries things on a backup of the demo league, with the real server's configuration.
import assert from 'node:assert/strict';
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { createECDH, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import fs from 'node:fs';
import net from 'node:net';
import os from 'node:os';
import path from 'node:path';
import { after, before, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { builtProgram } from '../../support/built_program.mjs';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { accountPath, Server } from '../../support/league/privacy_league.mjs';
import { backUpDemo, Sandbox, skip } from './sandbox.mjs';

const program = builtProgram('touchline');
const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'touchline-sandbox-test-'));
const inFolder = (...names) => path.join(folder, ...names);
const secretary = 'millbrook/secretary';
const team = '/v1/leagues/millbrook.1/teams/red-lion';
const dayMs = 86400000;

/** Stand-ins for the services that the real server uses. They count who connects. */
const services = {};
let connections = 0;

async function startService(name, address) {
  const server = net.createServer(x => {
    ++connections;
    x.destroy();
  });
  await once(server.listen(0, address), 'listening');
  const { port } = server.address();
  services[name] = { server, port, host: `${address}:${port}` };
}

const realConfiguration = () => `
touchline {
  data-directory = "real/data"
  encryption { key-command = "touch real/asked-for-key" }
  log { file = "real/log" }
  tracing { endpoint = "http://${services.collector.host}", ratio = 1, logs = true }
}
front {
  listen = "${services.collector.host}"
  public-reads = true
  tls { certificate = "real/front.pem", key = "real/front.key" }
  webhooks { hosts = ["${services.webhook.host}"] }
}
backup { folder = "real/backups", key = "real/backup.key" }
mail {
  server = "127.0.0.1"
  port = ${services.mail.port}
  tls = "none"
  user = "league"
  password-file = "real/mail-password"
  from = "league@example.org"
  name = "Ligabüro Süd"
  address = "https://league.example.org"
}
push { hosts = ["${services.push.host}"] }
`;

/** The names, times and bytes of a folder's files. */
const contentOf = name =>
  fs
    .readdirSync(inFolder(name))
    .map(x => [x, fs.statSync(inFolder(name, x)).mtimeMs, fs.readFileSync(inFolder(name, x))]);

async function signedIn(base, account, password) {
  const server = new Server(base);
  server.tokens[account] = (await server.must(undefined, 'POST', accountPath(account, '/tokens'), { password })).token;
  return (...request) => server.must(account, ...request);
}

const asSecretary = sandbox => signedIn(sandbox.page, secretary, 'millbrook demo');

function start(t, words, variables) {
  const sandbox = new Sandbox(program, folder, words, variables);
  t.after(() => sandbox.stop());
  return sandbox;
}

before(async () => {
  for (const name of ['collector', 'mail', 'webhook']) await startService(name, '127.0.0.1');
  // In the sandbox, 127.0.0.1 is a node's own host, but this address is outside.
  await startService('push', '127.0.0.2');
  fs.mkdirSync(inFolder('real'));
  fs.writeFileSync(inFolder('real.conf'), realConfiguration());
  fs.writeFileSync(inFolder('backup.key'), randomBytes(32));
  await backUpDemo(program, folder, ['backups'], ['encrypted', '--key', 'backup.key']);
});

after(() => {
  for (const { server } of Object.values(services)) server.close();
  fs.rmSync(folder, { recursive: true, force: true });
});

test('effects are listed, and nothing leaves the sandbox', { skip }, async t => {
  const backups = contentOf('backups');
  const variables = { TOUCHLINE_CONFIG: inFolder('real.conf'), TOUCHLINE_LOG_FILE: inFolder('real', 'log') };
  const sandbox = await start(t, ['backups', '--config', 'real.conf'], variables).opened();
  const [own] = fs.readdirSync(sandbox.temporary);
  assert.equal(fs.statSync(path.join(sandbox.temporary, own)).mode & 0o777, 0o700);
  assert.match(await (await fetch(`${sandbox.page}/league/millbrook.1`)).text(), /Red Lion/u);

  const asBefore = await asSecretary(sandbox);
  await asBefore('PATCH', accountPath(secretary, '/mail'), { mail: 'pat@example.org', language: 'de' });
  await new Server(sandbox.page).ask(undefined, 'POST', accountPath(secretary, '/lost-password'), {});
  const email = await sandbox.effect(x => x.kind === 'email' && /Passwort/u.test(x.subject));
  assert.equal(email.to, 'pat@example.org');
  const { subject, text } = await sandbox.must(`sandbox email ${email.number}`);
  assert.match(subject, /zurücksetzen/u);
  assert.match(text, /ü/u);
  const [, invitation] = text.split(`${sandbox.page}/#/invitation/`);
  assert.doesNotMatch(text, /<|Content-Type/u);
  const renewed = { invitation: invitation.split('\n')[0], password: 'only in the sandbox' };
  await new Server(sandbox.page).must(undefined, 'POST', accountPath(secretary, '/activation'), renewed);
  const api = await signedIn(sandbox.page, secretary, renewed.password);

  await api('POST', '/v1/webhooks', { name: 'site', url: `http://${services.webhook.host}/hook` });
  const keys = {
    p256dh: createECDH('prime256v1').generateKeys('base64url'),
    auth: randomBytes(16).toString('base64url')
  };
  const endpoint = `http://${services.push.host}/device`;
  await api('POST', '/v1/alerts/subscription', { endpoint, ...keys, pyramid: 'millbrook', team: 'red-lion' });
  await sandbox.must('sandbox skip 1min');
  const { season } = await sandbox.must('table millbrook.1');
  const list = `/v1/leagues/millbrook.1/seasons/${season}/fixtures`;
  const soon = new Date(Date.now() + 2 * dayMs).toISOString().slice(0, 10);
  const { fixtures } = await api('GET', list);
  const match = fixtures.find(x => x.state === 'SCHEDULED' && x.date >= soon && [x.home, x.away].includes('red-lion'));
  await api('PATCH', `${list}/${match.number}`, { postponed: true });
  await sandbox.effect(x => x.kind === 'webhook' && x.to === services.webhook.host);
  await sandbox.effect(x => x.kind === 'connection' && x.to === services.push.host);

  await sandbox.must('sandbox skip 25h');
  assert.equal((await sandbox.effect(x => x.kind === 'backup')).to, inFolder('real', 'backups'));
  if (!sandbox.greeting.includes('Landlock'))
    assert.match(await sandbox.print(`sandbox run backup ${inFolder('real', 'copy')}`), /Permission denied/u);

  sandbox.child.stdin.end();
  await sandbox.finished();
  assert.equal(connections, 0);
  assert.deepEqual(fs.readdirSync(inFolder('real')), []);
  assert.deepEqual(contentOf('backups'), backups);
});

test('the next season can be started while a node is lost', { skip }, async t => {
  const sandbox = await start(t, ['backups']).opened();
  const api = await signedIn(sandbox.page, sandbox.account, sandbox.password);
  const { season } = await sandbox.must('table millbrook.1');
  const nodes = async () => (await sandbox.must('nodes')).nodes.map(x => x.node).sort();
  await sandbox.must('sandbox kill 1');
  assert.deepEqual(await nodes(), [2, 3]);

  const { divisions } = await api('GET', `/v1/pyramids/millbrook/seasons/${season}`);
  for (const { list } of divisions.filter(x => !x.division.cup))
    await api('POST', `/v1/leagues/${list.league}/seasons/${season}/end`, { how: 'AS_IT_STANDS' });
  const rollover = `/v1/pyramids/millbrook/seasons/${season}/rollover`;
  const plan = await eventually(async () => {
    const preview = await api('POST', `${rollover}/preview`, {});
    return !preview.issues.some(x => x.kind === 'SEASON_NOT_OVER') && preview;
  }, 'the season has ended');
  // Confirming every team's place settles any ties.
  const placements = plan.divisions.flatMap(({ league, teams }) =>
    teams.map(x => ({ from_league: x.from_league, team: x.from_team, to_league: league }))
  );
  const { fingerprint } = await api('POST', `${rollover}/preview`, { placements });
  await api('POST', rollover, { fingerprint, placements });

  await sandbox.must('sandbox start 1 --empty');
  assert.match((await sandbox.must('sandbox log 1')).log, /installed a snapshot/u);
  await sandbox.must('sandbox kill 2');
  assert.match((await sandbox.must('sandbox kill 3')).message, /cannot serve/u);
  await sandbox.must('sandbox start 3');
  assert.deepEqual(await nodes(), [1, 3]);
  await eventually(async () => (await sandbox.must('table millbrook.1')).season === plan.next_season, 'the new season');
});

test('time follows the real clock, and can be moved forward', { skip }, async t => {
  const startMs = Date.now();
  const sandbox = await start(t, ['backups', '--nodes', '1']).opened();
  const server = new Server(sandbox.page);
  const body = { password: 'millbrook demo' };
  server.tokens.pat = (await server.must(undefined, 'POST', accountPath(secretary, '/tokens'), body)).token;

  // A gateway polls for events, so one arrives only if time passes without a command.
  const stream = await fetch(`${sandbox.page}/v1/events`, {
    headers: { authorization: `Bearer ${server.tokens.pat}` }
  });
  let events = '';
  for await (const chunk of stream.body.pipeThrough(new TextDecoderStream())) {
    if (!events) await server.must('pat', 'PATCH', team, { stadium: 'Sandbox Park' });
    events += chunk;
    if (events.includes('Sandbox Park')) break;
  }

  const { time_ms: laterMs } = await sandbox.must('sandbox skip 40d');
  assert.ok(laterMs >= startMs + 40 * dayMs);
  assert.equal((await server.ask('pat', 'PATCH', team, { stadium: 'Too late' })).status, 401);
  const api = await asSecretary(sandbox);
  assert.match(JSON.stringify(await api('GET', team)), /Sandbox Park/u);
  assert.equal((await sandbox.must('whoami')).may_act, true);
  assert.doesNotMatch(JSON.stringify(await sandbox.must('nodes')), /clock/u);
  assert.match(await sandbox.print('sandbox skip 2020-01-01T10:00'), /Time can only move forward/u);
  for (const time of ['soon', '3', 'd', '3 days', '1.5h'])
    assert.ok((await sandbox.print(`sandbox skip "${time}"`)).includes(`"${time}" is not a valid time`), time);
  // In nanoseconds, this would overflow to 25 minutes.
  assert.match(await sandbox.print('sandbox skip 5124096h'), /by up to 1000 days/u);
  // The units of the configuration are valid too.
  assert.ok((await sandbox.must('sandbox skip 90000ms')).time_ms >= laterMs + 90000);
});

test('large requests and responses arrive whole', { skip }, async t => {
  const sandbox = await start(t, ['backups', '--nodes', '1']).opened();
  const server = new Server(sandbox.page);
  const body = `${' '.repeat(2000000)}{"password": "millbrook demo"}`;
  const headers = { 'content-type': 'application/json' };
  const reply = await fetch(sandbox.page + accountPath(secretary, '/tokens'), { method: 'POST', headers, body });
  server.tokens.pat = (await reply.json()).token;
  const [one, ...others] = await Promise.all([1, 2, 3].map(() => server.must('pat', 'GET', '/openapi.json')));
  assert.ok(JSON.stringify(one).length > 256 * 1024);
  assert.deepEqual(others, [one, one]);
});

test("other programs cannot use the nodes' ports", { skip }, async t => {
  const sandbox = await start(t, ['backups', '--nodes', '1']).opened();
  const [{ address }] = (await sandbox.must('nodes')).nodes;
  const other = spawn(program, ['nodes', '--connect', address], { stdio: 'ignore' });
  assert.deepEqual(await once(other, 'close'), [1, null]);
});

test('an encrypted backup opens with its key, and -c runs a script', { skip }, async t => {
  const sandbox = start(t, ['encrypted', '--key', 'backup.key', '--nodes', '1', '-c', 'table millbrook.1']);
  assert.equal(await sandbox.finished(), 0, sandbox.output);
  assert.match(sandbox.output, /Red Lion/u);
});

test('a backup in a bucket opens, and is only read', { skip }, async t => {
  const script = fileURLToPath(new URL('../../runtime/backup/faulty_bucket.py', import.meta.url));
  fs.mkdirSync(inFolder('bucket'));
  fs.writeFileSync(inFolder('bucket', 'faults'), '[]');
  const store = spawn('/usr/bin/python3', [script, inFolder('bucket')], { stdio: 'ignore' });
  t.after(() => store.kill());
  const read = name => fs.readFileSync(inFolder('bucket', name), { encoding: 'utf8', flag: 'a+' });
  const port = await eventually(() => read('port'), 'the bucket is served');
  fs.cpSync(inFolder('backups'), inFolder('bucket', 'objects'), { recursive: true });
  const sandbox = start(t, ['s3://league/nightly', '--nodes', '1', '-c', 'table millbrook.1'], {
    AWS_ENDPOINT_URL: `http://127.0.0.1:${port}`,
    AWS_ACCESS_KEY_ID: 'ada',
    AWS_SECRET_ACCESS_KEY: 'secret'
  });
  assert.equal(await sandbox.finished(), 0, sandbox.output);
  assert.match(sandbox.output, /Red Lion/u);
  const requests = read('requests').trim().split('\n');
  assert.deepEqual(new Set(requests.map(x => JSON.parse(x).method)), new Set(['GET']));
});

test('a signal leaves nothing behind', { skip }, async t => {
  for (const [signal, status] of [
    ['SIGINT', 130],
    ['SIGTERM', 143]
  ]) {
    const sandbox = await start(t, ['backups', '--nodes', '1']).opened();
    // One that arrives while a command runs may be taken for that command's.
    const repeated = setInterval(() => sandbox.child.kill(signal), 200);
    assert.equal(await sandbox.finished().finally(() => clearInterval(repeated)), status);
    await assert.rejects(fetch(sandbox.page));
  }
  const early = start(t, ['backups']);
  await once(early.child.stdout, 'data');
  early.child.kill('SIGTERM');
  assert.equal(await early.finished(), 143);
});

test('a disk without space for all nodes is refused, and one node fits', { skip }, async t => {
  const disk = inFolder('disk');
  fs.mkdirSync(disk);
  if (spawnSync('mount', ['-t', 'tmpfs', '-o', 'size=64m', 'tmpfs', disk]).status !== 0) {
    t.skip('needs the right to mount a tmpfs');
    return;
  }
  t.after(() => execFileSync('umount', ['--lazy', disk]));
  const script = [inFolder('backups'), '-c', 'table millbrook.1'];
  const three = new Sandbox(program, disk, script);
  assert.equal(await three.finished(), 1, three.output);
  assert.match(three.output, /The nodes need up to \d+ MiB more, but .* only 6\d MiB free.*--nodes 1/u);
  const one = new Sandbox(program, disk, [...script, '--nodes', '1']);
  assert.equal(await one.finished(), 0, one.output);
});

test('what cannot be opened is refused with a reason', { skip }, async t => {
  fs.cpSync(inFolder('backups'), inFolder('damaged'), { recursive: true });
  const file = inFolder(
    'damaged',
    fs.readdirSync(inFolder('damaged')).find(x => x.endsWith('.backup'))
  );
  fs.writeFileSync(file, fs.readFileSync(file).fill(0, 20000, 21000));
  fs.writeFileSync(inFolder('script'), '#!/bin/sh\n', { mode: 0o755 });
  fs.writeFileSync(inFolder('wrong.conf'), 'front {\n  public-reads = "perhaps"\n}\n');
  for (const [words, reason] of [
    [['missing'], /There are no backups in missing/u],
    [['damaged'], /damaged\/\S+ is damaged/u],
    [['encrypted'], /encrypted.*--key/u],
    [['backups', '--at', 'yesterday'], /--at needs a UTC time/u],
    [['backups', '--config', 'missing.conf'], /missing\.conf/u],
    [['backups', '--config', 'wrong.conf'], /front\.public-reads must be/u],
    [['backups', '--program', 'script'], /Cannot simulate script/u],
    [['backups', '--port', String(services.mail.port)], /Cannot listen on 127\.0\.0\.1:\d+/u]
  ]) {
    const sandbox = start(t, words);
    sandbox.child.stdin.end();
    assert.equal(await sandbox.finished(), 1, sandbox.output);
    assert.match(sandbox.output, reason);
  }
  assert.equal(fs.existsSync(inFolder('missing')), false);
});
