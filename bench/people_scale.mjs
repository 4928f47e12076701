// What finding and erasing people costs in a league with a long history. Needs Linux.
//
//   node bench/people_scale.mjs [--program FILE]... [--keep FOLDER] [--repeats N] [SEASONS]
//
// The first program simulates England for SEASONS seasons (default: 100, which has about 16,000
// people). Each program is measured on a copy of that store. --keep saves it for later runs.
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { Server, england, run } from './scale_stores.mjs';

const people = '/v1/pyramids/england/people';
const erasureTimeoutMs = 900_000;
const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    program: {
      type: 'string',
      multiple: true,
      default: [fileURLToPath(new URL('../build/touchline', import.meta.url))]
    },
    keep: { type: 'string' },
    repeats: { type: 'string', default: '9' }
  }
});
const repeats = Number(options.repeats);
const median = all => all.sort((a, b) => a - b)[all.length >> 1];
const print = (name, ...figures) => console.log(name.padEnd(40) + figures.map(x => x.toFixed().padStart(12)).join(''));

/** Includes threads that have ended, but counts only in steps of 10 ms. */
function processorMs(server) {
  const fields = fs.readFileSync(`/proc/${server.child.pid}/stat`, 'utf8').split(') ').at(-1).split(' ');
  return (Number(fields[11]) + Number(fields[12])) * 10;
}

/** Prints the median time of `job`, at the client and on the server's processors. */
async function measure(server, name, count, job, prepare) {
  const [waited, used] = [[], []];
  for (let i = 0; i < count; ++i) {
    await prepare?.(i);
    const [before, start] = [processorMs(server), performance.now()];
    await job(i);
    waited.push(performance.now() - start);
    used.push(processorMs(server) - before);
  }
  print(name, median(waited), median(used));
}

async function erase(server, { id }) {
  const target = `${people}/${id}/erasure`;
  const deadline = performance.now() + erasureTimeoutMs;
  await server.ask('POST', target, { confirm: id });
  while ((await server.ask('GET', target)).stage !== 'ERASURE_COMPLETE') {
    if (performance.now() > deadline) throw new Error(`The erasure of ${id} did not finish.`);
    await pause(250);
  }
}

/** Returns a person who has not been erased. */
async function measureRequests(server) {
  let page;
  await measure(server, 'first page ever', 1, async () => (page = await server.ask('GET', people)));
  print('people', page.total);
  // A scorer has a second ID, and is in many more records than other players.
  const scorers = page.people.filter(x => x.ids.length > 1);
  const scorer = i => scorers[i % scorers.length];
  const list = i => server.ask('GET', `${people}?after=${Math.floor((page.total * i) / repeats)}`);
  await measure(server, 'page of people', repeats, list);
  await measure(server, 'search', repeats, i => server.ask('POST', `${people}/search`, { name: scorer(i).name }));
  await measure(server, "person's page", repeats, i => server.ask('GET', `${people}/${scorer(i).id}`));
  const { teams } = await server.ask('GET', '/v1/leagues/england.1/teams');
  const register = i =>
    server.ask('POST', `/v1/leagues/england.1/teams/${teams[i % teams.length].team}/players`, {
      player: { name: `New Signing ${i}` }
    });
  await measure(server, 'page of people after a registration', Math.min(repeats, 3), list, register);
  await measure(server, 'erasure preview', 1, () =>
    server.ask('POST', `${people}/${scorer(0).id}/erasure-preview`, {})
  );
  await server.signIn();
  await measure(server, 'erasure, until it is complete', 1, () => erase(server, scorer(0)));
  if ((await server.ask('POST', `${people}/search`, { ids: [scorer(0).id] })).total > 0)
    throw new Error('The erased person is still listed.');
  return scorer(1);
}

async function serve(program, data, job) {
  const server = await Server.start(program, data);
  try {
    await server.becomesIdle(2);
    await server.signIn();
    return await job(server);
  } finally {
    await server.stop();
  }
}

async function measureProgram(program, data) {
  console.log(`\n${program}\n${'ms'.padStart(52)}${'CPU ms'.padStart(12)}`);
  const { id } = await serve(program, data, measureRequests);
  await serve(program, data, async server => {
    const before = server.memoryKb();
    await measure(server, 'first page after a restart', 1, () => server.ask('GET', people));
    print('memory for it, MB', (server.memoryKb() - before) / 1000);
  });
  const start = performance.now();
  run(program, data, 'person', 'erase', '--league', 'england', '--id', id, '--yes');
  print('`person erase` without a server', performance.now() - start);
}

const seasons = Number(positionals[0] ?? 100);
const scratch = fs.mkdtempSync(path.join(os.tmpdir(), 'people-scale-'));
try {
  const kept = path.join(options.keep ?? scratch, `people-${seasons}s`);
  if (!fs.existsSync(kept)) {
    await england(options.program[0], path.join(scratch, 'new'), seasons);
    fs.mkdirSync(path.dirname(kept), { recursive: true });
    execFileSync('mv', [path.join(scratch, 'new'), kept]);
  }
  for (const [i, program] of options.program.entries()) {
    execFileSync('cp', ['-a', kept, path.join(scratch, `${i}`)]);
    await measureProgram(program, path.join(scratch, `${i}`));
  }
} finally {
  fs.rmSync(scratch, { recursive: true });
}
