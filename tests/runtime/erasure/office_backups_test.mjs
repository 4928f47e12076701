// Backups and restores after an erasure, with the data and the backups of release 0.2.0.
import assert from 'node:assert/strict';
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { after, before, test } from 'node:test';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { tracesIn } from '../../support/storage/file_traces.mjs';

const program = path.join(process.env.TOUCHLINE_BINARY_DIR ?? '', 'touchline');
const inTests = (/** @type {string} */ name) => new URL(`../../${name}`, import.meta.url).pathname;
const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'touchline-erased-backups-'));
const at = (/** @type {string[]} */ ...names) => path.join(folder, ...names);
// The first account gets a pseudonym. The second keeps its user name, which is also a team's key.
const accounts = ['u12/viewer', 'u12/oak'];
const erased = ['Quillfeather', '2015-11-29', 'u12/viewer'];
const env = { ...process.env };
/** @type {import('node:child_process').ChildProcess[]} */
const started = [];
let oldMoment = '';

/** @param {string} line The arguments, separated by spaces. */
const attempt = line => spawnSync(program, line.split(' '), { cwd: folder, env, encoding: 'utf8', maxBuffer: 2 ** 28 });

/** @param {string} line */
function run(line) {
  const { status, stdout, stderr } = attempt(line);
  assert.equal(status, 0, `${line}: ${stderr}${stdout}`);
  return stdout;
}

const copy = (/** @type {string} */ from, /** @type {string} */ to) => fs.cpSync(at(from), at(to), { recursive: true });
const filesIn = (/** @type {string} */ name, /** @type {string} */ ending) =>
  fs.readdirSync(at(name)).filter(x => x.endsWith(ending));

/** @param {string} data */
function checkErased(data, hasAccounts = true) {
  assert.deepEqual(tracesIn(at(data), erased), []);
  assert.notDeepEqual(tracesIn(at(data), ['Anna Ashson']), []);
  const isActive = (/** @type {string} */ name) =>
    attempt(`history identity/${name} --data-dir ${data}`).stdout.includes('account.activate');
  assert.deepEqual(['u12/admin', ...accounts].map(isActive), [hasAccounts, false, false]);
  const erasures = JSON.parse(run(`erasure list --data-dir ${data} --format json`));
  assert.deepEqual(
    erasures.map((/** @type {{stage: string}} */ x) => x.stage),
    ['ERASURE_COMPLETE', 'ERASURE_COMPLETE']
  );
  assert.match(run(`audit --data-dir ${data}`), /Everything adds up/);
}

before(() => {
  execFileSync('tar', ['-xJf', inTests('data/stored/2c41290-office.tar.xz'), '-C', folder, '--strip-components=1']);
  oldMoment = new Date(JSON.parse(run('backup list backups --format json'))[0].moment_ms).toISOString();
  copy('backups', 'unaware');
  run('upgrade finish --data-dir data');
  run('download u12 u12.touchline --data-dir data');
  copy('data', 'unerased');
  // The player ash.13 has the same date of birth.
  run('erasure start --tenant u12 --id ash.9 --id ash.13 --yes --data-dir data');
  run(`erasure start --tenant u12 --id ${accounts.join(' --id ')} --yes --data-dir data`);
  assert.match(run('backup backups --data-dir data'), /Backup 3 covers[^]*full backup[^]*backup purge backups/);
});

after(() => {
  for (const x of started) x.kill('SIGKILL');
  fs.rmSync(folder, { recursive: true, force: true });
});

test('the new backup and the list of erasures do not contain the child', () => {
  const files = new Set(tracesIn(at('backups'), erased).map(x => x.slice(0, 4)));
  assert.deepEqual([...files].filter(x => x !== '0002'), ['0001']);
  for (const file of [at('backups', filesIn('backups', '.erasures')[0] ?? ''), at('u12.touchline')])
    assert.equal(fs.statSync(file).mode & 0o777, 0o600);
  assert.doesNotMatch(run('restore backups --data-dir newest'), /Applied/);
  checkErased('newest');
});

test('a restore of an older moment applies the erasures, and its backups carry them on', () => {
  assert.match(run(`restore backups --data-dir older --at ${oldMoment}`), /Applied 2 later erasures/);
  checkErased('older');
  run('backup next --data-dir older');
  assert.deepEqual(tracesIn(at('next'), erased), []);
  assert.equal(filesIn('next', '.erasures').length, 1);
});

test('so does a restore of one league, alone or beside the others', () => {
  assert.match(run(`restore backups --league u12 --data-dir alone --at ${oldMoment}`), /Applied 2/);
  checkErased('alone', false);
  assert.match(run(`restore unaware --league u12 --beside data --data-dir beside`), /Applied 2/);
  checkErased('beside');
  run('restore backups --league u14 --beside unerased --data-dir lagging');
  checkErased('lagging');
  run('restore backups --league u14 --data-dir other');
  assert.equal(run('erasure list --data-dir other --format json').trim(), '[]');
});

