// Holds many event streams of one division open on a node, and enters a result every second.
// Fails unless every stream gets every result. The delay counts from sending the result.
//
//   node bench/http/events.mjs [--streams 10000] [--results 10] [PROGRAM]
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import net from 'node:net';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { eventually, pause } from '../../tests/support/cluster/real_cluster.mjs';

process.env.TOUCHLINE_BINARY_DIR ??= fileURLToPath(new URL('../../build', import.meta.url));
const { SharedServer, seasonOf } = await import('../../tests/support/front/shared_server.mjs');

const { values, positionals } = parseArgs({
  options: { streams: { type: 'string', default: '10000' }, results: { type: 'string', default: '10' } },
  allowPositionals: true
});
const streams = Number(values.streams);
const server = new SharedServer('events', positionals[0] && path.resolve(positionals[0]));
const marker = 'event: result.create\n';
const openedTogether = 200;
const sockets = [];
const sentAt = [];
const delays = [];

const anonymousMib = () => /RssAnon:\s*(\d+)/u.exec(readFileSync(`/proc/${server.child.pid}/status`, 'utf8'))[1] / 1024;

/** Resolves when the stream has begun. A raw socket leaves more of the machine to the server. */
function follow() {
  const socket = net.connect(server.port, '127.0.0.1').setEncoding('latin1');
  sockets.push(socket);
  socket.write('GET /v1/events?league=busy.1 HTTP/1.0\r\n\r\n');
  let rest = '';
  let results = 0;
  return new Promise((begun, failed) => {
    socket.on('error', failed).on('end', () => failed(new Error('The server refused a stream.')));
    socket.on('data', text => {
      const parts = (rest + text).split(marker);
      if (results === 0 && parts[0].includes(': begins')) begun();
      for (let i = 1; i < parts.length; ++i) delays.push(performance.now() - sentAt[results++]);
      rest = parts.at(-1).slice(-marker.length);
    });
  });
}

async function enterResults() {
  const ask = server.client('busy');
  const { fixtures } = JSON.parse((await ask(`${seasonOf('busy')}/fixtures`)).text);
  for (const { number } of fixtures.filter(x => !x.score).slice(0, Number(values.results))) {
    sentAt.push(performance.now());
    const result = { number, score: { home: 2, away: 1 } };
    const [reply] = await Promise.all([ask(`${seasonOf('busy')}/results`, result), pause(1000)]);
    assert.ok(reply.status >= 200 && reply.status < 300, reply.text);
  }
}

try {
  const limits = ['connections', 'streams', 'streams-per-caller', 'burst'];
  await server.startWith(limits.map(name => `${name} = ${streams + 100}`).join('\n'));
  const before = anonymousMib();
  while (sockets.length < streams)
    await Promise.all(Array.from({ length: Math.min(openedTogether, streams - sockets.length) }, follow));
  const open = anonymousMib();
  await enterResults();
  await eventually(() => delays.length === streams * sentAt.length, 'every stream has every result');
  delays.sort((a, b) => a - b);
  const [median, high, longest] = [0.5, 0.99, 1].map(x => delays[Math.ceil(x * delays.length) - 1].toFixed(0));
  const memory = [before, open, anonymousMib()].map(x => x.toFixed(0));
  console.log(`${streams} streams got ${delays.length} results.`);
  console.log(`Delay in ms: median ${median}, 99th percentile ${high}, longest ${longest}.`);
  console.log(`Anonymous MiB: ${memory[0]} before, ${memory[1]} with the streams, ${memory[2]} after the results.`);
} finally {
  for (const socket of sockets) socket.destroy();
  server.closeClients();
  await server.stop();
}
