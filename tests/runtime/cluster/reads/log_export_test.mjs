// A server and a node send their logs to a collector on loopback.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import path from 'node:path';
import { test } from 'node:test';
import { eventually } from '../../../support/cluster/real_cluster.mjs';
import { closeServer } from '../../../support/front/close_server.mjs';
import { RealFront } from '../../../support/front/real_front.mjs';
import { FaultyCluster } from './faulty_cluster.mjs';

const traceId = '4bf92f3577b34da6a3ce929d0e0e4736';
const waitingLines = 4096;
const linesPerRequest = 256;

/** Accepts OTLP. Set `status` to refuse requests, or to 0 to leave them unanswered. */
async function startCollector(t) {
  const collector = { status: 200, logRequests: 0, lines: [], spans: [] };
  const server = createServer(async (request, response) => {
    const chunks = await request.toArray().catch(() => undefined);
    collector.logRequests += Number(request.url === '/v1/logs');
    if (!chunks || collector.status === 0) return;
    const body = JSON.parse(new TextDecoder('utf-8', { fatal: true }).decode(Buffer.concat(chunks)));
    if (collector.status === 200 && request.url === '/v1/logs') {
      collector.resource = body.resourceLogs[0].resource;
      collector.lines.push(...body.resourceLogs[0].scopeLogs[0].logRecords);
    } else if (collector.status === 200) {
      collector.spans.push(...body.resourceSpans[0].scopeSpans[0].spans);
    }
    response.writeHead(collector.status).end('{}');
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  t.after(() => closeServer(server));
  collector.settings = logs => `tracing {
    endpoint = "http://127.0.0.1:${server.address().port}"
    ratio = 0
    ${logs}
  }`;
  collector.find = pattern => collector.lines.find(x => pattern.test(x.body.stringValue));
  collector.waitFor = pattern => eventually(() => collector.find(pattern), `the line ${pattern}`);
  return collector;
}

async function startFront(t, settings) {
  const front = new RealFront('logs');
  t.after(() => front.stop());
  const file = path.join(front.folder, 'server.conf');
  const limits = 'limits {\nrequests-per-second = 100000\nburst = 100000\n}';
  writeFileSync(file, `touchline {\n${settings}\n}\nfront {\npublic-reads = true\n${limits}\n}\n`);
  await front.start('--config', file);
  return front;
}

async function shutDown(front) {
  front.child.kill('SIGTERM');
  assert.deepEqual(await once(front.child, 'close'), [0, null]);
}

/** The gateway logs each request with an invalid token. */
async function causeLine(front) {
  const reply = await fetch(front.base + '/v1/accounts', { headers: { Authorization: 'Bearer secret-token' } });
  await reply.text();
  assert.equal(reply.status, 401);
}

async function metric(front, name) {
  const text = await (await fetch(front.base + '/metrics')).text();
  return Number(new RegExp(`^touchline_log_lines_${name}_total (\\d+)`, 'm').exec(text)?.[1]);
}

const valueOf = (x, key) => x.attributes.find(y => y.key === key).value.stringValue;

test('a server sends its lines with their trace, and the last ones when it shuts down', async t => {
  const collector = await startCollector(t);
  const began = BigInt(Date.now()) * 1000000n;
  const front = await startFront(t, collector.settings('logs = true'));
  const serving = await collector.waitFor(/^serving http/);
  assert.deepEqual([serving.severityNumber, serving.severityText, serving.traceId], [9, 'info', undefined]);
  assert.ok(BigInt(serving.timeUnixNano) >= began && BigInt(serving.timeUnixNano) <= BigInt(Date.now()) * 1000000n);
  assert.equal(valueOf(collector.resource, 'service.name'), 'touchline');

  await fetch(front.base + '/v1/accounts/ann/tokens', {
    method: 'POST',
    headers: { 'Content-Type': 'application/json', traceparent: `00-${traceId}-00f067aa0ba902b7-01` },
    body: JSON.stringify({ password: 'secret-password' })
  });
  const traced = await collector.waitFor(/for account ann .* refused/);
  assert.equal(traced.traceId, traceId);
  await eventually(() => collector.spans.some(x => x.spanId === traced.spanId), "the line's span");
  await causeLine(front);
  assert.equal((await collector.waitFor(/^refused /)).traceId, undefined);
  await eventually(async () => (await metric(front, 'sent')) === collector.lines.length, 'the lines are counted');

  await shutDown(front);
  assert.ok(collector.find(/^shutting down/));
  assert.doesNotMatch(JSON.stringify(collector.lines), /secret-|#\/first\//);
});

test('logs are not sent by default', async t => {
  const collector = await startCollector(t);
  await shutDown(await startFront(t, collector.settings('')));
  assert.equal(collector.logRequests, 0);
});

test('a node sends its lines, but not the setup code', async t => {
  const collector = await startCollector(t);
  const cluster = new FaultyCluster({ name: 'logs' });
  t.after(() => cluster.stop());
  await cluster.start(1, collector.settings('logs = true'));
  const code = await cluster.firstCode();
  await eventually(async () => (await cluster.metric(1, 'touchline_log_lines_sent_total')) > 0, 'the metric');
  await cluster.end(1, 'SIGTERM');
  assert.equal(valueOf(collector.resource, 'service.instance.id'), 'node-1');
  const local = readFileSync(path.join(cluster.folder, 'node-1.log'), 'utf8').trim().split('\n');
  assert.ok(local.at(-1).endsWith(collector.lines.at(-1).body.stringValue));
  assert.ok(!JSON.stringify(collector.lines).includes(code));
});

test('complaints about the collector are logged once, and only locally', async t => {
  const collector = await startCollector(t);
  collector.status = 400;
  const front = await startFront(t, collector.settings('logs = true'));
  await eventually(async () => (await metric(front, 'dropped')) > 0, 'lines are dropped');
  collector.status = 200;
  await causeLine(front);
  await eventually(() => front.said.includes('is accepting log lines again'), 'the recovery');
  await shutDown(front);
  assert.equal(front.said.match(/dropping log lines/g).length, 1);
  assert.equal(collector.find(/collector/), undefined);
});

test('a collector that never answers holds up neither requests nor the shutdown', async t => {
  const collector = await startCollector(t);
  collector.status = 0;
  const front = await startFront(t, collector.settings('logs = true'));
  const clients = 8;
  const excess = 80;
  const client = async () => {
    for (let i = 0; i < (waitingLines + linesPerRequest + excess) / clients; ++i) await causeLine(front);
  };
  await Promise.all(Array.from({ length: clients }, client));
  await eventually(async () => (await metric(front, 'dropped')) >= excess, 'the excess is dropped');
  assert.equal(await metric(front, 'sent'), 0);
  await shutDown(front);
});
