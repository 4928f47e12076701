// The booking example, built against an installed Touchline, with three nodes and its payment service.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import path from 'node:path';
import { after, before, describe, test } from 'node:test';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { freePorts } from '../../support/free_ports.mjs';
import { Installed } from '../packaging/installed.mjs';
import { Project, skip, succeed, useCompilerCache } from './project.mjs';

const ids = [1, 2, 3];
const password = 'correct horse battery staple\n';

/** Without the workaround in touchline/task.hpp, g++ 12.2 cannot resume or destroy this coroutine. */
const withoutLocals = `
task<result_of_call<Sell>> await_in_condition(task<result_of_call<Sell>> sale) {
  if (!co_await sale)
    co_return co_await sale;
  co_return result_of_call<Sell>{};
}`;

describe('the booking example', { skip }, () => {
  let installed;
  let project;
  let httpPorts;
  let paymentsUrl;
  let token;
  let commands = 0;
  const processes = new Map();

  const program = () => path.join(project.build, 'booking');
  const booking = (words, input = '') =>
    succeed(program(), [...words, '--config', 'booking.conf'], { cwd: project.folder, input }).trim();

  function launch(name, file, words, output = 'ignore') {
    const child = spawn(file, words, { cwd: project.folder, stdio: ['ignore', output, 'inherit'] });
    processes.set(name, { child, ended: once(child, 'exit') });
    return child;
  }

  async function kill(name) {
    const { child, ended } = processes.get(name);
    processes.delete(name);
    child.kill('SIGKILL');
    await ended;
  }

  async function start(nodes) {
    for (const id of nodes) launch(id, program(), ['node', '--id', `${id}`, '--config', 'booking.conf']);
    for (const port of httpPorts)
      await eventually(
        () =>
          fetch(`http://127.0.0.1:${port}/readyz`).then(
            x => x.ok,
            () => false
          ),
        'the nodes are ready'
      );
  }

  /** Tries the nodes in turn under one id, until the answer is final. */
  function ask(method, target, body) {
    let turn = ++commands;
    const headers = {
      'content-type': 'application/json',
      authorization: `Bearer ${token}`,
      'idempotency-key': `c${turn}`
    };
    const request = async () => {
      const response = await fetch(`http://127.0.0.1:${httpPorts[turn++ % 3]}/v1/${target}`, {
        method,
        headers,
        body: body && JSON.stringify(body)
      });
      return ![429, 503, 504].includes(response.status) && { ...(await response.json()), status: response.status };
    };
    return eventually(() => request().catch(() => false), `${method} ${target} is answered`);
  }

  const open = async (show, more = {}) =>
    assert.ok((await ask('PUT', `shows/${show}`, { seats: 100, cents: 2500, ...more })).status < 300);
  const hold = async (name, show) =>
    assert.equal((await ask('PUT', `bookings/${name}`, { show, seats: 2, customer: 'ann' })).stage, 'HELD');
  const pay = name => ask('POST', `bookings/${name}/payment`, { card: name, customer: 'ann' });
  const untilReleased = show =>
    eventually(async () => (await ask('GET', `shows/${show}`)).available === 100, 'the seats are released');

  async function payments(prefix) {
    const response = await fetch(`${paymentsUrl}/payments`, { headers: { authorization: 'Bearer test-key' } });
    return (await response.json()).filter(x => x.card.startsWith(prefix));
  }

  before(async () => {
    installed = new Installed();
    useCompilerCache(installed.folder);
    project = new Project(
      path.join(installed.prefix, 'share/doc/libtouchline-dev/examples/booking'),
      path.join(installed.folder, 'booking')
    );
    project.edit('workflow.cpp', 'namespace booking {', `$&${withoutLocals}`);
    project.edit('workflow.cpp', 'w.call(sell(hold), no_timeout)', 'await_in_condition($&)');
    // The system's compiler, which need not be the one that built the library.
    project.configure('-GNinja', `-DCMAKE_PREFIX_PATH=${installed.prefix}`);
    project.compile();

    const service = launch('payments', process.execPath, ['payment_service.mjs', '0'], 'pipe');
    paymentsUrl = `${await once(service.stdout, 'data')}`.trim();
    project.edit('booking.conf', 'http://127.0.0.1:8090', paymentsUrl);
    const ports = await freePorts(3, 1);
    for (const id of ids) project.edit('booking.conf', `port = 740${id}`, `port = ${ports[id - 1]}`);
    // The last digit of an HTTP port is the node's id.
    httpPorts = await freePorts(3, 1);
    project.edit('booking.conf', '808{id}', `${Math.floor(httpPorts[0] / 10)}{id}`);
    await start(ids);
    booking(['account', 'activate', booking(['account', 'create', 'clerk', '--role', 'operator'])], password);
    token = booking(['account', 'login', 'clerk'], password);
  });

  after(async () => {
    await Promise.all([...processes.keys()].map(kill));
    installed?.remove();
  });

  test('passes its simulation test', () => {
    succeed(path.join(project.build, 'booking_simulation_test'), ['2', '4']);
  });

  test('lists on each node what was just written through another', async () => {
    const shows = async query => (await ask('GET', `shows?starts_with=henry${query}`)).shows.map(x => x.show);
    for (const name of ['henry-5', 'henry-4', 'henry-6']) {
      await open(name, { seats: 2 });
      assert.ok((await shows('')).includes(name));
    }
    const first = await ask('GET', 'shows?starts_with=henry&limit=2');
    assert.equal(Number(first.total), 3);
    assert.deepEqual(await shows(`&after=${first.next}`), ['henry-6']);
    await hold('last-seats', 'henry-5');
    assert.deepEqual(await shows(''), ['henry-4', 'henry-6']);
    assert.ok((await ask('GET', 'customers/ann/bookings')).bookings.some(x => x.hold.booking === 'last-seats'));
    assert.deepEqual((await ask('GET', 'customers/an/bookings')).bookings, []);
    assert.equal((await ask('GET', 'shows?after=nonsense')).status, 422);
    const base = `http://127.0.0.1:${httpPorts[0]}`;
    assert.equal((await fetch(`${base}/v1/shows`)).status, 401);
    const { paths } = await (await fetch(`${base}/openapi.json`)).json();
    assert.ok(paths['/v1/shows'].get.parameters.some(x => x.name === 'after'));
  });

  test('releases the seats of a declined card', async () => {
    await open('lear');
    await hold('declined', 'lear');
    assert.equal((await pay('declined')).status, 409);
    assert.equal((await ask('GET', 'bookings/declined')).reason, 'The card was declined.');
    await untilReleased('lear');
  });

  test('refunds a booking that is cancelled during its payment', async () => {
    await open('othello');
    await hold('slow-cancelled', 'othello');
    const paying = pay('slow-cancelled');
    await eventually(async () => (await payments('slow-cancelled')).length, 'the card is charged');
    assert.equal((await ask('DELETE', 'bookings/slow-cancelled')).stage, 'RELEASED');
    assert.equal((await paying).status, 409);
    await untilReleased('othello');
    assert.deepEqual(
      (await payments('slow-cancelled')).map(x => x.refunded),
      [true]
    );
  });

  test('charges no card twice and loses no hold when nodes are killed during payments', async () => {
    await open('hamlet');
    await open('macbeth', { hold_seconds: 2 });
    await hold('unpaid', 'hamlet');
    const cards = [];
    for (const victims of [[1], [2], [3], ids]) {
      const names = Array.from({ length: 10 }, (_, i) => `slow-killed-${cards.length + i}`);
      cards.push(...names);
      await Promise.all(names.map(name => hold(name, 'hamlet')));
      await hold(`expiring-${cards.length}`, 'macbeth');
      const paying = Promise.all(names.map(pay));
      await eventually(async () => (await payments('slow-killed')).length >= cards.length, 'the cards are charged');
      await Promise.all(victims.map(kill));
      // A majority finishes the payments without the killed node.
      if (victims.length === 1) await paying;
      await start(victims);
      for (const answer of await paying) assert.equal(answer.stage, 'CONFIRMED', JSON.stringify(answer));
    }
    const charged = await payments('slow-killed');
    assert.deepEqual(charged.map(x => x.card).sort(), cards.sort());
    assert.ok(charged.every(x => x.cents === 5000 && !x.refunded));
    assert.ok(
      charged.some(x => x.requests > 1),
      'no kill interrupted a payment'
    );
    const { available, sold, holds } = await ask('GET', 'shows/hamlet');
    assert.deepEqual({ available, sold, holds }, { available: 18, sold: 80, holds: { unpaid: 2 } });
    for (const id of ids) assert.equal(Number((await ask('GET', 'customers/ann/spending')).cents), 200_000, `${id}`);
    await untilReleased('macbeth');
    assert.equal((await ask('GET', 'bookings/expiring-40')).reason, 'The hold has expired.');
  });
});
