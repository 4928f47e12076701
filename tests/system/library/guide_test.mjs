// Follows docs/developer/actors.md: its files are those of examples/counter, and its commands run as they are printed.
// Then adds the workflow of docs/developer/workflows.md to that counter.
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

  await t.test('the first workflow survives a restart, runs its effect and compensates', async () => {
    const [messages, includes, code, build, pledge, confirm, expire] = blocksOf(workflowGuide).map(x => x.content);
    const run = commands => succeed('bash', ['-ec', commands], options);
    counter.write('counter.proto', counter.read('counter.proto') + messages);
    counter.write('main.cpp', includes + counter.read('main.cpp'));
    counter.edit('main.cpp', /^int main.*/ms, code);
    await stop();
    run(build);
    await start();
    assert.equal(JSON.parse(run(pledge)).value, '5');

    await stop();
    await start();
    assert.deepEqual(run(confirm).match(/^Thank you.*/gm), ['Thank you for pledge/p1']);

    const [secondPledge, wait, readFund] = expire.trim().split('\n');
    assert.equal(JSON.parse(run(secondPledge)).value, '25');
    run(wait);
    await eventually(() => JSON.parse(run(readFund)).value === '5', 'the expired pledge is subtracted');
  });
});
