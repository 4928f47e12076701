// What "cmake --install" puts below a prefix does everything from there, and needs the checkout no more.
import assert from 'node:assert/strict';
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { existsSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { after, test } from 'node:test';
import { freePorts } from '../../support/free_ports.mjs';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { Installed } from './installed.mjs';

const source = process.env.TOUCHLINE_SOURCE_DIR;
const installed = new Installed();
after(() => installed.remove());

const inPrefix = file => path.join(installed.prefix, file);

test('touchline run plays the season in any folder', () => {
  const { status, stdout, stderr } = installed.run('run');
  assert.equal(status, 0, stderr);
  assert.match(stdout, /^ +1 +Manchester City FC .* 89$/m);
  assert.ok(existsSync(path.join(installed.elsewhere, 'touchline-data/data.mdb')));
  const audit = installed.run('audit');
  assert.equal(audit.status, 0, audit.stdout + audit.stderr);
});

test('nothing that was installed names the checkout', () => {
  const found = spawnSync('grep', ['-rlF', path.resolve(source), installed.prefix], {
    encoding: 'utf8'
  });
  assert.equal(found.stdout, '');
});

test('the configuration that a service starts with serves the league office', async () => {
  const [front, node] = await freePorts(2, 0);
  const file = inPrefix('etc/touchline/touchline.conf');
  const text = readFileSync(file, 'utf8');
  assert.ok(text.includes(inPrefix('var/lib/touchline')));
  writeFileSync(file, text.replace('8080"', `${front}"`).replace('7401', node));
  const unit = readFileSync(inPrefix('lib/systemd/system/touchline.service'), 'utf8');
  const [program, ...words] = unit.match(/^ExecStart=(.*)$/m)[1].split(' ');
  const service = spawn(program, words, { stdio: ['ignore', 'ignore', 'pipe'], cwd: '/' });
  const ended = new Promise(done => service.once('close', done));
  try {
    let said = '';
    service.stderr.on('data', x => (said += x));
    const link = await eventually(() => /http:\S+(?=\/#\/first\/\S+)/.exec(said)?.[0], 'a code');
    const page = await fetch(link);
    assert.equal(page.status, 200);
    assert.match(await page.text(), /<html/);
  } finally {
    service.kill('SIGTERM');
  }
  assert.equal(await ended, 0);
  assert.ok(existsSync(inPrefix('var/lib/touchline/node-1/data.mdb')));
});

test('a configuration that was changed survives another installation', () => {
  const file = inPrefix('etc/touchline/touchline.conf');
  writeFileSync(file, '# mine\n');
  execFileSync('cmake', ['--install', process.env.TOUCHLINE_BINARY_DIR, '--prefix', installed.prefix]);
  assert.equal(readFileSync(file, 'utf8'), '# mine\n');
});

test('every command has a manual page, with its options', () => {
  const pages = readdirSync(inPrefix('share/man/man1'));
  assert.ok(pages.length > 20 && pages.includes('touchline.1.gz'), String(pages));
  const season = execFileSync('zcat', [inPrefix('share/man/man1/touchline-season.1.gz')], {
    encoding: 'utf8'
  });
  assert.match(season, /^\.SH SEASON IMPORT$/m);
  assert.match(season, /^\.B \\-\\-preview\nShow the changes without making them$/m);
  assert.match(season, /^\.B \\-\\-pyramid TEXT$/m);
  assert.match(season, /^\.SS Notes\nPrints what changed/m);
  const overview = execFileSync('zcat', [inPrefix('share/man/man1/touchline.1.gz')], {
    encoding: 'utf8'
  });
  assert.match(overview, /^\.SS Run a league\n\.TP\n\.B season$/m);
});

/** What bash offers at the end of a line. */
function completed(...words) {
  const script = `
    source '${inPrefix('share/bash-completion/completions/touchline')}'
    COMP_WORDS=("$@") COMP_CWORD=$(($# - 1))
    _touchline '${installed.program}' "\${@: -1}" "\${@: -2:1}"
    printf '%s\\n' "\${COMPREPLY[@]}"`;
  const out = execFileSync('bash', ['-c', script, 'bash', 'touchline', ...words], {
    encoding: 'utf8'
  });
  return out.trim().split('\n');
}

test('bash completes commands, options and what they take', () => {
  assert.deepEqual(completed('sea'), ['season']);
  assert.deepEqual(completed('re'), ['restore', 'recover']);
  assert.deepEqual(completed('season', 'im'), ['import']);
  assert.deepEqual(completed('season', 'import', '--da'), ['--dates', '--data-dir']);
  assert.deepEqual(completed('season', 'import', '--dates', ''), ['day', 'month', 'year']);
});

test('systemd finds nothing wrong with the units', t => {
  const units = ['touchline.service', 'touchline@2.service'].map(x =>
    inPrefix(`lib/systemd/system/${x}`)
  );
  const { status, stderr, error } = spawnSync('systemd-analyze', ['verify', '--man=no', ...units], {
    encoding: 'utf8'
  });
  if (error) return t.skip('there is no systemd');
  assert.equal(status, 0, stderr);
  assert.equal(stderr, '');
});
