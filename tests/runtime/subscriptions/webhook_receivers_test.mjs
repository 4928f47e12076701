// Webhooks and the receivers that people have: Express, rate limiters, and those that check timestamps.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { after, afterEach, before, test } from 'node:test';
import { fetched } from '../../support/packages.mjs';
import { ClockCluster } from '../../support/cluster/clock_cluster.mjs';
import { day, hour, minute, year } from '../../support/cluster/shifted_clock.mjs';
import { freePorts } from '../../support/free_ports.mjs';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { closeServer } from '../../support/front/close_server.mjs';
import { filter, Receiver } from '../../support/front/webhook_receiver.mjs';

const { default: express } = await fetched('express');
const [expressPort] = await freePorts(1, 0);
const receiver = await new Receiver().start();
const node = new ClockCluster();
node.front = `webhooks {\nhosts = ["${receiver.host}", "127.0.0.1:${expressPort}"]\nfirst-retry = 50ms\nattempts = 3\n}`;
const second = 1000;
let changes = 0;

const ask = (method, target, body) => node.must(method, `/webhooks${target}?tenant=en`, body);
const create = (name, more) => ask('POST', '', { name, url: `${receiver.base}/${name}`, filter, ...more });
const change = () => node.must('PATCH', '/leagues/en.1/teams/ash', { stadium: `Park ${++changes}` });
const waitUntil = (name, isTrue) => eventually(async () => [await ask('GET', `/${name}`)].find(isTrue), `${name}: ${isTrue}`);

async function setClock(error) {
  node.shift(error);
  await node.signIn();
}

before(async () => {
  await node.open(1);
  await node.must('POST', '/leagues/en.1/teams', { team: 'ash', name: 'Ash' });
});
afterEach(async () => {
  await setClock(0);
  for (const { name } of (await ask('GET', '')).webhooks) await ask('DELETE', `/${name}`);
});
after(() => Promise.all([receiver.stop(), node.stop()]));

test('a default Express route reads a webhook that is sent as plain JSON', async t => {
  const types = {};
  const app = express().use(express.json());
  app.post('/:name', (request, response) => {
    types[request.params.name] = request.body?.type ?? 'unread';
    response.sendStatus(204);
  });
  const server = app.listen(expressPort, '127.0.0.1');
  t.after(() => closeServer(server));
  await once(server, 'listening');
  const url = name => `http://127.0.0.1:${expressPort}/${name}`;
  assert.equal((await create('plain', { url: url('plain'), content_type: 'application/json' })).content_type, 'application/json');
  assert.equal((await create('usual', { url: url('usual') })).content_type, 'application/cloudevents+json');
  await change();
  await eventually(() => types.plain && types.usual, 'both calls');
  assert.deepEqual(types, { plain: 'team.update', usual: 'unread' });

  await ask('PATCH', '/usual', { content_type: 'application/json' });
  await ask('PATCH', '/usual', { paused: false });
  await change();
  await eventually(() => types.usual === 'team.update', 'the new content type');
  for (const content_type of ['text/plain', '', 7, null]) {
    const { status, body } = await node.ask('PATCH', '/webhooks/usual?tenant=en', { content_type });
    assert.deepEqual([status, body.field], [422, 'content_type']);
  }
});

test('Retry-After sets the delay, up to an hour, and jitter spreads equal delays', async () => {
  const date = Math.ceil(Date.now() / second + 20 * minute) * second;
  const equal = ['a', 'b', 'c', 'd'];
  const headers = { date: new Date(date).toUTCString(), long: '99999999999', past: new Date(0).toUTCString(), words: 'soon' };
  for (const name of equal) headers[name] = String(50 * minute);
  for (const [name, value] of Object.entries(headers)) {
    receiver.handlers[`/${name}`] = response => response.writeHead(429, { 'retry-after': value }).end();
    await create(name);
  }
  await change();
  const delayOf = async name => {
    const { retry_ms, deliveries } = await waitUntil(name, x => x.state === 'retrying');
    return (retry_ms - deliveries[0].time_ms) / second;
  };
  const assertAbout = (delay, wanted) => assert.ok(delay >= wanted && delay <= wanted * 1.1 + minute, `${delay} for ${wanted}`);
  const delays = await Promise.all(equal.map(delayOf));
  for (const delay of delays) assertAbout(delay, 50 * minute);
  assert.ok(Math.max(...delays) - Math.min(...delays) > 2, `${delays}`);
  assertAbout(await delayOf('long'), hour);
  assertAbout(await delayOf('date'), Math.floor((date - Date.now()) / second));
  for (const name of ['past', 'words']) await waitUntil(name, x => x.pause_reason === 'failures');
});

test('a delay that a wrong clock has set ends with the correction', async () => {
  await create('parked');
  for (const error of [year, 10 * minute]) {
    receiver.handlers['/parked'] = response => response.writeHead(503, { 'retry-after': 20 * minute }).end();
    await setClock(error);
    await change();
    await waitUntil('parked', x => x.state === 'retrying');
    delete receiver.handlers['/parked'];
    await setClock(0);
    await waitUntil('parked', x => x.state === 'active' && x.lag === 0);
  }
});

test('a clock jump neither pauses a webhook nor ends the rotation of its secret', async () => {
  receiver.handlers['/strict'] = (response, call) => {
    const isFresh = Math.abs(call.headers['webhook-timestamp'] - Date.now() / second) < 5 * minute;
    response.writeHead(isFresh ? 204 : 401).end();
  };
  await create('strict');
  await ask('POST', '/strict/secret');
  await setClock(2 * day);
  await change();
  assert.equal((await waitUntil('strict', x => x.failures > 3)).state, 'retrying');
  await setClock(0);
  await waitUntil('strict', x => x.state === 'active' && x.lag === 0);
  for (const { headers } of receiver.callsTo('/strict')) assert.equal(headers['webhook-signature'].split(' ').length, 2);
});
