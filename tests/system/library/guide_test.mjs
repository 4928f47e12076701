// Follows docs/developer/actors.md: its files are those of examples/counter, and its commands run as they are printed.
// Then adds the workflows of docs/developer/workflows.md to that counter.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, readdirSync, renameSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { freePorts } from '../../support/free_ports.mjs';
import { blocksOf } from '../documents/pages.mjs';
import { Installed } from '../packaging/installed.mjs';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { Project, attempt, skip, source, succeed, useCompilerCache, useFastLinker } from './project.mjs';

const guide = readFileSync(path.join(source, 'docs/developer/actors.md'), 'utf8');
const workflowGuide = readFileSync(path.join(source, 'docs/developer/workflows.md'), 'utf8');
const example = path.join(source, 'examples/counter');

test('the guide prints the files of the counter, which has at most 30 lines of C++', () => {
  for (const file of readdirSync(example))
    assert.ok(guide.includes(readFileSync(path.join(example, file), 'utf8')), `${file} differs from the guide`);
  assert.ok(readFileSync(path.join(example, 'main.cpp'), 'utf8').trimEnd().split('\n').length <= 30);
});

test('the parcel service has at most 270 lines of schema and code', () => {
  const folder = path.join(source, 'examples/parcels');
  const lines = readdirSync(folder)
    .filter(x => /\.(proto|[ch]pp)$/u.test(x) && !/_test\.cpp$|^ledger\.hpp$/u.test(x))
    .flatMap(x => readFileSync(path.join(folder, x), 'utf8').split('\n'))
    .filter(x => !/^\s*(\/\/.*)?$/u.test(x));
  assert.ok(lines.length <= 270, `It has ${lines.length}, without blank lines and comments.`);
  assert.deepEqual(lines.filter(x => x.length > 100), []);
});

test('the commands of the guide lead from an empty folder to a restored cluster', { skip }, async t => {
  const installed = new Installed();
  useCompilerCache(installed.folder);
  useFastLinker();
  const counter = new Project('counter', path.join(installed.folder, 'counter'));
  const [ports, http] = [await freePorts(3, 1), await freePorts(3, 1)];
  ports.forEach((port, i) => counter.edit('counter.conf', `port = 740${i + 1}`, `port = ${port}`));
  counter.edit('counter.conf', '808{id}', `${Math.floor(http[0] / 10)}{id}`);
  const options = { cwd: counter.folder, env: { ...process.env, CMAKE_PREFIX_PATH: installed.prefix, no_proxy: '*' } };

  let cluster;
  const isReady = port => fetch(`http://127.0.0.1:${port}/readyz`).then(x => x.ok, () => false);
  async function start() {
    cluster = spawn('build/counter', ['cluster', '--config', 'counter.conf'], { ...options, stdio: 'ignore' });
    for (const port of http) await eventually(() => isReady(port), `port ${port} is ready`);
  }
  async function stop() {
    if (cluster?.kill()) await once(cluster, 'exit');
    cluster = undefined;
  }
  t.after(async () => {
    await stop();
    installed.remove();
  });

  const printed = [];
  for (const line of guide.match(/^(cmake -B|build\/counter|curl) .*/gm)) {
    if (line.includes(' restore ')) {
      await stop();
      renameSync(path.join(counter.folder, 'counter-data'), path.join(counter.folder, 'lost'));
    } else if (line.includes('--config') && !cluster) await start();
    const typed = line.replace('CODE', printed.at(-1)?.trim()).replace(':8081', `:${http[0]}`);
    const input = line.includes(' account ') ? 'correct horse battery staple\n' : '';
    printed.push(succeed('bash', ['-c', typed], { ...options, input }));
  }
  const values = printed.filter(x => x.startsWith('{')).map(x => JSON.parse(x).value);
  assert.deepEqual(values, ['2', '40', '42']);
  assert.doesNotMatch(printed.join(''), /\b1 entities/);

  await start();
  const read = ['send', 'counter.get', 'name=visits', '--config', 'counter.conf'];
  assert.equal(JSON.parse(succeed('build/counter', read, options)).value, '42');
  const misspelt = read.map(word => word.replace('counter.get', 'counter.gte'));
  assert.match(attempt('build/counter', misspelt, options).text, /Did you mean counter\.get\?/);

  const zero = ['send', 'counter.add', 'name=unused', 'amount=0', '--id', 'zero', '--config', 'counter.conf'];
  assert.deepEqual(JSON.parse(succeed('build/counter', zero, options)), { value: '0' });

  const [messages, code, build, pledge, confirm, rerun, appeal] = blocksOf(workflowGuide).map(x => x.content.trim());
  const run = commands => succeed('bash', ['-ec', commands], options);
  counter.write('counter.proto', counter.read('counter.proto') + messages);
  counter.edit('main.cpp', /^int main.*/msu, code);
  await stop();
  run(build);
  await start();

  await t.test('a workflow survives a restart, fails, and is run again from its failed step', async () => {
    assert.match(JSON.parse(run(pledge)).receipt, /^[\da-f-]{36}$/u);
    await stop();
    await start();
    const [signal, list, inspect] = confirm.split('\n');
    run(signal);
    await eventually(() => run(list).includes('pledge/p1'), 'the workflow has failed');
    assert.match(run(inspect), /Cannot write to the folder notes/u);

    const [fix, again, readNotes] = rerun.split('\n');
    run(fix);
    run(again);
    await eventually(() => attempt('bash', ['-c', readNotes], options).out, 'the note is written');
    assert.equal(run(readNotes), 'Thank you for pledge/p1\n');
  });

  await t.test('a cancellation reaches the children, which compensate', async () => {
    const [begin, cancel, readPledge, readFund] = appeal.split('\n');
    run(begin);
    await eventually(() => JSON.parse(run(readFund)).value === '25', 'the children add their pledges');
    run(cancel);
    assert.match(JSON.parse(run(readPledge)).problem, /cancelled/u);
    assert.equal(JSON.parse(run(readFund)).value, '5');
  });
});