test('a league that is restored or loaded into a cluster does not bring the child back', () => {
  assert.match(run(`restore backups --league u12 --running --yes --at ${oldMoment} --data-dir newest`), /Applied 2/);
  checkErased('newest');
  assert.notDeepEqual(tracesIn(at('u12.touchline'), erased), []);
  assert.match(run('load u12.touchline --replace --yes --data-dir older'), /Applied 2 later erasures/);
  checkErased('older');
});

test('recovery writes a clean directory', () => {
  assert.match(run('recover data --into recovered --yes'), /Applied 2 erasures/);
  checkErased('recovered');
});

test('a damaged list is refused, and a missing one is replaced by the backups', () => {
  copy('backups', 'damaged');
  const list = at('damaged', filesIn('damaged', '.erasures')[0] ?? '');
  fs.truncateSync(list, 40);
  assert.match(attempt('backup verify damaged').stderr, /list of erasures .* is damaged/);
  assert.match(attempt('restore damaged --data-dir refused').stderr, /list of erasures .* is damaged/);
  fs.rmSync(list);
  assert.match(run(`restore damaged --data-dir unlisted --at ${oldMoment}`), /Applied 2/);
  assert.deepEqual(tracesIn(at('unlisted'), erased), []);
});

test('a purge keeps the restore points, and backups continue', () => {
  assert.match(run('backup purge backups --data-dir data'), /Applied 2 erasures to 3 backups/);
  assert.deepEqual(tracesIn(at('backups'), erased), []);
  run(`restore backups --data-dir purged --at ${oldMoment}`);
  checkErased('purged');
  assert.match(run('backup backups --data-dir data'), /Backup 4 covers .* new record/);
  run('backup expire backups --before 2999-01-01T00:00');
  assert.equal(filesIn('backups', '.erasures').length, 1);
  run('backup verify backups');
});

test('a purge learns of erasures from a cluster, but not by accident from another one', () => {
  assert.match(run('backup purge unaware'), /No erasures were found[^]*--config/);
  assert.match(attempt('backup purge unaware --data-dir alone').stderr, /another cluster.*--restored/);
  assert.notDeepEqual(tracesIn(at('unaware'), erased), []);
  run('backup purge unaware --data-dir alone --restored');
  assert.deepEqual(tracesIn(at('unaware'), erased), []);
  // All but the three records of the account that is now a tombstone.
  assert.match(run('backup verify unaware'), /Verified 683 records/);
});

test('encrypted backups have an encrypted list', () => {
  run('backup purge encrypted --key backup.key --data-dir data');
  assert.deepEqual(tracesIn(at('encrypted'), ['ash.9']), []);
  fs.rmSync(at('encrypted', filesIn('encrypted', '.erasures')[0] ?? ''));
  assert.doesNotMatch(run('restore encrypted --key backup.key --data-dir decrypted'), /Applied/);
  assert.deepEqual(tracesIn(at('decrypted'), erased), []);
});

test('a purge of a bucket that refuses deletions says so, and can be repeated', async t => {
  if (!fs.existsSync('/usr/bin/python3')) return t.skip('there is no Python');
  fs.mkdirSync(at('bucket'));
  const fail = (/** @type {object[]} */ faults) => fs.writeFileSync(at('bucket/faults'), JSON.stringify(faults));
  fail([]);
  started.push(spawn('/usr/bin/python3', [inTests('runtime/backup/faulty_bucket.py'), at('bucket')], { stdio: 'ignore' }));
  const port = () => fs.existsSync(at('bucket/port')) && fs.readFileSync(at('bucket/port'), 'utf8');
  await eventually(port, 'the bucket');
  Object.assign(env, {
    AWS_ENDPOINT_URL: `http://127.0.0.1:${port()}`,
    AWS_ACCESS_KEY_ID: 'ada',
    AWS_SECRET_ACCESS_KEY: 'secret'
  });
  run('backup s3://league/nightly --data-dir unerased');
  fail([{ method: 'DELETE', status: 403, code: 'AccessDenied' }]);
  assert.match(attempt('backup purge s3://league/nightly --data-dir data').stderr, /still in old files/);
  assert.match(run('restore s3://league/nightly --data-dir downloaded'), /Applied 2/);
  assert.deepEqual(tracesIn(at('downloaded'), erased), []);
  fail([]);
  run('backup purge s3://league/nightly');
  assert.deepEqual(tracesIn(at('bucket/objects'), erased), []);
  assert.equal(filesIn('bucket/objects', '.backup').length, 1);
});
