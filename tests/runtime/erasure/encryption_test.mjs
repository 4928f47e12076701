// Encryption at rest with the real program: a league of an earlier release, every command that opens a data directory,
// the sources of keys, and three nodes that change their keys one by one.
import assert from 'node:assert/strict';
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { after, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { freePorts } from '../../support/free_ports.mjs';
import { RealCluster, eventually } from '../../support/cluster/real_cluster.mjs';
import { tracesIn } from '../../support/storage/file_traces.mjs';

const program = path.join(process.env.TOUCHLINE_BINARY_DIR, 'touchline');
const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'touchline-encryption-'));
after(() => fs.rmSync(folder, { recursive: true, force: true }));

const at = name => path.join(folder, name);
const child = ['Zofia', 'Quillfeather', 'quillfeather', '2015-11-29'];

/** Runs the program in the test's folder. No word of `line` has a space in it. */
function attempt(line, env = {}) {
  const done = spawnSync(program, line.split(' '), { cwd: folder, env: { ...process.env, ...env }, encoding: 'utf8', timeout: 60000, maxBuffer: 2 ** 26 });
  return { status: done.status, text: done.stdout + done.stderr };
}

function run(line, env) {
  const { status, text } = attempt(line, env);
  assert.equal(status, 0, `${line}: ${text}`);
  return text;
}

const createKey = name => /key ([0-9a-f]{16}) /.exec(run(`key create ${name}`))[1];
const [idA, idB] = ['a.key', 'b.key'].map(createKey);
const secretA = fs.readFileSync(at('a.key'), 'utf8').trim();

/** Writes a configuration with these encryption settings, and returns its option. */
function configure(...settings) {
  const text = `touchline {\n data-directory = "office/data"\n encryption {\n${settings.join('\n')}\n }\n}\n`;
  fs.writeFileSync(at('one.conf'), text);
  return '--config one.conf';
}

const filesOf = directory =>
  fs
    .readdirSync(directory, { recursive: true, encoding: 'utf8' })
    .map(x => path.join(directory, x))
    .map(x => `${x} ${fs.statSync(x).isFile() ? fs.readFileSync(x, 'latin1') : ''}`)
    .join();

/** Starts the single server, and kills it once it serves. Returns its log. */
async function serve(config) {
  const [port] = await freePorts(1, 0);
  const server = spawn(program, ['front', ...config.split(' '), '--listen', `127.0.0.1:${port}`], { cwd: folder });
  const closed = once(server, 'close');
  let log = '';
  server.stderr.on('data', x => (log += x));
  try {
    await eventually(async () => {
      assert.equal(server.exitCode, null, log);
      return (await fetch(`http://127.0.0.1:${port}/readyz`).catch(() => undefined))?.ok;
    }, 'the server');
    assert.match(run('history site/u12 --data-dir office/data'), /site/, 'commands reach a running server without the key');
  } finally {
    server.kill('SIGKILL');
    await closed;
  }
  fs.rmSync(at('office/data/door'));
  return log;
}

test('a key is private, is never overwritten, and is read as editors save it', () => {
  assert.equal(fs.statSync(at('a.key')).mode & 0o777, 0o600);
  assert.match(attempt('key create a.key').text, /already exists/);
  configure('key-file = "saved.key"');
  const check = bytes => {
    fs.writeFileSync(at('saved.key'), bytes, { mode: 0o600 });
    return attempt('config check one.conf');
  };
  for (const saved of [secretA, `\ufeff${secretA.toUpperCase()}\r\n`, Buffer.from(`\ufeff${secretA}\r\n`, 'utf16le')])
    assert.ok(check(saved).text.includes(`Encryption: key ${idA}.`));
  for (const wrong of ['', secretA.slice(1), `${secretA.slice(1)}x`, `${secretA}\n${secretA}`]) {
    const { status, text } = check(wrong);
    assert.equal(status, 1);
    assert.match(text, /one.conf:4: touchline.encryption.key-file/);
    assert.ok(!text.includes(secretA.slice(1)));
  }
  fs.chmodSync(at('saved.key'), 0o644);
  assert.match(check(secretA).text, /Warning: .* every user/);
});

