// The booking example, built against an installed Touchline, with three nodes and its payment service.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync } from 'node:fs';
import path from 'node:path';
import { after, before, describe, test } from 'node:test';
import { eventually, pause } from '../../support/cluster/real_cluster.mjs';
import { freePorts } from '../../support/free_ports.mjs';
import { Installed } from '../packaging/installed.mjs';
import { attempt, Project, skip, succeed, useCompilerCache } from './project.mjs';

const ids = [1, 2, 3];
const password = 'correct horse battery staple\n';

/** A coroutine without local variables that awaits in a condition, which compilers have got wrong. */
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

  async function stop(name, signal) {
    const { child, ended } = processes.get(name);
    processes.delete(name);
    child.kill(signal);
    await ended;
  }

  const kill = name => stop(name, 'SIGKILL');

  async function start(nodes, file = program()) {
    for (const id of nodes) launch(id, file, ['node', '--id', `${id}`, '--config', 'booking.conf']);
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
  function ask(method, target, body, bearer = token) {
    let turn = ++commands;
    const headers = {
      'content-type': 'application/json',
      authorization: `Bearer ${bearer}`,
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
    project.edit('workflow.cpp', /make<Sell>.*no_timeout/u, 'await_in_condition(w.call($&))');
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

  /** Builds the sources as they are now, and returns the path of a copy of the program. */
  function release(name) {
    project.compile('booking');
    const file = path.join(project.folder, name);
    copyFileSync(program(), file);
    return file;
  }

  /** Declares a revision as the guide says, with a new first step that leaves its number in `reason`. */
  function revise(number, version) {
    project.edit('main.cpp', ', argc', `.revision(${number}, "${version}")$&`);
    project.edit(
      'workflow.cpp',
      '  const auto held =',
      `  if (w.since(${number})) {
    co_await w.sleep(std::chrono::milliseconds{1});
    w.status().set_reason("${number}");
  }\n$&`
    );
    return release(`booking-${version}`);
  }

  test('goes through two upgrades and a rollback under load, and refuses nothing', async () => {
    await Promise.all(ids.map(id => stop(id, 'SIGTERM')));
    const first = release('booking-first');
    const second = revise(2, '1.1.0');
    const third = revise(3, '1.2.0');
    await start(ids, first);
    const run = (file, ...words) => attempt(file, [...words, '--config', 'booking.conf'], { cwd: project.folder });
    const service = succeed(
      first,
      ['token', 'create', 'kiosk', '--allow', 'booking.hold,booking.pay', '--config', 'booking.conf'],
      { cwd: project.folder }
    ).trim();
    await open('tempest', { seats: 100_000 });

    // Each booking stays open for a while, and one in five until the very end.
    const held = [];
    const refusals = [];
    let started = 0;
    let paid = 0;
    const ending = new AbortController();
    async function expectStage(stage, method, target, body) {
      const answer = await ask(method, `bookings/${target}`, body, service);
      if (answer.stage !== stage) refusals.push({ target, answer });
      return answer;
    }
    const holdOne = name => expectStage('HELD', 'PUT', name, { show: 'tempest', seats: 1, customer: 'bea' });
    async function payOne(name) {
      await expectStage('CONFIRMED', 'POST', `${name}/payment`, { card: name, customer: 'bea' });
      ++paid;
    }
    async function load() {
      let previous;
      while (!ending.signal.aborted) {
        const name = `upgrade-${++started}`;
        const staysOpen = started % 5 === 0;
        await holdOne(name);
        if (previous) await payOne(previous);
        previous = staysOpen ? undefined : name;
        if (staysOpen) held.push(name);
        await pause(50);
      }
      if (previous) held.push(previous);
    }
    const loading = Promise.all([load(), load()]);

    async function replace(nodes, file) {
      for (const id of nodes) {
        await stop(id, 'SIGTERM');
        await start([id], file);
        const base = `http://127.0.0.1:${httpPorts[id - 1]}`;
        await eventually(async () => (await fetch(`${base}/readyz?scope=node`)).ok, `node ${id} has caught up`);
        const before = paid;
        await eventually(() => paid > before + 5, 'bookings are paid');
      }
    }
    async function newestStep() {
      const name = `upgrade-${++started}`;
      const { reason } = await holdOne(name);
      held.push(name);
      return reason ?? '';
    }
    async function finish(file, step) {
      assert.equal(run(file, 'upgrade', 'finish').status, 0);
      await eventually(async () => (await newestStep()) === step, 'new workflows take the new step');
    }

    try {
      assert.match(run(second, 'upgrade', 'check').text, /keeps working.*can use this/su);
      await replace(ids, second);
      assert.equal(await newestStep(), '');
      await replace(ids, first);
      await replace(ids, second);
      await finish(second, '2');

      assert.match(run(first, 'upgrade', 'check').text, /The data use revision 2.*cannot use this/su);
      await replace(ids, third);
      assert.equal(await newestStep(), '2');
      await finish(third, '3');
    } finally {
      ending.abort();
      await loading;
    }
    for (const name of held) await payOne(name);
    assert.deepEqual(refusals, []);
    assert.equal((await ask('GET', 'shows/tempest')).sold, started);
    assert.equal((await payments('upgrade-')).length, started);
    assert.deepEqual((await ask('GET', 'cluster/dead-letters')).dead_letters, []);
  });
});
