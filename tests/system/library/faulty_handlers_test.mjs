// Handlers that crash, never return or make a beginner's mistake, on real nodes.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { after, before, describe, test } from 'node:test';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { attempt, skip, succeed } from './project.mjs';
import { Seats, SeatsCluster } from './seats_cluster.mjs';

const moreFaults = `
int recurse(int depth) {
  volatile char frame[1000] = {};
  return depth < 0 ? 0 : recurse(depth + 1) + frame[depth % 1000];
}

void misbehave(const std::string& how) {
  if (how == "endless")
    for (volatile bool goes_on = true; goes_on;) {}
  if (how == "overflow")
    recurse(0);
  if (how == "abort")
    std::abort();
  if (how == "exit")
    std::exit(0);
  if (how == "kill")
    std::raise(SIGKILL);
  if (how == "outside-trials" && std::filesystem::exists("/proc/self/fd/9"))
    std::abort();
  if (how == "hoard") {
    static const std::string memory(64 << 20, 'x');
    std::fputs("the memory is taken\\n", stderr);
    std::this_thread::sleep_for(std::chrono::hours{1});
  }
  if (how.starts_with("wait:"))
    while (!std::filesystem::exists(how.substr(5)))
      std::this_thread::sleep_for(std::chrono::milliseconds{10});
`;

const listOfLabs = `
message ListLabs {
  option (touchline.catalogue) = {
    number: 1104 name: "lab.list" mode: READ receiver: { context: "front" } http: "GET /v1/labs" reply: "Labs"
    allow: { role: OPERATOR about: ANYONE }
  };
  string after = 1;
}
message Labs { repeated GetLab labs = 1; string next = 2; }
`;

const faultyView = `
.view(touchline::view<GetLab>{"labs"}, "lab", [](const std::string& key, const Lab& state) {
  if (key == "crashes-view" && state.counts().notes() == 1)
    std::abort();
  GetLab row;
  row.set_name(key);
  return touchline::rows<GetLab>{{key, row}};
}).list<ListLabs>(touchline::view<GetLab>{"labs"})`;

