// The self-contained archive on hosts that have none of Debian 12's libraries. tools/release-trial adds hosts with an
// older and a newer glibc, as folders in TOUCHLINE_HOST_ROOTS.
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { after, before, test } from 'node:test';
import { RealBrowser } from '../../support/browser/real_browser.mjs';
import { OutsideWorld, firstAccount, resolvConf } from './outside_world.mjs';
import { packArchive, source, untar, version } from './packed.mjs';
import { PrintedLines } from './printed_lines.mjs';
import { Process, SealedRoot, folderOf, quoted, work } from './sealed_root.mjs';

/** Not in any host's /etc/passwd. */
const user = '4321:4321';
const archive = packArchive(work);
const unpacked = path.join(untar(archive, work), `touchline-${version}`);
/** Has every character at which the dynamic loader splits a list. */
const place = '/opt/our league; 2026:27 für alle';
const world = new OutsideWorld();
before(() => world.start());
after(() => world.stop());

/** A host with the archive in a read-only folder, and a link to its program on the PATH. */
function hostIn(folder, env = {}) {
  const volumes = { '/tmp': folderOf(user) };
  const root = new SealedRoot(path.resolve(work, folder), {
    user,
    volumes,
    cwd: '/tmp',
    env: { PATH: '/links', ...env }
  });
  for (const x of ['opt', 'links']) fs.mkdirSync(root.file(x), { recursive: true });
  execFileSync('cp', ['-al', unpacked, root.file(place)]);
  fs.symlinkSync(`${place}/bin/touchline`, root.file('links/touchline'));
  root.write('etc/resolv.conf', resolvConf);
  return root;
}

const bundledAuthorities = `${place}/share/touchline/system/ca-certificates.crt`;

async function checkServer(t, root) {
  const server = root.start(['touchline', 'front', '--data-dir', 'league'], { env: world.env });
  t.after(() => server.stop());
  await world.check(root, server);
  const code = fs.readFileSync(`/proc/${server.pid}/maps`, 'utf8').match(/ r-xp .* \/.*/g);
  assert.deepEqual(
    code.filter(x => !x.includes(place)),
    [],
    'no code of the host is loaded'
  );
  assert.equal(fs.readFileSync(`/proc/${server.pid}/comm`, 'utf8'), 'touchline\n');
  assert.equal(await server.stop(), 0);
}

test("the manual's first lines lead to a table in a browser, and to a league of one's own", async t => {
  const home = folderOf(user);
  fs.chmodSync(work, 0o755);
  fs.linkSync(archive, path.join(home, path.basename(archive)));
  const type = lines => {
    const script = [...lines.slice(0, -1), `exec ${lines.at(-1)}`].join('\n');
    const how = { uid: 4321, gid: 4321, cwd: home, env: { HOME: home, PATH: '/usr/bin:/bin' } };
    const shell = new Process(['sh', '-ec', script], how);
    t.after(() => shell.stop());
    return shell;
  };
  const lines = new PrintedLines(['install.md']).take('install.md', 'Try it').map(x => x.text);
  const [unpack, enter, startDemo, startOwn, ...others] = lines;
  assert.deepEqual(others, []);

  const started = performance.now();
  const demo = type([unpack, enter, startDemo]);
  const [link] = await demo.prints(/http:\S+(?=\n)/);
  const browser = new RealBrowser();
  t.after(() => browser.stop());
  await browser.start();
  const page = await browser.open();
  await page.goto(link);
  await page.locator('table').getByText('Red Lion').first().waitFor();
  t.diagnostic(`From the archive to a table: ${Math.round(performance.now() - started)} ms`);
  assert.equal(await demo.stop('SIGINT'), 0);

  await firstAccount(type([enter, startOwn]));
});

test('a server works in an empty root, with the bundled authorities', async t => {
  const root = hostIn('empty');
  const bundled = fs.readFileSync(root.file(bundledAuthorities), 'utf8');
  assert.ok(bundled.match(/^-----BEGIN CERTIFICATE/gm).length > 100);
  assert.equal(await world.isTrustedBy(root), false);
  root.write(bundledAuthorities, bundled + world.ca);
  await checkServer(t, root);
});