test('the key comes from a command or a systemd credential, and failures are reported', () => {
  const check = (settings, env) => {
    configure(...settings);
    return attempt('config check one.conf', env);
  };
  assert.ok(check(['key-command = "cat a.key"']).text.includes(idA));
  assert.ok(check(['key-credential = "b.key"'], { CREDENTIALS_DIRECTORY: folder }).text.includes(idB));
  assert.match(check(['key-credential = "b.key"'], { CREDENTIALS_DIRECTORY: '' }).text, /Warning: .* inside the service/);
  for (const [settings, expected] of [
    [['key-command = "cat a.key; exit 3"'], /exit status 3/],
    [['key-command = "sleep 600"', 'command-timeout = 50ms'], /within 50 ms/],
    [['key-command = "yes"'], /more than 4096 bytes/],
    [['key-file = "none.key"'], /There is no file/],
    [['key-file = "a.key"', 'key-command = "cat a.key"'], /cannot be used together/]
  ]) {
    const { status, text } = check(settings);
    assert.equal(status, 1);
    assert.match(text, expected);
    assert.ok(!text.includes(secretA));
  }
});

test('a league of release 0.2.0 is encrypted when its server starts', async () => {
  const archive = fileURLToPath(new URL('../../data/stored/2c41290-office.tar.xz', import.meta.url));
  assert.equal(spawnSync('tar', ['-xf', archive, '-C', folder]).status, 0);
  const config = configure('key-file = "a.key"');
  const exported = run(`export - ${config}`);
  assert.notDeepEqual(tracesIn(at('office/data'), child), [], 'a command does not change the key');
  const log = await serve(config);
  assert.ok(log.includes(`from unencrypted to key ${idA}`) && !log.includes(secretA), log);
  assert.deepEqual(tracesIn(at('office/data'), child), []);
  const lines = new Set(run(`export - ${config}`).split('\n'));
  assert.deepEqual(exported.split('\n').filter(x => x.includes('Zofia') && !lines.has(x)), []);
  run(`upgrade finish ${config}`);
  run(`compact ${config}`);
  run(`upgrade check ${config}`);
  assert.match(run('audit --data-dir office/data', { TOUCHLINE_KEY_FILE: 'a.key' }), /adds up/);
  assert.match(run(`export - ${config}`), /Zofia Quillfeather/);
  assert.deepEqual(tracesIn(at('office/data'), child), []);
});

test('a server waits for its key command, and can be stopped meanwhile', async t => {
  const [http, port] = await freePorts(2, 0);
  const nodes = `nodes = [{id = 1, host = "127.0.0.1", port = ${port}, data-directory = "waiting-node"}]`;
  const rest = `cluster {\nname = "waiting"\n${nodes}\n}\nfront {\nlisten = "127.0.0.1:${http}"\n}\n`;
  const start = (words, command) => {
    fs.writeFileSync(at('waiting.conf'), `touchline {\nencryption {\nkey-command = "${command}"\n}\n}\n${rest}`);
    const server = spawn(program, [...words, '--config', 'waiting.conf'], { cwd: folder });
    t.after(() => server.kill('SIGKILL'));
    let log = '';
    server.stderr.on('data', x => (log += x));
    const stop = async () => {
      server.kill('SIGTERM');
      assert.deepEqual(await once(server, 'close'), [0, null], log);
    };
    return { stop, logs: text => eventually(() => log.includes(text), text) };
  };
  for (const words of [['front', '--data-dir', 'waiting-front'], ['node', '--id', '1']]) {
    fs.rmSync(at('late.key'), { force: true });
    const late = start(words, 'cat late.key');
    await late.logs('failed with exit status 1');
    fs.copyFileSync(at('a.key'), at('late.key'));
    await late.logs(`encrypted with the key ${idA}`);
    await late.stop();

    for (const [command, sign] of [['true', 'does not give a valid encryption key'], ['echo hanging >&2; sleep 600', 'hanging']]) {
      const waiting = start(words, command);
      await waiting.logs(sign);
      await waiting.stop();
    }
  }
});

test('a wrong or missing key stops every command, and changes nothing', async () => {
  const [port] = await freePorts(1, 0);
  const before = filesOf(at('office/data'));
  const commands = [`front --listen 127.0.0.1:${port}`, 'audit', 'export -', 'compact', 'backup unwanted', 'upgrade check', 'upgrade finish'];
  const lines = [...commands.map(x => `${x} --data-dir office/data`), 'recover office/data --into unwanted --yes'];
  for (const line of lines)
    for (const [file, expected] of [['', 'no key is configured'], ['b.key', `the configured key is ${idB}`]]) {
      const { status, text } = attempt(line, { TOUCHLINE_KEY_FILE: file });
      assert.equal(status, 1, `${line}: ${text}`);
      assert.ok(text.includes(`office/data is encrypted with the key ${idA}, but ${expected}`), `${line}: ${text}`);
      assert.ok(filesOf(at('office/data')) === before, line);
    }
});

