// What a restore does and says about service tokens and the signing key.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { after, before, test } from 'node:test';
import { RealCluster } from '../../support/cluster/real_cluster.mjs';

const cluster = new RealCluster({ name: 'credentials' });
const at = (...names) => path.join(cluster.folder, ...names);
const ids = {};
let firstBackup;
let ownKey;

const run = (...words) => spawnSync(cluster.program, words, { encoding: 'utf8', timeout: 60000 });

function succeed(...words) {
  const { status, stdout, stderr } = run(...words);
  assert.equal(status, 0, stderr);
  return stdout;
}

const onServer = (...words) => succeed(...words, '--config', cluster.configuration);

/** Makes a directory that holds only a signing key. */
function withKey(name, key) {
  mkdirSync(at(name), { mode: 0o700 });
  writeFileSync(at(name, 'identity.key'), key, { mode: 0o600 });
  return at(name);
}

const restore = (directory, ...more) => succeed('restore', at('backups'), '--data-dir', directory, ...more);

const accepts = (directory, service) =>
  run('send', 'team.list', 'league=en.1', '--data-dir', directory, '--token-file', at(service)).status === 0;

before(async () => {
  await cluster.start(1);
  onServer('send', 'team.create', 'league=en.1', 'name=Ash', '--id', 'ash');
  for (const service of ['leaked', 'shop'])
    writeFileSync(at(service), onServer('token', 'create', service, '--allow', 'team.list'), { mode: 0o600 });
  for (const { service, id } of JSON.parse(onServer('token', 'list', '--format', 'json')).tokens) ids[service] = id;
  onServer('backup', at('backups'));
  const [first] = JSON.parse(succeed('backup', 'list', at('backups'), '--format', 'json'));
  firstBackup = new Date(first.moment_ms).toISOString();
  onServer('token', 'revoke', 'leaked');
  onServer('backup', at('backups'));
  ownKey = readFileSync(at('node-1', 'identity.key'));
});
after(() => cluster.stop());

test('a token stays revoked after a restore to a time before its revocation', () => {
  const text = restore(at('earlier'), '--at', firstBackup);
  assert.match(text, new RegExp(`stay revoked.*\n  leaked ${ids.leaked}\nWarning`));
  assert.ok(!accepts(at('earlier'), 'leaked'));
  assert.ok(accepts(at('earlier'), 'shop'));
});

test('the tokens that still work are listed, and can be revoked before the server starts', () => {
  const directory = withKey('latest', ownKey);
  const text = restore(directory);
  assert.match(text, new RegExp(`Warning: these service tokens.*\n  shop ${ids.shop}\nRepeat`));
  assert.doesNotMatch(text, /leaked|signing key/);
  succeed('token', 'revoke', 'shop', '--token-id', ids.shop, '--data-dir', directory);
  assert.ok(!accepts(directory, 'shop'));
});

test("restore and recover warn about another cluster's signing key", async () => {
  const warning = /Warning: .*identity.key is another cluster's signing key/;
  assert.match(restore(withKey('foreign', randomBytes(32))), warning);

  // This backup is made from a directory, not through a running node.
  succeed('backup', at('offline'), '--data-dir', at('latest'));
  const from = directory => succeed('restore', at('offline'), '--data-dir', directory);
  assert.match(from(withKey('foreign-2', randomBytes(32))), warning);
  assert.doesNotMatch(from(withKey('own', ownKey)), /signing key/);

  const recover = directory => succeed('recover', at('latest'), '--into', directory, '--yes');
  assert.match(recover(withKey('foreign-3', randomBytes(32))), warning);
  assert.doesNotMatch(recover(at('recovered')), /signing key/);
});