test('a server works on musl, with settings that only suit the libraries of that host', async t => {
  const root = hostIn('musl', { LD_LIBRARY_PATH: '/musl', LD_PRELOAD: '/musl/libm.so.6', LANG: 'de_DE.UTF-8' });
  const musl = fs.readFileSync('/lib/ld-musl-x86_64.so.1');
  for (const x of ['lib/ld-musl-x86_64.so.1', 'lib/libc.so.6', 'musl/libm.so.6']) root.write(x, musl);
  root.write('etc/nsswitch.conf', 'passwd: sss\nhosts: myhostname resolve\n');
  root.write('usr/lib/ssl/openssl.cnf', 'openssl_conf = a\n[a]\nalg_section = b\n[b]\ndefault_properties = fips=yes\n');
  root.write('usr/share/zoneinfo/Europe/Berlin', fs.readFileSync('/usr/share/zoneinfo/UTC'));
  root.write('etc/ssl/cert.pem', world.ca);
  await checkServer(t, root);
});

for (const folder of process.env.TOUCHLINE_HOST_ROOTS?.split(':') ?? [])
  test(`a server works on ${path.basename(folder)}`, async t => {
    const root = hostIn(folder);
    root.write('etc/ssl/certs/ca-certificates.crt', world.ca);
    await checkServer(t, root);
  });

test("each distribution's authorities replace the bundled ones", async () => {
  const root = hostIn('authorities');
  const files = ['ssl/certs/ca-certificates.crt', 'pki/ca-trust/extracted/pem/tls-ca-bundle.pem'];
  for (const file of [...files, 'pki/tls/certs/ca-bundle.crt', 'ssl/ca-bundle.pem']) {
    root.write(`etc/${file}`, world.ca);
    assert.ok(await world.isTrustedBy(root), file);
    fs.rmSync(root.file(`etc/${file}`));
  }
  root.write('etc/ssl/ca-bundle.pem', fs.readFileSync(root.file(bundledAuthorities)));
  root.write(bundledAuthorities, world.ca);
  assert.equal(await world.isTrustedBy(root), false);
});

test('the program finds its bundled season', async () => {
  assert.match(await hostIn('season').start(['touchline', 'run']).output(), /Manchester City.* 89/);
});

test('the program starts a cluster of itself, and its shell reads UTF-8 from a terminal', async t => {
  const root = hostIn('cluster', { TERM: 'xterm-256color' });
  const config = fs.readFileSync(path.join(source, 'config/cluster-3.conf'), 'utf8');
  root.write('etc/touchline/touchline.conf', config.replaceAll('"../', '"/tmp/'));
  const cluster = root.start(['touchline', 'cluster', '--config', '/etc/touchline/touchline.conf']);
  t.after(() => cluster.stop());
  for (const port of [8081, 8082, 8083]) await cluster.ready(port);

  const shell = new Process(['script', '-qec', quoted(root.command(['touchline', 'shell'])), '/dev/null']);
  await shell.prints(/> /);
  shell.child.stdin.write('münchenß\x7f\n');
  await shell.prints(/"münchen"[^]*> /);
  shell.child.stdin.write('exit\n');
  assert.doesNotMatch(await shell.output(), /dumb terminal/);
});

test('a copy of the launcher says that it needs its folder', () => {
  const copy = path.join(folderOf(user), 'touchline');
  fs.copyFileSync(path.join(unpacked, 'bin/touchline'), copy);
  const { status, stderr } = spawnSync(copy, ['--version'], { encoding: 'utf8' });
  assert.equal(status, 127);
  assert.match(stderr, /use a symbolic link instead of a copy/);
});

test('the bundled software is listed with versions and licence texts', () => {
  const read = name => fs.readFileSync(path.join(unpacked, 'share/doc/touchline', name), 'utf8');
  const rows = [...read('THIRD-PARTY.md').matchAll(/^\| (\S+) \| (.+?) \|.*\((licences\S+)\) \|$/gm)];
  const known = fs.readFileSync(path.join(source, 'packaging/licences/components.txt'), 'utf8');
  assert.deepEqual(new Set(rows.map(x => x[1])), new Set(known.match(/^[^#\s]+/gm)));
  for (const [, name, release, file] of rows) {
    assert.match(release, /\d/, name);
    assert.match(read(file), /copyright/i, name);
  }
  assert.match(read('licences/common-licenses/LGPL-2.1'), /LESSER GENERAL PUBLIC LICENSE/);
});

test('the sandbox simulates the program behind the launcher', () => {
  const cwd = folderOf(user);
  const run = (...words) => execFileSync(path.join(unpacked, 'bin/touchline'), words, { cwd, encoding: 'utf8' });
  run('send', 'team.create', 'league=town', 'name=Ash', '--id', 'ash', '--data-dir', 'data');
  run('backup', 'backups', '--data-dir', 'data');
  const printed = run('sandbox', 'backups', '-c', 'sandbox skip 3d', '-c', 'nodes', '-c', 'send team.list league=town');
  assert.match(printed, /127\.0\.1\.3:\d+ +active .* 72 h/u);
  assert.match(printed, /Ash/u);
});