test('restoring and recovering write encrypted directories', () => {
  const config = configure('key-file = "b.key"', 'old-key-command = "cat a.key"');
  run(`backup saved ${config}`);
  run(`restore saved ${config} --data-dir restored`);
  run(`recover office/data --into recovered --yes ${config}`);
  for (const name of ['restored', 'recovered']) {
    assert.deepEqual(tracesIn(at(name), child), []);
    assert.match(run(`export - --data-dir ${name}`, { TOUCHLINE_KEY_FILE: 'b.key' }), /Zofia Quillfeather/);
  }
});

test('three nodes switch encryption on, rotate the key and switch it off, one at a time', async t => {
  const cluster = new RealCluster({ name: 'encrypted' });
  t.after(() => cluster.stop());
  await cluster.start(3);
  // A short journal is quicker to search.
  const plain = fs.readFileSync(cluster.configuration, 'utf8').replace('replicas =', 'limits { journal-bytes = 1048576 }\n replicas =');
  const use = (...settings) =>
    fs.writeFileSync(cluster.configuration, plain.replace('touchline {', `touchline {\n encryption {\n${settings.join('\n')}\n}`));
  const directory = id => path.join(cluster.folder, `node-${id}`);
  const stop = async id => {
    const ended = once(cluster.nodes.get(id), 'exit');
    cluster.kill(id);
    await ended;
  };
  const start = async id => {
    cluster.startNode(id);
    await eventually(() => cluster.isReady(id), `node ${id}`, 60000);
  };
  let teams = 0;
  const register = () => cluster.run('', 'send', 'team.create', 'league=u12', `name=Team ${(teams += 1)}`, 'stadium=Zofia Quillfeather Park', '--id', `team-${teams}`);
  const keyIds = async () => JSON.parse(await cluster.run('', 'nodes', '--format', 'json')).nodes.map(x => x.key_id ?? '');
  const restartEach = async (from, to) => {
    for (const id of [1, 2, 3]) {
      await register();
      await stop(id);
      await start(id);
      const expected = [1, 2, 3].map(x => (x <= id ? to : from));
      await eventually(async () => String(await keyIds()) === String(expected), `the keys ${expected}`);
    }
  };
  const traces = () => [1, 2, 3].flatMap(id => tracesIn(directory(id), child));

  await register();
  assert.notDeepEqual(traces(), []);
  use(`key-file = "${at('a.key')}"`);
  await restartEach('', idA);
  assert.deepEqual(traces(), []);
  assert.ok((await cluster.run('', 'nodes')).includes(`key ${idA}`));

  // An erasure replaces the files, and the new ones are encrypted too.
  await cluster.run('', 'send', 'player.add', 'league=u12', 'team=team-1', 'player.name=Wren Larkspur', '--id', 'wren');
  assert.match(await cluster.run('', 'person', 'erase', '--league', 'u12', '--name', 'Wren Larkspur', '--yes'), /is complete/);
  assert.doesNotMatch(await cluster.run('', 'export', '-'), /Larkspur/);
  assert.deepEqual(traces(), []);

  await stop(2);
  use(`key-file = "${at('b.key')}"`);
  const before = filesOf(directory(2));
  assert.match(attempt(`node --config ${cluster.configuration} --id 2`).text, /is encrypted with the key/);
  assert.ok(filesOf(directory(2)) === before);

  // Real damage is still repaired from the others.
  const file = path.join(directory(2), 'data.mdb');
  const bytes = fs.readFileSync(file);
  for (let i = bytes.indexOf('touchline/journal'); i >= 0; i = bytes.indexOf('touchline/journal', i + 1)) bytes[i + 40] ^= 1;
  fs.writeFileSync(file, bytes);
  use(`key-file = "${at('a.key')}"`);
  await start(2);
  await eventually(async () => !(await cluster.run('', 'partitions', '--format', 'json')).includes('"installing": true'), 'the copy');
  assert.deepEqual(traces(), []);
  for (const name of ['data.mdb', 'journal']) fs.rmSync(path.join(directory(2), 'aside', name));

  use(`key-file = "${at('b.key')}"`, `old-key-file = "${at('a.key')}"`);
  await restartEach(idA, idB);
  assert.deepEqual(traces(), []);
  use(`old-key-file = "${at('b.key')}"`);
  await restartEach(idB, '');
  assert.notDeepEqual(traces(), []);
  const exported = await cluster.run('', 'export', '-');
  for (let team = 1; team <= teams; ++team) assert.ok(exported.includes(`"Team ${team}"`), `Team ${team}`);
});
