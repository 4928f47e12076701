// Commands without --config, in a folder from which `touchline cluster` was started.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { test } from 'node:test';
import { builtProgram } from '../../support/built_program.mjs';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { freePorts } from '../../support/free_ports.mjs';
import { runProgram } from '../../support/machine.mjs';

const program = builtProgram('touchline');
const chosen = /^Using the cluster that was started from this folder \(--config config\/first.conf\)\.$/m;
const advice = /Name it with --config FILE or --connect HOST:PORT/;
const pyramid = `pyramid {
  key = "town"
  name = "Town League"
  rule-set = "england"
  windows = [{ name = "winter", from = "01-01", to = "02-01" }]
  first-year = 2030
  start = "08-10"
  end = "05-20"
  capital { amount = 5000000000, currency = "GBP" }
  squad { min = 11, max = 40 }
  tiers = [{ name = "First", teams = ["Ash", "Birch", "Cedar", "Elm"] }]
}`;

/** An empty current folder. The processes that it starts end with the test. */
function openFolder(context) {
  const cwd = mkdtempSync(path.join(os.tmpdir(), 'touchline-found-'));
  const children = [];
  const stop = async (child, signal = 'SIGTERM') => {
    if (child.kill(signal)) await once(child, 'exit');
  };
  context.after(async () => {
    for (const child of children) await stop(child);
    rmSync(cwd, { recursive: true, force: true });
  });
  mkdirSync(path.join(cwd, 'config'));
  const run = (line, { env, ...options } = {}) =>
    runProgram(program, line.split(' '), { cwd, env: { ...process.env, ...env }, ...options });
  const start = async (line, probe) => {
    children.push(spawn(program, line.split(' '), { cwd, stdio: 'ignore' }));
    await eventually(async () => (await run(probe)).status === 0, line);
    return children.at(-1);
  };
  const launch = async name => {
    const [port] = await freePorts(1, 0);
    const nodes = `nodes = [{ id = 1, host = "127.0.0.1", port = ${port}, data-directory = "${name}" }]`;
    writeFileSync(path.join(cwd, `config/${name}.conf`), `cluster {\n name = "${name}"\n ${nodes}\n}\n`);
    return start(`cluster --config config/${name}.conf`, `nodes --connect 127.0.0.1:${port}`);
  };
  const clusterOf = async (more = '', options = {}) => {
    const { output, errors } = await run(`shell -c whoami --format json${more}`, options);
    return output ? JSON.parse(output).cluster : errors;
  };
  return { cwd, run, start, stop, launch, clusterOf };
}

test('every command uses the cluster, and says so', async context => {
  const { cwd, run, launch } = openFolder(context);
  await launch('first');
  writeFileSync(path.join(cwd, 'pyramid.conf'), pyramid);
  for (const line of [
    'nodes',
    'partitions',
    'season simulate --teams 4',
    'season simulate --pyramid pyramid.conf',
    'send team.list league=town.1',
    'dead-letters list',
    'backup backups',
    'upgrade check',
    'shell -c whoami'
  ]) {
    const { status, errors } = await run(line);
    assert.equal(status, 0, `${line}: ${errors}`);
    assert.match(errors, chosen, line);
  }
  const named = await run('send team.list league=town.1 --config config/first.conf');
  assert.deepEqual([JSON.parse(named.output).teams.length, named.errors], [4, '']);
  assert.deepEqual(readdirSync(cwd).sort(), ['backups', 'config', 'pyramid.conf']);
});

test('options, variables and a running server come first', async context => {
  const { cwd, run, start, stop, launch, clusterOf } = openFolder(context);
  await launch('first');
  assert.match(await clusterOf('', { cwd: path.join(cwd, 'config') }), advice);
  assert.equal(await clusterOf('', { env: { TOUCHLINE_PARTITIONS: '12' } }), 'first');
  await run('season simulate --teams 4 --data-dir named');
  await run('season simulate --teams 4', { env: { TOUCHLINE_DATA_DIRECTORY: 'variable' } });
  writeFileSync(path.join(cwd, 'own.conf'), `touchline { data-directory = "own" }\n${pyramid}`);
  await run('season simulate --pyramid own.conf');
  assert.ok(['named', 'variable', 'own'].every(x => existsSync(path.join(cwd, x, 'data.mdb'))));

  const [port] = await freePorts(1, 1);
  const server = await start(`front --listen 127.0.0.1:${port}`, 'shell -c whoami --data-dir touchline-data');
  assert.match((await run('shell -c whoami')).errors, /^Not using the cluster.* add --config config\/first.conf/);
  assert.notEqual(await clusterOf(), 'first');
  await stop(server, 'SIGKILL');
  assert.equal(await clusterOf(), 'first');
});

test('two clusters must be named, and one that has ended does not count', async context => {
  const { run, stop, launch, clusterOf } = openFolder(context);
  const [first, second] = [await launch('first'), await launch('second')];
  const refused = await run('season simulate --teams 4');
  assert.equal(refused.status, 1);
  assert.match(refused.errors, /Choose one with --config config\/first.conf or --config config\/second.conf\./);
  assert.equal(await clusterOf(' --config config/second.conf'), 'second');
  assert.equal(await clusterOf('', { env: { TOUCHLINE_CONFIG: 'config/second.conf' } }), 'second');
  await stop(second, 'SIGKILL');
  assert.equal(await clusterOf(), 'first');
  await stop(first);
  assert.match((await run('nodes')).errors, advice);
});
