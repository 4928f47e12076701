// "touchline setup" makes one server of a machine, and three of one, by nothing but what it prints.
import assert from 'node:assert/strict';
import { spawn, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import https from 'node:https';
import os from 'node:os';
import path from 'node:path';
import { after, test } from 'node:test';
import { freePorts } from '../../support/free_ports.mjs';
import { eventually } from '../../support/cluster/real_cluster.mjs';

const program = path.join(process.env.TOUCHLINE_BINARY_DIR, 'touchline');
const season = path.join(process.env.TOUCHLINE_SOURCE_DIR, 'data/2022-23/en.1.json');
const folder = mkdtempSync(path.join(os.tmpdir(), 'touchline-setup-'));
const running = [];
after(() => {
  for (const x of running) x.kill('SIGKILL');
  rmSync(folder, { recursive: true, force: true });
});

const touchline = (words, input = '') =>
  spawnSync(program, words, { encoding: 'utf8', input, cwd: folder });

/** What a command prints that must succeed. */
function output(words, input) {
  const { status, stdout, stderr } = touchline(words, input);
  assert.equal(status, 0, `${words.join(' ')}: ${stderr}`);
  return stdout;
}

/** A server with files and ports of its own, all on this machine. */
class Server {
  constructor(name, pagePort, nodePort) {
    this.folder = path.join(folder, name);
    mkdirSync(this.folder);
    this.address = `127.0.0.1:${nodePort}`;
    this.page = `https://127.0.0.1:${pagePort}`;
    this.config = path.join(this.folder, 'touchline.conf');
    this.places = ['--config', this.config, '--page-port', pagePort, '--node-port', nodePort];
  }

  start() {
    this.child = spawn(program, ['node', '--config', this.config], { stdio: 'ignore' });
    running.push(this.child);
  }

  /** Options of a command that looks into the cluster here. */
  get connection() {
    const file = x => path.join(this.folder, 'certs', x);
    return [
      ...['--connect', this.address, '--tls-ca', file('ca.pem')],
      ...['--tls-certificate', file('client-operator.pem'), '--tls-key', file('client-operator.key')]
    ];
  }

  /** Status and body of a request to the page, whose certificate the cluster's authority signed. */
  request(method, where, body) {
    const ca = readFileSync(path.join(this.folder, 'certs/ca.pem'));
    return new Promise(done => {
      const headers = { 'content-type': 'application/json' };
      const sent = https.request(this.page + where, { method, ca, headers }, answer => {
        let text = '';
        answer.on('data', x => (text += x));
        answer.on('end', () => done({ status: answer.statusCode, text }));
      });
      sent.on('error', why => done({ status: 0, text: why.message }));
      sent.end(body && JSON.stringify(body));
    });
  }

  isReady() {
    return eventually(async () => (await this.request('GET', '/readyz')).status === 200, this.page);
  }

  table() {
    return output(['season', 'replay', season, '--format', 'json', ...this.connection]);
  }
}

test('one server becomes three without a stop, and keeps its league', async () => {
  const ports = (await freePorts(6, 0)).map(String);
  const [first, second, third] = ['a', 'b', 'c'].map(
    (name, i) => new Server(name, ports[2 * i], ports[2 * i + 1])
  );
  const said = output(['setup', '--address', '127.0.0.1', '--name', 'town', ...first.places]);
  first.start();
  await first.isReady();

  const code = said.match(/https:\S+\/#\/first\/(\S+)/)[1];
  const account = { code, account: 'ada', name: 'Ada', password: 'correct horse battery' };
  const made = await first.request('POST', '/v1/first-account', account);
  assert.ok([200, 201].includes(made.status), made.text);
  const table = first.table();
  assert.match(table, /"points": ?89/);

  const visits = { failed: 0, ended: false };
  const visitor = (async () => {
    while (!visits.ended)
      if ((await first.request('GET', '/readyz')).status !== 200) ++visits.failed;
  })().catch(() => ++visits.failed);
  const [, secret, member] = said.match(/^ +echo (\S+) \| sudo touchline setup --join (\S+)/m);
  for (const server of [second, third]) {
    output(['setup', '--join', member, ...server.places], secret + '\n');
    server.start();
    await server.isReady();
  }
  await eventually(() => {
    const found = JSON.parse(output(['partitions', '--format', 'json', ...first.connection]));
    return found.length === 12 && found.every(x => Object.keys(x.replicas).length === 3);
  }, 'three copies of each partition');
  visits.ended = true;
  await visitor;
  assert.equal(visits.failed, 0);

  // Whatever has three copies is still there without the first server.
  await eventually(() => {
    const found = JSON.parse(output(['partitions', '--format', 'json', ...second.connection]));
    return found.every(x => Object.values(x.replicas).every(y => y.applied_index >= y.last_index));
  }, 'copies that are complete');
  first.child.kill('SIGKILL');
  assert.equal(third.table(), table);
});

test('a server keeps its zone when it is set up again', () => {
  const server = new Server('zoned', '8443', '7401');
  const setUp = (...words) => touchline(['setup', '--address', '127.0.0.1', ...words, ...server.places]);
  assert.match(setUp('--zone', 'New York').stderr, /--zone: The zone/);
  for (const words of [['--zone', 'london'], []]) {
    assert.equal(setUp(...words).status, 0);
    assert.match(readFileSync(server.config, 'utf8'), /^ +zone = "london"$/m);
  }
});

test('what is wrong is said, and nothing is changed', () => {
  const config = path.join(folder, 'wrong.conf');
  const refused = (words, input, what) => {
    const { status, stderr } = touchline(['setup', '--config', config, ...words], input);
    assert.equal(status, 1);
    assert.match(stderr, what);
  };
  refused([], '', /Use --address with the host name or IP address/);
  refused(['--address', 'a:1'], '', /"a:1" is not a valid address/);
  refused(['--address', 'a', '--name', 'No Name'], '', /The cluster's name/);
  refused(['--join', '127.0.0.1:1'], 'town:nonsense\n', /join code is incomplete/);
  writeFileSync(config, 'cluster {\n');
  refused(['--address', 'a'], '', /wrong\.conf/);
  assert.equal(readFileSync(config, 'utf8'), 'cluster {\n');
});
