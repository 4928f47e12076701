// The examples, built in the conda environment of tools/conda-trial, and beside the bank of the Debian build.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { mkdtempSync, realpathSync, rmSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { after, before, describe, test } from 'node:test';
import { RealCluster, eventually } from '../../support/cluster/real_cluster.mjs';
import { Project, source, succeed, useCompilerCache } from './project.mjs';

const prefix = realpathSync(process.env.CONDA_PREFIX);
const folder = mkdtempSync(path.join(os.tmpdir(), 'touchline-conda-'));
const conda = path.join(folder, 'bank/build/bank');
const debian = path.join(process.env.TOUCHLINE_BINARY_DIR, 'bank');
const password = 'correct horse battery staple';
const ids = [1, 2, 3];

const summerSource = `#include "actors/runtime/schedules/cron_expression.hpp"
#include <iostream>
int main() {
  std::cout << touchline::actors::cron_expression::parse("0 12 1 7 *", "Europe/London")->next_after(${Date.UTC(2027, 0)});
}`;

describe('the library from conda-forge', () => {
  const cluster = new RealCluster({ name: 'bank', front: '' });
  let cents = 0;

  async function http(id, method, target, body) {
    const headers = { authorization: `Bearer ${cluster.token}` };
    const response = await fetch(cluster.base(id) + target, { method, headers, body: body && JSON.stringify(body) });
    return { status: response.status, body: await response.json() };
  }

  async function killAll() {
    const running = [...cluster.nodes.values()].filter(x => x.exitCode === null && x.signalCode === null);
    for (const node of running) node.kill('SIGKILL');
    await Promise.all(running.map(x => once(x, 'exit')));
  }

  async function restartAs(...programs) {
    await killAll();
    for (const id of ids) {
      cluster.program = programs[id - 1];
      cluster.startNode(id);
    }
    for (const id of ids) await eventually(() => cluster.isReady(id), `node ${id} is ready`);
    cluster.token = undefined;
    await cluster.actAs('olga', password);
  }

  async function depositEverywhere() {
    for (const id of ids) {
      cents += id;
      await cluster.run('', 'send', 'bank.deposit', 'account=ann', `cents=${id}`, '--id', `deposit-${cents}`);
      assert.deepEqual((await http(id, 'GET', '/v1/bank/ann')).body, { open: true, cents: `${cents}` });
    }
  }

  before(() => useCompilerCache(folder));

  after(async () => {
    await cluster.stop();
    rmSync(folder, { recursive: true, force: true });
  });

  for (const example of ['bank', 'booking'])
    test(`builds the ${example} example, which passes its simulation test`, () => {
      const project = new Project(example, path.join(folder, example));
      project.configure(`-DCMAKE_PREFIX_PATH=${prefix}`);
      project.compile();
      succeed('ctest', ['--test-dir', project.build, '--output-on-failure', '--no-tests=error']);
    });

  test('knows summer time', () => {
    const project = new Project('counter', path.join(folder, 'summer'));
    project.write('main.cpp', summerSource);
    project.edit('CMakeLists.txt', /$/, `target_include_directories(counter PRIVATE "${source}")\n`);
    project.configure(`-DCMAKE_PREFIX_PATH=${prefix}`);
    project.compile();
    assert.equal(Number(succeed(path.join(project.build, 'counter'), [])), Date.UTC(2027, 6, 1, 11));
  });

  test('takes only the C library from the host', () => {
    const libraries = [...succeed('ldd', [conda]).matchAll(/=> (.+) \(/g)].map(x => realpathSync(x[1]));
    assert.ok(libraries.some(x => x.includes('libprotobuf')));
    assert.ok(!libraries.some(x => x.includes('jemalloc')), 'it lacks aligned_alloc, which crashes only some runs');
    for (const library of libraries.filter(x => !x.startsWith(prefix)))
      assert.match(path.basename(library), /^lib(c|dl|m|pthread|resolv|rt)\.so/);
  });

  test('keeps its data when all nodes are killed', async () => {
    cluster.program = conda;
    await cluster.start(3);
    await cluster.account('olga', 'operator', password);
    await cluster.actAs('olga', password);
    await cluster.run('', 'send', 'bank.open', 'account=ann', '--id', 'open');
    await depositEverywhere();
    await restartAs(conda, conda, conda);
    await depositEverywhere();
  });

  test('writes data that the Debian build opens, and the reverse', async () => {
    for (const program of [debian, conda]) {
      await restartAs(program, program, program);
      await depositEverywhere();
    }
  });

  test('writes backups that the Debian build restores, and the reverse', async () => {
    for (const program of [debian, conda]) {
      const backup = path.join(folder, `backup-${cents}`);
      await cluster.run('', 'backup', backup);
      await killAll();
      for (const id of ids) rmSync(path.join(cluster.folder, `node-${id}`), { recursive: true });
      succeed(program, ['restore', backup, '--config', cluster.configuration]);
      await restartAs(program, program, program);
      await depositEverywhere();
    }
  });

  test('forms a cluster with the Debian build, and gives the same answers', async () => {
    await restartAs(conda, debian, conda);
    await depositEverywhere();
    assert.deepEqual(await http(1, 'GET', '/openapi.json'), await http(2, 'GET', '/openapi.json'));
    for (const body of [{ cnets: 1 }, { cents: 'many' }, { cents: 1.5 }, { account: 7 }]) {
      const [ours, theirs] = await Promise.all([1, 2].map(id => http(id, 'POST', '/v1/bank/ann/deposits', body)));
      assert.equal(ours.body.field, Object.keys(body)[0]);
      assert.deepEqual([ours.status, ours.body.detail], [theirs.status, theirs.body.detail]);
    }
  });
});
