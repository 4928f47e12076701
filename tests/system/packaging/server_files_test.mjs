// A server made by "touchline setup" and its files: certificates that cannot be read, a setup that is run again, and
// commands that find the running node from the configuration alone.
import assert from 'node:assert/strict';
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import fs from 'node:fs';
import net from 'node:net';
import os from 'node:os';
import path from 'node:path';
import { after, test } from 'node:test';
import { freePorts } from '../../support/free_ports.mjs';
import { eventually } from '../../support/cluster/real_cluster.mjs';

const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'touchline-server-'));
fs.chmodSync(folder, 0o755);
// A copy, because the service's user may have no way into the build folder.
const program = path.join(folder, 'touchline');
fs.copyFileSync(path.join(process.env.TOUCHLINE_BINARY_DIR, 'touchline'), program);
const running = [];
after(() => {
  for (const x of running) x.kill('SIGKILL');
  fs.rmSync(folder, { recursive: true, force: true });
});

const isRoot = process.getuid() === 0;
const service = isRoot ? { uid: 65534, gid: 65534 } : {};
const userName = execFileSync('id', ['-nu'], { encoding: 'utf8', ...service }).trim();

function touchline(words, options = {}) {
  const how = { encoding: 'utf8', input: '', cwd: folder, timeout: 60_000, ...options };
  const { status, stdout, stderr } = spawnSync(program, words, how);
  return { status, stdout, text: stdout + stderr };
}

/** The standard output of a command that must succeed. */
function output(words, options) {
  const { status, stdout, text } = touchline(words, options);
  assert.equal(status, 0, `${words.join(' ')}: ${text}`);
  return stdout;
}

class Server {
  static async made(...more) {
    const server = new Server();
    server.folder = fs.mkdtempSync(path.join(folder, 'server-'));
    fs.chmodSync(server.folder, 0o755);
    server.config = server.file('touchline.conf');
    [server.pagePort, server.nodePort] = await freePorts(2, 0);
    fs.mkdirSync(server.file('data'));
    if (isRoot) fs.chownSync(server.file('data'), service.uid, service.gid);
    const ports = ['--page-port', `${server.pagePort}`, '--node-port', `${server.nodePort}`];
    server.setUp('--address', '127.0.0.1', '--data-dir', server.file('data'), ...ports, ...more);
    return server;
  }

  file(name) {
    return path.join(this.folder, name);
  }

  get text() {
    return fs.readFileSync(this.config, 'utf8');
  }

  set text(text) {
    fs.writeFileSync(this.config, text);
  }

  setUp(...words) {
    return output(['setup', '--config', this.config, ...words]);
  }

  /** Makes a certificate in a folder, as certbot does, and returns its two files. */
  certificateIn(name) {
    output(['certs', '--out', this.file(name), '--nodes', '1']);
    return ['pem', 'key'].map(x => this.file(`${name}/node-1.${x}`));
  }

