// Settings from environment variables, with and without a file.
import assert from 'node:assert/strict';
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { after, test } from 'node:test';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { freePorts } from '../../support/free_ports.mjs';

const program = path.join(process.env.TOUCHLINE_BINARY_DIR, 'touchline');
const cwd = mkdtempSync(path.join(os.tmpdir(), 'touchline-environment-'));
after(() => rmSync(cwd, { recursive: true, force: true }));

const prefixed = settings => Object.fromEntries(Object.entries(settings).map(([name, x]) => [`TOUCHLINE_${name}`, x]));

function run(settings, ...words) {
  const done = spawnSync(program, words, { cwd, env: prefixed(settings), encoding: 'utf8', timeout: 60000 });
  return { status: done.status, text: done.stdout + done.stderr };
}

function check(settings, status, pattern) {
  const done = run(settings, 'config', 'check');
  assert.match(done.text, pattern);
  assert.equal(done.status, status, done.text);
  return done.text;
}

const peers = { CLUSTER_NAME: '2027', CLUSTER_PEERS_HOST: '127.0.0.{id}', CLUSTER_PEERS_COUNT: '2' };

test('variables override the file, whose other settings stay', () => {
  writeFileSync(path.join(cwd, 'a.conf'), 'touchline {\n  partitions = 5\n  data-directory = "kept"\n}\n');
  check({ CONFIG: 'a.conf', PARTITIONS: '' }, 0, /5 partitions/u);
  check({ CONFIG: 'a.conf', PARTITIONS: '7' }, 0, /7 partitions.*kept.*From the environment: TOUCHLINE_PARTITIONS\./su);
  check({ CONFIG: 'none.conf' }, 1, /none.conf: .*cannot be read/u);
});

test('every kind of value and section can be set', () => {
  const settings = {
    CLUSTER_NAME: 'listed',
    CLUSTER_NODES: '[{id = 4, host = "127.0.0.1", port = 7404}]',
    FRONT_TRUSTED_PROXIES: '127.0.0.1, 10.0.0.0/8',
    FRONT_PUBLIC_READS: 'true',
    SUPERVISION_ENTITIES_BACKOFF_MAX: '2s',
    TRACING_RATIO: '0.5',
    CAF_SCHEDULER_MAX_THREADS: '1',
    MAIL_SERVER: 'mail.test',
    MAIL_FROM: 'league@mail.test',
    MAIL_ADDRESS: 'https://league.test'
  };
  check(settings, 0, /node-4 {2}127.0.0.1:7404.*From the environment.*MAIL_SERVER/su);
  check({ ...peers, NODE: 'node-2' }, 0, /Cluster 2027: 2 nodes.*3 replicas.*127.0.0.2:7401.*runs node-2/su);
});

test('errors name the variable', () => {
  for (const [settings, pattern] of [
    [{ PARTITIONS: 'many' }, /TOUCHLINE_PARTITIONS: touchline.partitions must be a whole number/u],
    [{ PARTITIONS: '['.repeat(100000) }, /TOUCHLINE_PARTITIONS: /u],
    [{ FRONT_TRUSTED_PROXIES: '127.0.0.1,x' }, /TOUCHLINE_FRONT_TRUSTED_PROXIES: .*not "x"/u],
    [{ BACKUP_FODLER: 'x' }, /closest match is TOUCHLINE_BACKUP_FOLDER/u],
    [{ FRONT_TLS_KEY: 'a.key' }, /TOUCHLINE_FRONT_TLS_CERTIFICATE: .*is missing/u],
    [{ FRONT_LIMITS_BRUST: '1' }, /BRUST: .*closest match is TOUCHLINE_FRONT_LIMITS_BURST/u],
    [{ LEAGUE_RULES_SQUAD_MAX: 'x' }, /SQUAD_MAX: .*whole number/u],
    [{ ...peers, CLUSTER_PEERS_HOST: 'localhost' }, /PEERS_HOST: .*\{id\} or \{ordinal\}/u],
    [{ ...peers, CLUSTER_PEERS_HOST: 'pod-{id}.test' }, /PEERS_HOST: .*cluster.tls is not set/u]
  ])
    check(settings, 1, pattern);
  assert.match(run(peers, 'node').text, /TOUCHLINE_NODE: The node's id is unknown/u);
  assert.match(run({}, 'node').text, /There is no configuration/u);
});

test('service links and other variables do no harm', () => {
  const link = 'tcp://10.0.0.1:25';
  const others = {
    PORT: link,
    SERVICE_HOST: '10.0.0.1',
    MAIL_PORT: link,
    MAIL_PORT_25_TCP_PORT: '25',
    CLUSTER_SERVICE_PORT_HTTP: '80',
    TOKEN: 'x'
  };
  assert.doesNotMatch(check({ ...others, PARTITIONS: '2' }, 0, /Single node/u), /Warning|PORT|TOKEN/u);
  check({ DATA_DIR: 'x' }, 0, /Warning: .*closest match is TOUCHLINE_DATA_DIRECTORY/u);
  for (const name of ['BACKUP_DIR', 'CLUSTER_HOST', 'MAIL_RECIPIENT', 'FRONT_URL', 'PYRAMID_FILE'])
    check({ [name]: 'x' }, 0, /Warning: .*ignored.*Single node/su);
  check({ FRNT_LISTEN: 'x' }, 0, /TOUCHLINE_FRNT_LISTEN: Warning: .*ignored/u);
});

test('a server and its commands need no file', async t => {
  const [port] = await freePorts(1, 0);
  const settings = { DATA_DIRECTORY: 'data', FRONT_LISTEN: `127.0.0.1:${port}` };
  const server = spawn(program, ['front'], { cwd, env: prefixed(settings), stdio: 'ignore' });
  t.after(() => server.kill('SIGKILL'));
  await eventually(() => run(settings, 'health').status === 0, 'the server is ready');
  assert.equal(run(settings, 'health', '--live').text, 'ok\n');
  assert.equal(run(settings, 'nodes').status, 0);
  assert.ok(existsSync(path.join(cwd, 'data/data.mdb')));
  assert.equal(run(settings, 'backup', 'backups').status, 0);
  server.kill('SIGTERM');
  await once(server, 'exit');
  assert.equal(run(settings, 'health').status, 1);

  // A purge must not skip the erasures of a cluster that the environment names.
  writeFileSync(path.join(cwd, 'gone.conf'), 'touchline {\n  data-directory = "gone"\n}\n');
  assert.equal(run({}, 'backup', 'purge', 'backups').status, 0);
  const purge = run({ CONFIG: 'gone.conf' }, 'backup', 'purge', 'backups');
  assert.equal(purge.status, 1, purge.text);
  assert.match(purge.text, /gone/u);
});
