// The Debian package, as dpkg sees it. bare_root_test installs and removes it.
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { after, test } from 'node:test';

const build = process.env.TOUCHLINE_BINARY_DIR;
const folder = mkdtempSync(path.join(os.tmpdir(), 'touchline-package-'));
after(() => rmSync(folder, { recursive: true, force: true }));

const missing = ['dpkg-deb', 'dpkg-shlibdeps', 'file'].find(x => spawnSync(x, ['--version']).error);

/** Makes the package, quickly, and returns where it is. */
function made(name, config = 'CPackConfig.cmake') {
  const out = path.join(folder, name);
  mkdirSync(out);
  const words = ['--config', path.join(build, config), '-B', out];
  execFileSync('cpack', [...words, '-D', 'CPACK_DEBIAN_COMPRESSION_TYPE=none'], {
    encoding: 'utf8',
    env: { ...process.env, SOURCE_DATE_EPOCH: '1700000000' }
  });
  return path.join(out, readdirSync(out).find(x => x.endsWith('.deb')));
}

const deb = (...words) => execFileSync('dpkg-deb', words, { encoding: 'utf8' });

test('the package has what a Debian package has', { skip: missing && `no ${missing}` }, () => {
  const file = made('first');
  assert.match(path.basename(file), /^touchline_[\d.]+_\w+\.deb$/);

  const needed = deb('--field', file, 'Depends');
  for (const library of ['libc6 (>=', 'liblmdb0', 'libprotobuf32', 'adduser', 'procps', 'ca-certificates'])
    assert.ok(needed.includes(library), `${library} in ${needed}`);

  const content = new Map(
    deb('--contents', file)
      .trim()
      .split('\n')
      .map(x => x.split(/\s+/))
      .map(([mode, owner, , , , name]) => [name, `${mode} ${owner}`])
  );
  const expected = {
    './usr/bin/touchline': '-rwxr-xr-x root/root',
    './usr/lib/touchline/libstdc++.so.6': '-rw-r--r-- root/root',
    './etc/touchline/touchline.conf': '-rw-r--r-- root/root',
    './var/lib/touchline/': 'drwxr-xr-x root/root',
    './usr/lib/systemd/system/touchline.service': '-rw-r--r-- root/root',
    './usr/lib/systemd/system/touchline@.service': '-rw-r--r-- root/root',
    './usr/share/man/man1/touchline.1.gz': '-rw-r--r-- root/root',
    './usr/share/bash-completion/completions/touchline': '-rw-r--r-- root/root',
    './usr/share/touchline/data/2022-23/en.1.json': '-rw-r--r-- root/root',
    './usr/share/doc/touchline/examples/alertmanager.yml': '-rw-r--r-- root/root',
    './usr/share/doc/touchline/examples/prometheus-alerts.yml': '-rw-r--r-- root/root',
    './usr/share/doc/touchline/examples/grafana-dashboard.json': '-rw-r--r-- root/root'
  };
  for (const [name, how] of Object.entries(expected)) assert.equal(content.get(name), how, name);

  const unpacked = path.join(folder, 'unpacked');
  deb('--raw-extract', file, unpacked);
  const read = name => readFileSync(path.join(unpacked, name), 'utf8');
  assert.equal(read('DEBIAN/conffiles'), '/etc/touchline/touchline.conf\n');
  assert.match(read('etc/touchline/touchline.conf'), /data-directory = "\/var\/lib\/touchline"/);
  assert.match(
    read('usr/lib/systemd/system/touchline.service'),
    /^ExecStart=\/usr\/bin\/touchline node --config \/etc\/touchline\/touchline.conf$/m
  );
  assert.match(
    read('usr/lib/systemd/system/touchline.service'),
    /^EnvironmentFile=-\/etc\/touchline\/environment$/m
  );
  const sections = execFileSync('readelf', ['-SW', path.join(unpacked, 'usr/bin/touchline')], {
    encoding: 'utf8'
  });
  assert.doesNotMatch(sections, /\.debug_|\.symtab/);

  assert.ok(readFileSync(file).equals(readFileSync(made('second'))), 'the same bytes again');
});

test('libtouchline-dev has the library, and nothing of the program', { skip: missing && `no ${missing}` }, () => {
  const file = made('library', 'CPackLibraryConfig.cmake');
  assert.match(path.basename(file), /^libtouchline-dev_[\d.]+_\w+\.deb$/);
  assert.match(deb('--field', file, 'Depends'), /libprotobuf-dev.*protobuf-compiler/);
  const content = deb('--contents', file);
  for (const name of [
    'include/touchline/application.hpp',
    'include/touchline/options.proto',
    'include/touchline/workflow.hpp',
    'share/doc/libtouchline-dev/examples/booking/payment_service.mjs',
    'lib/libtouchline.a',
    'lib/cmake/Touchline/TouchlineConfig.cmake',
    'libexec/touchline/touchline-catalogue',
    'share/doc/libtouchline-dev/examples/bank/bank.proto'
  ])
    assert.ok(content.includes(` ./usr/${name}\n`), name);
  assert.doesNotMatch(content, /usr\/bin|\.\/etc|\.parts/);
  assert.doesNotMatch(deb('--contents', made('program')), /usr\/include|libtouchline/);
});