  namePageCertificate([certificate, key]) {
    this.text = this.text.replace(
      /(^front \{[^]*?certificate = )".*"(\s+key = )".*"/m,
      `$1"${certificate}"$2"${key}"`
    );
  }

  async start() {
    const words = ['node', '--config', this.config];
    const child = spawn(program, words, { stdio: ['ignore', 'ignore', 'pipe'], ...service });
    running.push(child);
    let log = '';
    child.stderr.on('data', x => (log += x));
    await eventually(() => log.includes('serving https'), 'the page');
    return child;
  }
}

test('a node that cannot read the certificate of its page says why, and does not start', async () => {
  const server = await Server.made();
  const files = server.certificateIn('closed');
  server.namePageCertificate(files);
  for (const file of files) fs.chmodSync(file, 0);
  const { status, text } = touchline(['node', '--config', server.config], service);
  assert.equal(status, 2, text);
  assert.ok(text.includes(`The user ${userName} cannot read ${files[0]}: Permission denied`), text);
});

test('the same holds for the key of the node itself', async () => {
  const server = await Server.made();
  fs.chmodSync(server.file('certs/node-1.key'), 0);
  const { status, text } = touchline(['node', '--config', server.config], service);
  assert.equal(status, 2, text);
  assert.match(text, new RegExp(`The user ${userName} cannot read .*node-1.key: Permission denied`));
});

test('a service whose page cannot have its port does not start', async () => {
  const server = await Server.made();
  const other = net.createServer();
  await new Promise(done => other.listen(server.pagePort, '127.0.0.1', done));
  const env = { ...process.env, NOTIFY_SOCKET: server.file('notify') };
  const { status, text } = touchline(['node', '--config', server.config], { ...service, env });
  other.close();
  assert.equal(status, 1, text);
  assert.match(text, /Cannot start the HTTP gateway.*Address already in use/);
});

const needsRoot = { skip: !isRoot && 'needs root' };

test('config check by root finds what the service cannot read', needsRoot, async () => {
  const server = await Server.made();
  output(['config', 'check', server.config]);
  const files = server.certificateIn('closed');
  fs.chmodSync(server.file('closed'), 0o700);
  server.namePageCertificate(files);
  fs.writeFileSync(server.file('backup.key'), Buffer.alloc(32), { mode: 0o600 });
  server.text += 'backup {\n  folder = "backups"\n  key = "backup.key"\n}\n';
  const { status, text } = touchline(['config', 'check', server.config]);
  assert.equal(status, 1, text);
  for (const file of [...files, server.file('backup.key')])
    assert.ok(text.includes(`The user ${userName} cannot read ${file}: Permission denied`), text);
});

test('config check finds a key of another certificate', async () => {
  const server = await Server.made();
  server.namePageCertificate([server.certificateIn('one')[0], server.certificateIn('two')[1]]);
  const { status, text } = touchline(['config', 'check', server.config]);
  assert.equal(status, 1, text);
  assert.match(text, /two\/node-1.key is not the key for .*one\/node-1.pem/);
});

test('setup keeps ports, certificate and other settings, and lists what it changes', async () => {
  const server = await Server.made();
  const files = server.certificateIn('public');
  server.namePageCertificate(files);
  server.text = server.text
    .replace('replicas = 3', 'replicas = 1\n  election-timeout = 1500ms')
    .replace('front {', 'front {\n  public-reads = true\n  trusted-proxies = ["10.0.0.0/8", "::1"]')
    .replace(
      'touchline {',
      'touchline {\n  sponsors = [{key = "a", name = "A \\"B\\"", amount = 5, currency = "GBP"}]'
    );
  server.text += 'backup {\n  folder = "backups"\n  every = 90min\n}\n';
  assert.doesNotMatch(server.setUp('--address', '127.0.0.1'), /Changed settings/);
  for (const kept of [
    `listen = "127.0.0.1:${server.pagePort}"`,
    `port = ${server.nodePort}`,
    `certificate = "${files[0]}"`,
    'replicas = 1',
    'election-timeout = 1500ms',
    'public-reads = true',
    'trusted-proxies = ["10.0.0.0/8", "::1"]',
    'name = "A \\"B\\""',
    'every = 90min'
  ])
    assert.ok(server.text.includes(kept), `${kept} in ${server.text}`);
  const said = server.setUp('--address', '127.0.0.2');
  assert.ok(said.includes('cluster.nodes[1].host: "127.0.0.1" -> "127.0.0.2"'), said);
});

test('setup installs a certificate for the page, and changes nothing else', async () => {
  const server = await Server.made();
  server.text += '# my note\n';
  const before = server.text;
  const [certificate, key] = server.certificateIn('public');
  const install = x => ['--page-certificate', certificate, '--page-key', x];

  const other = server.certificateIn('other')[1];
  const refused = touchline(['setup', '--config', server.config, ...install(other)]);
  assert.equal(refused.status, 1);
  assert.match(refused.text, /is not the key for/);
  assert.equal(server.text, before);
  assert.ok(!fs.existsSync(server.file('certs/page.key')));

  assert.match(server.setUp(...install(key)), /systemctl restart/);
  assert.equal(fs.statSync(server.file('certs/page.key')).mode & 0o777, 0o600);
  const installed = server.text;
  server.text = before;
  server.namePageCertificate(['certs/page.pem', 'certs/page.key']);
  assert.equal(installed, server.text);
  assert.doesNotMatch(server.setUp(...install(key)), /systemctl restart/);
  await server.start();
});

for (const [kind, ...how] of [['with TLS'], ['that is alone', '--alone']])
  test(`--config reaches a server ${kind}, as root and as the service's user`, async () => {
    const server = await Server.made(...how);
    const config = ['--config', server.config];
    const node = await server.start();
    // From here on, a program that shows no credentials may do nothing.
    const code = output(['account', 'create', 'ops', '--role', 'operator', ...config]).trim();
    output(['account', 'activate', code, ...config], { input: 'correct horse battery\n' });
    for (const user of [{}, service]) {
      assert.match(output(['nodes', ...config], user), /^ +1 .* active/m);
      assert.match(output(['shell', '-c', 'whoami', ...config], user), /operator/i);
      assert.match(output(['history', 'identity/ops', ...config], user), /ops/);
      assert.match(output(['audit', ...config], user), /adds up/);
      assert.match(output(['upgrade', 'check', ...config], user), /all readable/);
    }
    assert.match(output(['backup', server.file('data/backups'), ...config], service), /^Backup 1 /);

    node.kill('SIGTERM');
    await new Promise(done => node.once('close', done));
    assert.match(output(['upgrade', 'check', ...config]), /all readable/);
    const stopped = touchline(['account', 'create', 'other', '--role', 'operator', ...config]);
    assert.match(stopped.text, /Cannot connect to any node/);
    assert.ok(!fs.existsSync(server.file('data/data.mdb')), 'no second league is begun');
  });