describe('faulty handlers', { skip }, () => {
  let seats;
  let program;

  async function launch(t, supervision, count) {
    const cluster = new SeatsCluster(program, supervision);
    t.after(() => cluster.stop());
    return cluster.launch(count);
  }

  const letterOf = (cluster, address) =>
    eventually(async () => (await cluster.deadLetters()).find(x => x.to === address), `a dead letter of ${address}`);

  /** Entities in every partition take commands. */
  async function assertService(cluster) {
    for (let i = 0; i < 18; ++i) await cluster.succeed('POST', `/v1/lab/other-${i}`, {});
  }

  before(() => {
    seats = new Seats();
    seats.compile();
  });
  after(() => seats?.installed.remove());

  test('the application for 0.3 builds unchanged and passes its own test', () => {
    succeed(path.join(seats.build, 'seats_test'), ['1']);
  });

  test('the test kit reports mistakes', () => {
    seats.write(
      'test.cpp',
      `#include "entities.hpp"
      #include <touchline/testing.hpp>
      #include <iostream>
      int main() {
        for (const auto& field : touchline::testing::unclassified_fields(seats::seats_application()))
          std::cout << field << '\\n';
        touchline::testing::simulation cluster{seats::seats_application(), 1};
        cluster.ask<seats::Try>("name: 'a' how: 'no-answer'").value();
        cluster.ask<seats::Try>("name: 'a' how: 'send-no-key'").value();
        cluster.ask<seats::GetLab>("name: 'record-in-read'").value();
        for (const auto& problem : cluster.finish())
          std::cout << problem << '\\n';
      }`
    );
    seats.edit('lab.proto', 'LabCounts counts = 2;', 'LabCounts counts = 2;\n  map<string, int32> tags = 3;');
    seats.edit(
      'lab.cpp',
      '#include <chrono>',
      '#include <chrono>\n#include <csignal>\n#include <cstdio>\n#include <filesystem>\n#include <thread>'
    );
    seats.edit('lab.cpp', 'void misbehave(const std::string& how) {', moreFaults);
    seats.edit('lab.cpp', 'if (get.name() ==', 'misbehave(get.name());\n  if (get.name() ==');
    seats.edit('lab.proto', 'message LabCounts', `${listOfLabs}message LabCounts`);
    seats.edit('show.cpp', '#include "entities.hpp"', '#include "entities.hpp"\n#include <touchline/query.hpp>');
    seats.edit('show.cpp', '.entity<lab>()', `.entity<lab>()${faultyView}`);
    seats.compile();
    program = seats.release('seats-1');
    const lines = succeed(path.join(seats.build, 'seats_test'), []).trimEnd().split('\n');
    assert.equal(lines.length, 4, lines.join('\n'));
    assert.equal(lines[0], 'seats.Lab.tags');
    assert.match(lines[1], /lab.get records an event .* READ/);
    assert.match(lines[2], /lab.try gives no reply, although .* is LabCounts/);
    assert.match(lines[3], /lab.try sends lab.relayed, which reaches no receiver/);
  });

  test('a message that crashes its handler stops one node once, and becomes a dead letter', async t => {
    const cluster = await launch(t);
    cluster.restarts = false;
    await cluster.ask('POST', '/v1/lab/c2', { how: 'relay-segv' }, { 'idempotency-key': 'poison' });
    const letter = await letterOf(cluster, 'lab/c2-peer');
    assert.match(letter.error, /lab.relayed in lab\/c2-peer crashed with SIGSEGV/);
    assert.match(
      cluster.logs(),
      /lab.relayed in lab\/c2-peer \(message lab\/c2#\d+, flow \S*poison\) crashed .*\n.*#0 .*misbehave/
    );
    await assertService(cluster);
    assert.equal(cluster.crashes.length, 1);

    cluster.startNode(cluster.crashes[0]);
    await cluster.untilHealthy();
    await assert.rejects(cluster.shell(`dead-letters retry ${letter.id}`), /SIGSEGV/);
    await cluster.succeed('POST', '/v1/lab/c2-peer', {});
    await cluster.stopNode((cluster.crashes[0] % 3) + 1, 'SIGKILL');
    assert.deepEqual(
      (await eventually(() => cluster.deadLetters(), 'the list')).map(x => x.id),
      [letter.id]
    );
    assert.equal(cluster.crashes.length, 1);
  });

  test('retries with new ids, and the same fault in many entities, do not go on crashing nodes', async t => {
    const cluster = await launch(t);
    for (let i = 0; i < 5; ++i) assert.equal((await cluster.ask('POST', '/v1/lab/c1', { how: 'segv' })).status, 500);
    await cluster.untilHealthy();
    assert.equal(cluster.crashes.length, 1);
    for (let i = 0; i < 20; ++i)
      assert.equal((await cluster.ask('POST', `/v1/lab/d${i}`, { how: 'segv' })).status, 500);
    await cluster.untilHealthy();
    assert.equal(cluster.crashes.length, 2);
    await assertService(cluster);
    assert.match(await cluster.shell('metrics *handler_incidents*'), /incident=.?crash.*lab\.try/);
  });

  for (const [how, error] of [
    ['overflow', /SIGSEGV/],
    ['apply-abort', /SIGABRT/],
    ['exit', /SIGABRT/],
    ['kill', /SIGKILL/],
    ['timer-segv', /deadline.passed .* SIGSEGV/],
    ['outside-trials', /crashed a node repeatedly/]
  ])
    test(`a single server survives "${how}"`, async t => {
      const cluster = await launch(t, '', 1);
      await cluster.ask('POST', '/v1/lab/x', { how }, { 'idempotency-key': 'once' });
      assert.match((await letterOf(cluster, 'lab/x')).error, error);
      await cluster.succeed('POST', '/v1/lab/x', {});
      assert.equal(cluster.crashes.length, how === 'outside-trials' ? 2 : 1);
    });

  for (const count of [1, 3])
    test(`a view function that crashes stops no node twice, and its list says so (nodes: ${count})`, async t => {
      const cluster = await launch(t, '', count);
      const list = async () => {
        const { body, headers } = await cluster.ask('GET', '/v1/labs');
        return [headers.get('touchline-incomplete'), ...body.labs.map(x => x.name)];
      };
      for (const name of ['sound', 'crashes-view'])
        await cluster.succeed('POST', `/v1/lab/${name}`, {}, { 'idempotency-key': name });
      assert.deepEqual(await list(), ['true', 'sound']);
      await eventually(
        async () => /lab\/crashes-view.*SIGABRT/.test(await cluster.shell('views').catch(String)),
        'the shell names it'
      );
      await cluster.succeed('POST', '/v1/lab/crashes-view', {});
      assert.deepEqual(await list(), [null, 'crashes-view', 'sound']);
      assert.deepEqual(cluster.crashes, [...new Set(cluster.crashes)]);
    });

  test('a handler that gets its process killed stops at most three nodes, whatever the ids', async t => {
    const cluster = await launch(t, '', 1);
    for (let i = 0; i < 8; ++i) assert.equal((await cluster.ask('POST', `/v1/lab/k${i}`, { how: 'kill' })).status, 500);
    assert.ok(cluster.crashes.length <= 3, `${cluster.crashes}`);
  });

  for (const how of ['segv', 'kill'])
    test(`a message that runs beside "${how}" is not set aside`, async t => {
      const cluster = await launch(t, '', 1);
      const gate = path.join(cluster.folder, 'gate');
      await cluster.succeed('POST', '/v1/lab/innocent', { how: `relay-wait:${gate}` });
      await eventually(() => /lab\/innocent-peer .* is slow/.test(cluster.logs()), 'the innocent message runs');
      await cluster.ask('POST', '/v1/lab/guilty', { how: `relay-${how}` }, { 'idempotency-key': 'once' });
      await letterOf(cluster, 'lab/guilty-peer');
      writeFileSync(gate, '');
      assert.equal(Number((await cluster.succeed('GET', '/v1/lab/innocent-peer')).notes), 1);
      assert.equal((await cluster.deadLetters()).length, 1);
      assert.equal(cluster.crashes.length, 1);
    });

  /** Kills a single server each time that the message to lab/held-peer is running, at first normally and then in trial runs. */
  async function killDuring(t, how, kills, linesOfRun = []) {
    const cluster = await launch(t, '', 1);
    await cluster.succeed('POST', '/v1/lab/held', { how: `relay-${how(cluster)}` });
    for (let i = 1; i <= kills; ++i) {
      await eventually(
        () => [/lab\/held-peer .* is slow/g, ...linesOfRun].every(x => cluster.logs().match(x)?.length === i),
        `run ${i} of the message`
      );
      await cluster.stopNode(1, 'SIGKILL');
      cluster.startNode(1);
    }
    return cluster;
  }

  test('a message is not set aside because its node is killed again and again', async t => {
    const gateOf = cluster => path.join(cluster.folder, 'gate');
    const cluster = await killDuring(t, x => `wait:${gateOf(x)}`, 4);
    writeFileSync(gateOf(cluster), '');
    await eventually(
      async () => Number((await cluster.succeed('GET', '/v1/lab/held-peer')).notes) === 1,
      'the message arrives'
    );
    assert.deepEqual(await cluster.deadLetters(), []);
  });

  test('a message that takes much memory is set aside after three kills, as in a container with a limit', async t => {
    const cluster = await killDuring(t, () => 'hoard', 3, [/the memory is taken/g]);
    assert.match((await letterOf(cluster, 'lab/held-peer')).error, /crashed a node repeatedly/);
  });

  test('a read that crashes a replica is refused, and is no dead letter', async t => {
    const cluster = await launch(t);
    for (let i = 0; i < 4; ++i)
      assert.equal(
        (await cluster.ask('GET', '/v1/lab/segv', undefined, { 'touchline-consistency': 'replica' })).status,
        500
      );
    await cluster.untilHealthy();
    assert.equal(cluster.crashes.length, 1);
    assert.deepEqual(await cluster.deadLetters(), []);
  });

  test('slow handlers hold up nothing else, and are named', async t => {
    const cluster = await launch(t, 'handler-timeout = 600s');
    const gate = path.join(cluster.folder, 'gate');
    const names = Array.from({ length: 12 }, (_, i) => `slow-${i}`);
    await Promise.all(names.map(x => cluster.succeed('POST', `/v1/lab/${x}`, { how: `relay-wait:${gate}` })));
    await eventually(
      async () => /lab.relayed in lab\/slow-0-peer has run for [4-9] s/.test(await cluster.shell('nodes')),
      'the shell names it'
    );
    await assertService(cluster);
    assert.match(cluster.logs(), /lab.relayed in lab\/slow-0-peer \(message .*, flow .*\) is slow/);
    assert.match(await cluster.shell('metrics *handler_incidents*'), /incident=.?slow.*lab\.relayed/);
    writeFileSync(gate, '');
    for (const x of names) assert.equal(Number((await cluster.succeed('GET', `/v1/lab/${x}-peer`)).notes), 1);
    assert.doesNotMatch(cluster.logs(), /stalled|disk is not responding/);
    assert.deepEqual([cluster.crashes, await cluster.deadLetters()], [[], []]);
  });

  test('an endless handler is set aside at the limit, and its node still stops', async t => {
    const cluster = await launch(t, 'handler-timeout = 2s');
    await cluster.succeed('POST', '/v1/lab/e', { how: 'relay-endless' });
    assert.match((await letterOf(cluster, 'lab/e-peer')).error, /lab.relayed in lab\/e-peer did not return within 2 s/);
    assert.match((await cluster.ask('POST', '/v1/lab/e-peer', { how: 'apply-endless' })).body.detail, /did not return/);
    assert.equal(Number((await cluster.succeed('POST', '/v1/lab/e-peer', {})).notes ?? 0), 0);
    const replica = { 'touchline-consistency': 'replica' };
    assert.equal((await cluster.ask('GET', '/v1/lab/endless', undefined, replica)).status, 500);
    await cluster.succeed('GET', '/v1/lab/e', undefined, replica);
    await assertService(cluster);
    assert.doesNotMatch(cluster.logs(), /stalled/);
    assert.deepEqual(cluster.crashes, []);
    for (const id of [1, 2, 3]) assert.equal(await cluster.stopNode(id), 0);
  });

  test('a blocked entity runs nothing and loses nothing', async t => {
    const cluster = await launch(t, 'blocked-entities = ["lab/*-peer"]');
    await cluster.succeed('POST', '/v1/lab/b', { how: 'relay-fine' });
    for (const headers of [{}, { 'touchline-consistency': 'replica' }])
      assert.match((await cluster.ask('GET', '/v1/lab/b-peer', undefined, headers)).body.detail, /blocked lab\/b-peer/);
    await eventually(async () => /blocks lab\/\*-peer/.test(await cluster.shell('nodes')), 'the shell says so');
    const configuration = readFileSync(cluster.configuration, 'utf8');
    writeFileSync(cluster.configuration, configuration.replace('lab/*-peer', 'lav/b'));
    assert.match(
      attempt(program, ['config', 'check', cluster.configuration]).text,
      /blocked-entities must list addresses/
    );
    writeFileSync(cluster.configuration, configuration.replace('"lab/*-peer"', ''));
    for (const id of [1, 2, 3]) await cluster.upgradeNode(id, program);
    await eventually(
      async () => Number((await cluster.succeed('GET', '/v1/lab/b-peer')).notes) === 1,
      'the message arrives'
    );
  });

  test('a message without a receiver, and an unanswered command, are reported', async t => {
    const cluster = await launch(t);
    const refused = await cluster.ask('PUT', '/v1/customers/ann/bookings/x', { line: [{ show: '', seat: [1] }] });
    assert.equal(refused.status, 500);
    assert.match(refused.body.detail, /booking.hold sends show.reserve, which reaches no receiver .*\{show\}/);
    assert.doesNotMatch(await cluster.shell('actors'), /booking\/ann\/x .* [1-9]\d*$/m);
    await cluster.succeed('POST', '/v1/lab/m', { how: 'send-no-key' });
    assert.match(cluster.logs(), /lab\/m: The handler of lab.try sends lab.relayed, which reaches no receiver/);

    await cluster.succeed('PUT', '/v1/shows/hamlet', { seats: 2, cents: 100 });
    await cluster.succeed('PUT', '/v1/customers/ann/bookings/y', { line: [{ show: 'hamlet', seat: [1] }] });
    const confirmed = cluster.ask(
      'POST',
      '/v1/customers/ann/bookings/y/confirmation',
      { card: 'good' },
      { 'idempotency-key': 'pay' }
    );
    const isListed = async () =>
      /the answer to booking.confirm to booking\/ann\/y/.test(await cluster.run('', 'flows'));
    await eventually(isListed, 'the flow is listed');
    await cluster.run('', 'compact');
    assert.ok(await isListed(), 'after archiving');
    await cluster.ask('POST', '/v1/customers/ann/bookings/y/charge', { charge: 'ch_1' });
    assert.equal((await confirmed).status, 200);
    await eventually(async () => !(await isListed()), 'the flow is complete');
  });
});
