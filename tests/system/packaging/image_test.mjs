// The OCI image, and data that moves between it, the archive and the package's program.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { OutsideWorld, firstAccount, resolvConf } from './outside_world.mjs';
import { packArchive, program, source, untar, version } from './packed.mjs';
import { Process, SealedRoot, folderOf, work } from './sealed_root.mjs';
import { UnpackedImage } from './unpacked_image.mjs';

const image = new UnpackedImage();
const data = '/var/lib/touchline';

test('the image is small, and has one program', () => {
  assert.ok(fs.statSync(image.tar).size < 60e6);
  assert.deepEqual(fs.readdirSync(image.file('usr/bin')), ['touchline']);
});

test('it serves as user 10001 with nothing writable but its volume, and stops on SIGTERM', async t => {
  const world = new OutsideWorld();
  t.after(() => world.stop());
  await world.start();
  image.write('etc/resolv.conf', resolvConf);
  fs.appendFileSync(image.file('etc/ssl/certs/ca-certificates.crt'), world.ca);
  const volumes = { [data]: image.newVolume(data) };
  const server = image.start(image.defaultCommand, { env: world.env, volumes });
  t.after(() => server.stop());
  // Commands that use a bucket need a temporary folder.
  image.defaults.volumes = { ...volumes, '/tmp': image.newVolume('/tmp') };
  await world.check(image, server);

  const status = fs.readFileSync(`/proc/${server.pid}/status`, 'utf8');
  for (const line of [/^Uid:(\t10001){4}$/m, /^Gid:(\t10001){4}$/m, /^NSpid:.*\t1$/m, /^CapEff:\t0+$/m])
    assert.match(status, line);
  assert.throws(() => fs.writeFileSync(`/proc/${server.pid}/root/tmp/file`, ''), { code: 'EROFS' });
  assert.ok((await fetch('http://127.0.0.2:8080/readyz')).ok, 'it listens on every address');
  await image.start(['touchline', 'health']).output();
  assert.equal(await server.stop(), 0);
  assert.equal(await image.start(['touchline', 'health']).ended, 1);
});

test('it plays the bundled season', async () => {
  const words = ['touchline', 'run', '--config', '/usr/share/touchline/default.conf', '--data-dir', 'trial'];
  const volumes = { [data]: image.newVolume(data) };
  assert.match(await image.start(words, { volumes }).output(), /Manchester City.* 89/);
});

test('the package, the image and the archive each open the data of the other two', async t => {
  // The user of the Containerfile's image, who is unknown in this one.
  const [uid, gid] = [100, 101];
  const user = `${uid}:${gid}`;
  const volumes = { [data]: folderOf(user) };
  const host = new SealedRoot(untar(packArchive(work), path.join(work, 'host')), { user, volumes });
  const top = `/touchline-${version}`;
  const [installed, config] = ['touchline', 'touchline.conf'].map(x => path.join(work, x));
  const template = fs.readFileSync(path.join(source, 'packaging/touchline.conf'), 'utf8');
  fs.writeFileSync(config, template.replace('@var@', volumes[data]));
  fs.copyFileSync(program, installed);
  fs.chmodSync(work, 0o755);
  const start = {
    package: () => new Process([installed, 'node', '--config', config], { uid, gid, cwd: '/' }),
    image: () => image.start(image.defaultCommand, { user, volumes }),
    archive: () => host.start([`${top}/bin/touchline`, 'node', '--config', `${top}/share/touchline/touchline.conf`])
  };

  let api;
  const teams = [];
  const builds = new Set();
  for (const form of ['package', 'image', 'archive', 'package', 'archive', 'image', 'package']) {
    const server = start[form]();
    t.after(() => server.stop());
    await server.ready();
    api ??= await firstAccount(server);
    for (const team of teams) await api('GET', `/v1/leagues/vale.1/teams/${team}`);
    teams.push(`${form}-${teams.length}`);
    await api('POST', '/v1/leagues/vale.1/teams', { team: teams.at(-1), name: teams.at(-1) });
    // Every other start has to recover from a crash.
    await server.stop(teams.length % 2 ? 'SIGTERM' : 'SIGKILL');
    const stored = execFileSync('grep', ['-rahoE', `${version}\\+[0-9a-f]{12}`, volumes[data]], {
      env: { LC_ALL: 'C' }
    });
    for (const build of `${stored}`.trim().split('\n')) builds.add(build);
  }
  assert.equal(builds.size, 1, 'all three are the same build, so they keep snapshots and views');
});
