// One league fills a limit of a real node, and another league is still served.
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import { SharedServer, seasonOf, slowDraft } from '../../support/front/shared_server.mjs';
import { metricOf } from '../../support/league/import_requests.mjs';

const server = new SharedServer('busy-league');
after(() => server.stop());

/** Restarts the node with these limits, which also empties its queues. */
function testWith(limits, title, run) {
  test(title, async () => {
    try {
      await server.startWith(`idle = 600s\n${limits}`);
      await run();
    } finally {
      server.closeClients();
      await server.kill();
    }
  });
}

function checkRefusal(reply, status) {
  assert.equal(reply.status, status, reply.text);
  assert.ok(Number(reply.headers['retry-after']) >= 1);
}

/** New visitors ask for `targetOf(number)` until one is refused. Returns the others' replies. */
async function fill(targetOf, status) {
  const admitted = [];
  while (admitted.length < 100) {
    const reply = await server.client()(targetOf(admitted.length));
    if (reply.status !== 200) {
      checkRefusal(reply, status);
      break;
    }
    admitted.push(reply);
  }
  return admitted;
}

const tableOf = league => `${seasonOf(league)}/table`;
const eventsOf = league => `/v1/events?league=${league}.1`;

/** A series that names a league is withheld until the gateway knows that the league is public. */
function refusalsOf(callers, league) {
  const series = new RegExp(`^touchline_front_limited_requests_total.*"${callers}".*"${league}"`, 'u');
  return eventually(() => metricOf(server, series).catch(() => 0), series.source);
}

testWith('connections = 16', 'visitors who hold every connection lock nobody else out', async () => {
  const { length } = await fill(() => tableOf('busy'), 503);
  // The check that the node is ready may still hold a connection or two.
  assert.ok(length >= 14 && length <= 16, `${length} connections`);
  assert.equal((await server.client()(tableOf('quiet'))).status, 200);
  assert.equal((await server.client('busy')(tableOf('busy'))).status, 200);
  assert.equal((await server.client()('/livez')).status, 200);
  assert.ok((await fill(() => tableOf('busy'), 503)).length <= 16 - length);
  assert.equal(await refusalsOf('visitors', 'busy'), 2);
  assert.ok((await metricOf(server, /^touchline_front_connections_displaced_total/u)) >= 1);
});

testWith('streams = 8', 'one league can have all event streams until others need some', async () => {
  const busy = await fill(() => eventsOf('busy'), 429);
  assert.equal(busy.length, 8);
  assert.equal((await fill(() => eventsOf('quiet'), 429)).length, 4);
  const isDisplaced = x => x.text.includes('"reason": "overloaded"');
  await eventually(() => busy.slice(4).every(isDisplaced), 'the newest streams end');
  assert.ok(!busy.slice(0, 4).some(isDisplaced));
  assert.equal((await server.client('busy')(eventsOf('busy'))).status, 200);
  assert.equal(await metricOf(server, /^touchline_front_streams /u), 8);
  assert.equal(await metricOf(server, /^touchline_front_streams_displaced_total/u), 5);
});

testWith('streams = 8', 'invented leagues have one share between them', async () => {
  for (let i = 0; i < 8; ++i) await server.client()(tableOf(`invented-${i}`));
  await fill(() => eventsOf('quiet'), 429);
  assert.equal((await fill(i => eventsOf(`invented-${i}`), 429)).length, 4);
  assert.equal(await refusalsOf('visitors', ''), 1);
});

testWith('', "a league that fills the fixture solver's queue leaves room for another", async () => {
  const draft = (league, seconds) => server.client(league)(...slowDraft(league, seconds));
  const queued = () => metricOf(server, /^touchline_front_queued_jobs.*queries-planning/u);
  checkRefusal(await Promise.race(Array.from({ length: 34 }, () => draft('busy', 10))), 429);
  let reply;
  draft('quiet', 1).then(x => (reply = x));
  await eventually(async () => reply || (await queued()) > 32, "the quiet league's draft is queued or answered");
  assert.equal(reply?.status ?? 200, 200, reply?.text);
  assert.ok((await queued()) > 16, 'it has not waited for the whole queue');
  assert.ok((await refusalsOf('accounts', 'busy')) >= 1);
});
