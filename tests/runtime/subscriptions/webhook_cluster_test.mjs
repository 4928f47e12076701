// Webhooks in a cluster of three nodes, each with a gateway.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { eventually, RealCluster } from '../../support/cluster/real_cluster.mjs';
import { filter, Receiver, renameStadium, stadiumOf, startLeague } from '../../support/front/webhook_receiver.mjs';

const receiver = await new Receiver().start();
const cluster = new RealCluster({ name: 'webhooks', front: `webhooks {\nhosts = ["${receiver.host}"]\ntimeout = 4s\n}` });
const names = (prefix, count) => Array.from({ length: count }, (_, i) => prefix + i);
let server;

const ask = (method, target, body) => server.must('op', method, `/v1/webhooks${target}?tenant=en`, body);
const caughtUp = name => eventually(async () => (await ask('GET', `/${name}`)).lag === 0, `${name} has caught up`);

/** The nodes whose gateways are calling a webhook. */
async function sendingNodes() {
  const texts = await Promise.all([1, 2, 3].map(async id => (await fetch(`${cluster.base(id)}/metrics`)).text()));
  return [1, 2, 3].filter(id => /^touchline_front_webhooks_sending 1\b/m.test(texts[id - 1]));
}

before(
  async () => {
    await cluster.start(3);
    server = await startLeague(cluster.base(1), await cluster.firstCode());
  },
  { timeout: 180000 }
);

after(async () => {
  receiver.stop();
  await cluster.stop();
});

test('three gateways send each event once, and acknowledge them in batches', async () => {
  await ask('POST', '', { name: 'once', url: `${receiver.base}/once`, filter });
  await ask('PATCH', '/once', { paused: true });
  await renameStadium(server, ...names('a', 60));
  await eventually(async () => (await ask('GET', '/once')).lag >= 60, 'a backlog');
  await ask('PATCH', '/once', { paused: false });
  // The lag counts only records that have reached the feed, so it can be 0 before the last event.
  await receiver.waitFor('/once', 60);
  await caughtUp('once');
  assert.deepEqual(receiver.callsTo('/once').map(stadiumOf), names('a', 60));
  assert.equal((await ask('GET', '/once')).deliveries.length, 20);
  await ask('DELETE', '/once');
  const { actors } = await server.must('op', 'GET', '/v1/cluster/actors?limit=1000');
  assert.ok(actors.find(x => x.address === 'event-subscriptions/tenant/en').position < 30);
});

test('an idle webhook writes nothing, and an operator who inspects it sees no secret', async () => {
  await ask('POST', '', { name: 'idle', url: `${receiver.base}/idle`, filter });
  await ask('POST', '/idle/secret');
  cluster.token = server.tokens.op;
  const history = () => cluster.run('', 'history', 'event-subscriptions/tenant/en');
  const records = await history();
  const state = await cluster.run('', 'send', 'feed.subscriptions', 'feed=tenant/en');
  for (const text of [records, state]) {
    assert.match(text, /\/idle/);
    assert.doesNotMatch(text, /whsec_/);
  }
  // Another feed's delivery shows that the senders have run since.
  await server.must('op', 'POST', '/v1/webhooks', { name: 'all', url: `${receiver.base}/all` });
  await server.must('op', 'POST', '/v1/leagues/fr.1/teams', { team: 'orme', name: 'Orme' });
  await receiver.waitFor('/all', 1);
  assert.equal(await history(), records);
  await server.must('op', 'DELETE', '/v1/webhooks/all');
  await ask('DELETE', '/idle');
});

test('when a gateway is killed during a call, another sends the rest in order', { timeout: 180000 }, async () => {
  receiver.handlers['/killed'] = (response, call) => stadiumOf(call) === 'b5' || response.writeHead(204).end();
  await ask('POST', '', { name: 'killed', url: `${receiver.base}/killed`, filter });
  await ask('PATCH', '/killed', { paused: true });
  await renameStadium(server, ...names('b', 10));
  await ask('PATCH', '/killed', { paused: false });
  await receiver.waitFor('/killed', 6);
  const [sender] = await eventually(async () => [await sendingNodes()].find(x => x.length === 1), 'one sender');
  cluster.kill(sender);
  delete receiver.handlers['/killed'];
  server.base = cluster.base((sender % 3) + 1);
  await eventually(() => receiver.calls.map(stadiumOf).includes('b9'), 'the last event', 90000);
  await renameStadium(server, 'b10');
  await eventually(() => receiver.calls.map(stadiumOf).includes('b10'), 'a new event', 60000);
  const calls = receiver.callsTo('/killed');
  assert.deepEqual([...new Set(calls.map(stadiumOf))], names('b', 11));
  assert.equal(new Set(calls.map(x => x.event.id)).size, 11);
  assert.ok(calls.filter(x => stadiumOf(x) === 'b5').length > 1);
});
