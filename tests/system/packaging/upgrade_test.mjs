// "touchline upgrade check" reads what released versions left, and leaves it as it is.
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { after, test } from 'node:test';

const program = path.join(process.env.TOUCHLINE_BINARY_DIR, 'touchline');
const stored = path.join(process.env.TOUCHLINE_SOURCE_DIR, 'tests/data/stored');
const folder = mkdtempSync(path.join(os.tmpdir(), 'touchline-upgrade-'));
after(() => rmSync(folder, { recursive: true, force: true }));

function unpacked(archive) {
  const out = mkdtempSync(path.join(folder, 'data-'));
  execFileSync('tar', ['-xJf', path.join(stored, archive), '-C', out, '--strip-components=1']);
  return out;
}

const check = (...words) =>
  spawnSync(program, ['upgrade', 'check', ...words], { encoding: 'utf8', cwd: folder });

/** Every file below a folder that holds data, with what is in it. */
const contentOf = where =>
  readdirSync(where, { recursive: true, withFileTypes: true })
    .filter(x => x.isFile() && /^(data.mdb|journal)$/.test(x.name))
    .map(x => path.join(x.parentPath, x.name))
    .map(x => `${x} ${createHash('sha256').update(readFileSync(x)).digest('hex')}`)
    .sort();

test('the data directory of the first release is understood and not changed', () => {
  const data = unpacked('29d063c-one.tar.xz');
  const before = contentOf(data);
  assert.ok(before.length);
  const { status, stdout, stderr } = check('--data-dir', data);
  assert.equal(status, 0, stdout + stderr);
  assert.match(stdout, /^Records: \d{3,} in \d+ entities, all readable\.$/m);
  assert.match(stdout, /can use this configuration and data\.$/m);
  assert.deepEqual(contentOf(data), before);
});

for (const [archive, directory] of [
  ['29d063c-one.tar.xz', '.'],
  ['2c41290-office.tar.xz', 'data'],
  ['6b91ff90-demo.tar.xz', 'data'],
  ['89018977-demo.tar.xz', 'data']
])
  test(`the events in ${archive} still give the states that the release stored`, () => {
    const { stdout, stderr } = check('--data-dir', path.join(unpacked(archive), directory));
    assert.match(stdout, /^States: [1-9]\d* compared, 0 would change\.$/m, stdout + stderr);
  });

test('of a cluster the configuration is read too', () => {
  const data = unpacked('29d063c-three.tar.xz');
  const before = contentOf(data);
  const config = path.join(data, 'cluster.conf');
  const { status, stdout, stderr } = check('--config', config);
  assert.equal(status, 0, stdout + stderr);
  assert.match(stdout, /^Cluster [^]*^Records: \d{3,} in/m);
  assert.deepEqual(contentOf(data), before);

  writeFileSync(config, readFileSync(config, 'utf8').replace('name =', 'nmae ='));
  const wrong = check('--config', config);
  assert.equal(wrong.status, 1);
  assert.match(wrong.stdout + wrong.stderr, /nmae/);
});
