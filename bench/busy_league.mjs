// A quiet league's latency and refusals beside a busy league, on one node with default limits.
// Takes about 25 seconds for each program.
//
//   node bench/busy_league.mjs [PROGRAM...]
import path from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';

const build = fileURLToPath(new URL('../build', import.meta.url));
process.env.TOUCHLINE_BINARY_DIR ??= build;
const { SharedServer, seasonFile, seasonOf, slowDraft } = await import('../tests/support/front/shared_server.mjs');

const programs = process.argv.length > 2 ? process.argv.slice(2) : [path.join(build, 'touchline')];
const probes = 5;
const probeIntervalMs = 200;
const timeoutMs = 5000;
const retryMs = 20;
let seed = 0;

/** Busy clients repeat their request, unless they only hold a connection or a stream open. */
const loads = [
  { name: 'Connections', clients: 1030, holds: true, request: x => [`${seasonOf(x)}/table`] },
  { name: 'Event streams', clients: 260, holds: true, request: x => [`/v1/events?league=${x}.1`] },
  { name: 'Forecasts', clients: 80, request: x => [`${seasonOf(x)}/forecast?runs=2000&seed=${++seed}`] },
  {
    name: 'Import previews',
    clients: 36,
    isSecretary: true,
    request: x => [`/v1/imports?into=${x}.1&season=2024&preview=true`, seasonFile]
  },
  {
    name: 'Fixture drafts',
    clients: 36,
    isSecretary: true,
    probes: 1,
    request: x => slowDraft(x, 1)
  }
];

async function probe(server, load, delayMs) {
  await pause(delayMs);
  const began = performance.now();
  const reply = await Promise.race([
    server.client(load.isSecretary && 'quiet')(...load.request('quiet')),
    pause(timeoutMs, null, { ref: false })
  ]);
  if (reply && ![0, 200, 429, 503].includes(reply.status)) throw new Error(`${load.name}: ${reply.text}`);
  return { status: reply?.status, ms: performance.now() - began };
}

function summary(results) {
  const times = results.filter(x => x.status === 200).map(x => x.ms);
  const median = times.sort((a, b) => a - b)[Math.floor(times.length / 2)];
  const late = results.filter(x => x.status === undefined).length;
  const refused = results.length - times.length - late;
  return [
    times.length && `${times.length} answered in ${Math.round(median)} ms`,
    refused && `${refused} refused`,
    late && `${late} unanswered after ${timeoutMs / 1000} s`
  ]
    .filter(Boolean)
    .join(', ');
}

async function measure(server, load) {
  await server.startWith();
  const running = new AbortController();
  const repeat = async ask => {
    while (!running.signal.aborted) if ((await ask(...load.request('busy'))).status !== 200) await pause(retryMs);
  };
  try {
    for (let i = 0; i < load.clients; ++i) {
      const ask = server.client(load.isSecretary && 'busy');
      if (load.holds) await ask(...load.request('busy'));
      else repeat(ask);
    }
    const delays = Array.from({ length: load.probes ?? probes }, (_, i) => (i + 2) * probeIntervalMs);
    return summary(await Promise.all(delays.map(x => probe(server, load, x))));
  } finally {
    running.abort();
    server.closeClients();
    await server.kill();
  }
}

const rows = loads.map(x => [`${x.name}, ${x.clients} clients`]);
for (const program of programs) {
  const server = new SharedServer('busy-league', path.resolve(program));
  try {
    for (const [i, load] of loads.entries()) rows[i].push(await measure(server, load));
  } finally {
    await server.stop();
  }
}
const head = ["The busy league's load", ...programs];
for (const row of [head, head.map(() => '---'), ...rows]) console.log(`| ${row.join(' | ')} |`);
