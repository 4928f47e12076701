// The bank, built outside the tree against an installed Touchline, on three nodes: as docs/developer/actors.md describes.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, existsSync, renameSync } from 'node:fs';
import path from 'node:path';
import { after, before, describe, test } from 'node:test';
import { freePorts } from '../../support/free_ports.mjs';
import { Installed } from '../packaging/installed.mjs';
import { eventually as until } from '../../support/cluster/real_cluster.mjs';
import { Project, attempt, skip, succeed, useCompilerCache } from './project.mjs';

const eventually = (what, isTrue) => until(isTrue, what);
const isComplete = partition => partition.leader && Object.keys(partition.replicas).length === 3 && partition.lag === 0;
const ids = [1, 2, 3];
const password = 'correct horse battery staple\n';

const clientSource = `#include "entities.hpp"
#include <touchline/client.hpp>
#include <iostream>
int main() {
  auto cluster = touchline::client::connect(bank::bank_application(), {.config = "bank.conf"});
  bank::GetBalance get;
  get.set_account("ann");
  const bank::Account reply = cluster.value().ask(get).value();
  std::cout << reply.cents();
}`;

describe('the bank', { skip }, () => {
  let installed;
  let project;
  let httpPorts;
  let token;
  let commands = 0;
  const nodes = new Map();

  const inFolder = name => path.join(project.folder, name);
  const options = input => ({ cwd: project.folder, input });
  const configured = words => [...words, '--config', 'bank.conf'];
  const bank = (words, input = '', version = 'bank-1') => succeed(inFolder(version), configured(words), options(input));
  const command = words => ['send', ...words, '--id', `c${++commands}`];
  const send = (...words) => bank(command(words));
  const cents = account => Number(JSON.parse(bank(['send', 'bank.balance', `account=${account}`])).cents ?? 0);

  function start(id, version = 'bank-1') {
    const child = spawn(inFolder(version), configured(['node', '--id', `${id}`]), { cwd: project.folder, stdio: ['ignore', 'ignore', 'inherit'] });
    nodes.set(id, { child, ended: once(child, 'exit') });
  }

  async function stop(id, signal = 'SIGTERM') {
    nodes.get(id).child.kill(signal);
    await nodes.get(id).ended;
    nodes.delete(id);
  }

  const stopAll = signal => Promise.all([...nodes.keys()].map(id => stop(id, signal)));

  function http(id, method, target, body) {
    const headers = { 'content-type': 'application/json', ...(token && { authorization: `Bearer ${token}` }) };
    return fetch(`http://127.0.0.1:${httpPorts[id - 1]}${target}`, { method, headers, body: body && JSON.stringify(body) });
  }

  /** Until every node serves HTTP and has all of its partitions. */
  async function untilHealthy() {
    for (const id of ids)
      await eventually(`node ${id} is ready`, () => http(id, 'GET', '/readyz').then(x => x.ok, () => false));
    await eventually('every partition has three replicas that are up to date', () => {
      const { status, out } = attempt(inFolder('bank-1'), configured(['partitions', '--format', 'json']), options(''));
      return status === 0 && JSON.parse(out).every(isComplete);
    });
  }

  before(async () => {
    installed = new Installed();
    useCompilerCache(installed.folder);
    project = new Project('bank', path.join(installed.folder, 'bank'));
    const ports = await freePorts(3, 1);
    for (const id of ids) project.edit('bank.conf', `port = 740${id}`, `port = ${ports[id - 1]}`);
    // The last digit of an HTTP port is the node's id.
    httpPorts = await freePorts(3, 1);
    project.edit('bank.conf', '808{id}', `${Math.floor(httpPorts[0] / 10)}{id}`);
    project.write('client.cpp', clientSource);
    project.edit('CMakeLists.txt', /$/, 'add_executable(client client.cpp)\ntarget_link_libraries(client bank_entities)\n');
    // The system's compiler, which need not be the one that built the library.
    project.configure('-GNinja', `-DCMAKE_PREFIX_PATH=${installed.prefix}`);
    project.compile();
    copyFileSync(path.join(project.build, 'bank'), inFolder('bank-1'));
  });

  after(async () => {
    await stopAll('SIGKILL');
    installed?.remove();
  });

  test('passes its simulation test', () => {
    succeed('ctest', ['--test-dir', project.build, '--output-on-failure', '--no-tests=error']);
  });

  test('runs on three nodes', async () => {
    ids.forEach(id => start(id));
    await untilHealthy();
    send('bank.open', 'account=ann');
    send('bank.open', 'account=bob');
    send('bank.deposit', 'account=ann', 'cents=1000');
    assert.equal(succeed(path.join(project.build, 'client'), [], options('')), '1000');
    assert.match(bank(['shell', '-c', 'actors']), /account\/ann/);
    assert.match(succeed(inFolder('bank-1'), ['--version']), /1\.1\.1/);
  });

  test('lets a member use their own account only', async () => {
    assert.equal((await http(1, 'GET', '/v1/bank/ann')).status, 401);
    bank(['account', 'activate', bank(['account', 'create', 'ann', '--role', 'member']).trim()], password);
    token = bank(['account', 'login', 'ann'], password).trim();
    assert.equal((await (await http(2, 'GET', '/v1/bank/ann')).json()).cents, '1000');
    assert.equal((await http(2, 'GET', '/v1/bank/bob')).status, 403);
    const fromReplica = { headers: { authorization: `Bearer ${token}`, 'touchline-consistency': 'replica' } };
    for (const port of httpPorts) {
      assert.equal((await (await fetch(`http://127.0.0.1:${port}/v1/bank/ann`, fromReplica)).json()).cents, '1000');
      assert.equal((await fetch(`http://127.0.0.1:${port}/v1/bank/bob`, fromReplica)).status, 403);
    }
    assert.equal((await http(2, 'POST', '/v1/subscriptions', { name: 'statement' })).status, 201);
    assert.equal((await http(2, 'PUT', '/v1/bank/bob/transfers/x', { to: 'ann', cents: 1 })).status, 403);
    assert.equal((await http(2, 'POST', '/v1/bank/ann/deposits', { cents: 1 })).status, 403);
    const document = await (await http(3, 'GET', '/openapi.json')).json();
    assert.ok(document.paths['/v1/bank/{account}/transfers/{transfer}'].put);
    assert.match(await (await http(1, 'GET', '/metrics')).text(), /bank\.balance/);
  });

  test('completes a transfer and fires its timer, whichever node is killed', async () => {
    for (const id of ids) {
      const order = { to: 'bob', cents: 100, delay_seconds: 1, reference: `="<${id}>"` };
      assert.ok((await http(id, 'PUT', `/v1/bank/ann/transfers/t${id}`, order)).ok);
      await stop(id, 'SIGKILL');
      await eventually('the money arrives', () => cents('bob') === 100 * id);
      start(id);
      await untilHealthy();
    }
    assert.equal(cents('ann'), 700);
    // The id of a timer's flow names its time and its entity.
    assert.match(bank(['history', 'transfer/ann/t1']), /"deadline\/\d+\/\d+"/);
  });

  test('serves a member their payments as a file, and a receipt as a page', async () => {
    const lines = ['to,cents,reference', ...ids.map(id => `"bob",100,"'=""<${id}>"""`), ''];
    const download = async () => (await http(1, 'GET', '/v1/payments.csv')).text();
    await eventually('the last transfer is completed', async () => (await download()).includes('<3>'));
    assert.equal(await download(), lines.join('\r\n'));
    assert.match(await (await http(2, 'GET', '/v1/receipts/t1')).text(), /You paid bob 100 cents.<p>=&quot;&lt;1&gt;&quot;$/);
    assert.equal((await http(2, 'GET', '/v1/receipts/none')).status, 404);
    assert.equal((await fetch(`http://127.0.0.1:${httpPorts[0]}/v1/payments.csv`)).status, 401);
  });

  test("has kept a member's events for their subscription, and nobody else's", async () => {
    const { events } = await eventually('the payments are in the subscription', async () => {
      const page = await (await http(1, 'GET', '/v1/subscriptions/statement/events')).json();
      return page.events?.length >= 3 && page;
    });
    const shown = events.map(x => [x.source, x.subject, x.data.facts[0].booked_cents]);
    assert.deepEqual(shown, Array(3).fill(['/bank', 'account/ann', '-100']));
  });

  test('is restored from a backup, with its timers', async () => {
    send('transfer.start', 'account=ann', 'transfer=soon', 'to=bob', 'cents=50', 'delay_seconds=5');
    send('transfer.start', 'account=ann', 'transfer=late', 'to=bob', 'cents=1', 'delay_seconds=86400');
    bank(['backup', 'backups']);
    await stopAll('SIGKILL');
    renameSync(inFolder('bank-data'), inFolder('lost'));
    bank(['restore', 'backups']);
    token = undefined;
    ids.forEach(id => start(id));
    await untilHealthy();
    await eventually('the timer fires', () => cents('bob') === 350);
    assert.equal(cents('ann'), 650);
    assert.match(bank(['send', 'transfer.get', 'account=ann', 'transfer=late']), /WAITING/);
  });

  test("has data, backups and nodes that the league's program rejects", () => {
    const port = project.read('bank.conf').match(/port = (\d+)/)[1];
    for (const words of [
      ['history', 'account/ann', '--data-dir', inFolder('lost/node-1')],
      ['restore', inFolder('backups'), '--data-dir', inFolder('restored')],
      ['nodes', '--connect', `127.0.0.1:${port}`]
    ]) {
      const { status, stderr } = installed.run(...words);
      assert.notEqual(status, 0, words[0]);
      assert.match(stderr, /application "bank", but this program is "touchline"/);
    }
    assert.ok(!existsSync(inFolder('restored/data.mdb')));
  });

  test('is upgraded node by node, and can be rolled back until the upgrade is finished', async () => {
    project.edit('bank.proto', /(message Deposit [^]*?cents = 2;)/, '$1\n  string memo = 3 [(touchline.since) = 3];');
    project.edit('main.cpp', 'bank_application()', 'bank_application().revision(3, "1.2.0").version("1.2.0")');
    project.compile('bank');
    copyFileSync(path.join(project.build, 'bank'), inFolder('bank-2'));
    const replace = async (id, version) => {
      await stop(id);
      start(id, version);
      await untilHealthy();
      send('bank.deposit', 'account=ann', 'cents=10');
    };
    const withMemo = () => attempt(inFolder('bank-2'), configured(command(['bank.deposit', 'account=ann', 'cents=5', 'memo=gift'])), options(''));
    const finish = () => attempt(inFolder('bank-2'), configured(['upgrade', 'finish']), options(''));

    await replace(1, 'bank-2');
    assert.notEqual(withMemo().status, 0);
    assert.notEqual(finish().status, 0);
    for (const id of [2, 3]) await replace(id, 'bank-2');
    assert.match(withMemo().text, /the field memo of bank.deposit.*"bank upgrade finish"/);
    await replace(2, 'bank-1');
    await replace(2, 'bank-2');
    assert.equal(finish().status, 0);
    await eventually('the new field is accepted', () => withMemo().status === 0);
    assert.match(bank(['send', 'bank.balance', 'account=ann'], '', 'bank-2'), /"705"/);
  });
});
