// What a large store costs: disk, requests, memory, a restart, and the pause of a compaction.
//
//   node bench/store_scale.mjs [--program FILE]... [--keep FOLDER] STORE...
//
// A STORE is "100s" for 100 seasons of England, or "1000l" for 1,000 leagues. Each program builds
// and measures each store, and gets a column for it. --keep saves the stores as they were built, and
// uses them again in later runs. "1000n" is 1,000 leagues without results, for the restart only.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { Server, districts, england, newDistricts, run } from './scale_stores.mjs';

const repeats = 21;
const median = all => [...all].sort((a, b) => a - b)[all.length >> 1];

async function timed(job) {
  const start = performance.now();
  await job();
  return performance.now() - start;
}

/** Times `job` over and over, until `promise` has settled. */
async function timesDuring(promise, job) {
  const state = { isOver: false };
  const ended = promise.finally(() => (state.isOver = true));
  const times = [];
  do times.push(await timed(job));
  while (!state.isOver);
  await ended;
  return times;
}

/** Runs a command, and returns the most memory of its own that it had, in MB. */
async function peakMemory(program, ...words) {
  const child = spawn(program, words, { stdio: 'ignore' });
  let most = 0;
  const look = () => {
    const status = fs.readFileSync(`/proc/${child.pid}/status`, 'utf8');
    most = Math.max(most, Number(/RssAnon:\s+(\d+)/u.exec(status)?.[1] ?? 0));
  };
  const timer = setInterval(look, 5);
  const [status] = await once(child, 'exit');
  clearInterval(timer);
  if (status !== 0) throw new Error(`${words.join(' ')} failed`);
  return (most * 1024) / 1e6;
}

/** The newest season of the store's division that has results, and a way to change one. */
async function chooseSeason(server, { league }) {
  let names;
  for (let query = ''; !names; ) {
    const page = await server.ask('GET', `/v1/leagues${query}`);
    names = page.leagues.find(x => x.league === league)?.seasons;
    query = `?after=${encodeURIComponent(page.next)}`;
  }
  const open = `/v1/leagues/${league}/seasons/${names.at(-1)}`;
  const [{ home, away, score }] = (await server.ask('GET', `${open}/fixtures`)).fixtures;
  let goals = 0;
  const result = () => ({ home, away, score: { home: 10 + (++goals % 20) } });
  if (!score) await server.ask('POST', `${open}/results`, result());
  const season = names.at(score ? -1 : -2);
  const correct = () => server.ask('PUT', `${open}/results`, { ...result(), without_goals: true });
  return { season, team: home, correct };
}

/** The requests of visitors and secretaries, by name: the path, and whether it is signed. */
function requestsOf({ league, pyramid }, { season, team }) {
  const at = `/v1/leagues/${league}/seasons/${season}`;
  return {
    'list of 100 leagues': ['/v1/leagues?limit=100', false],
    search: [`/v1/search?q=${team.replaceAll('-', '+')}`, false],
    'start page': ['/', false],
    'web page': [`/league/${league}/${season}/table`, false],
    table: [`${at}/table`, false],
    fixtures: [`${at}/fixtures`, false],
    minutes: [`${at}/minutes`, false],
    calendar: [`/v1/leagues/${league}/teams/${team}/fixtures.ics`, false],
    "league's history": [`/v1/pyramids/${pyramid}/seasons/${season}/history`, true],
    "season's history": [`${at}/history`, true],
    changes: [`${at}/changes`, true],
    accounts: [`/v1/accounts?pyramid=${pyramid}`, true]
  };
}

/** The time of the first request and the median of the later ones, each after a new result. */
async function measureRequests(server, store, chosen, note) {
  for (const [name, [target, isSigned]] of Object.entries(requestsOf(store, chosen))) {
    const ask = () => server.ask('GET', target, undefined, isSigned);
    const times = [];
    const costs = [];
    try {
      for (let i = 0; i < repeats; ++i) {
        await chosen.correct();
        await pause(30);
        const before = server.processorMs();
        times.push(await timed(ask));
        costs.push(server.processorMs() - before);
      }
    } catch {
      continue; // An older program lacks some parameters.
    }
    note(`${name}: first, ms`, times[0]);
    note(`${name}: later, ms`, median(times.slice(1)));
    note(`${name}: processor, ms`, median(costs.slice(1)));
  }
}

async function measureFlows(server, chosen, oldFlow, note) {
  const results = [];
  const recent = [];
  const archived = [];
  const read = id => timed(() => server.ask('GET', `/v1/flows/${encodeURIComponent(id)}`));
  for (let i = 0; i < 7; ++i) {
    let answer;
    results.push(await timed(async () => (answer = await chosen.correct())));
    await pause(30);
    recent.push(await read(answer.id ?? answer.flow));
    archived.push(await read(oldFlow));
  }
  note('one result, ms', median(results));
  note('one new flow, ms', median(recent));
  note('one old flow, ms', median(archived));
  const start = performance.now();
  const listed = server.ask('GET', '/v1/cluster/flows?limit=50');
  listed.then(() => note('list of flows, ms', performance.now() - start));
  const waits = await timesDuring(listed, () => server.ask('GET', '/v1/leagues', undefined, false));
  note('league list while flows are listed: slowest, ms', Math.max(...waits));
}

/** One command after another: the slowest while the file is compacted, and for as long without. */
async function measureCompaction(program, data, chosen, note) {
  const start = performance.now();
  const child = spawn(program, ['compact', '--data-dir', data], { stdio: 'ignore' });
  const during = await timesDuring(once(child, 'exit'), chosen.correct);
  if (child.exitCode !== 0) return;
  const without = await timesDuring(pause(performance.now() - start), chosen.correct);
  note('slowest command during compaction, ms', Math.max(...during));
  note('slowest command without, ms', Math.max(...without));
}

async function measureLists(server, label, note) {
  const targets = {
    'search for a common word': '/v1/search?q=fc',
    'search for common words that never meet': '/v1/search?q=ash+bay',
    'search without words': '/v1/search',
    'full page of leagues': '/v1/leagues'
  };
  for (const [name, target] of Object.entries(targets)) {
    const times = [];
    for (let i = 0; i < repeats; ++i) times.push(await timed(() => server.ask('GET', target, undefined, false)));
    note(`${name}, ${label}, ms`, median(times));
  }
}

/** Starts a server, and calls `job` with it and the time from its start to its first search. */
async function afterFirstSearch(program, data, job) {
  const start = performance.now();
  const server = await Server.start(program, data);
  try {
    while (!(await fetch(`${server.base}/v1/search?q=fc`)).ok) {
      if (performance.now() - start > 600_000) throw new Error('The search still fails after ten minutes');
      await pause(20);
    }
    const elapsed = performance.now() - start;
    await server.becomesIdle(2);
    return await job(server, elapsed);
  } finally {
    await server.stop();
  }
}

/** The lists of a restarted server. It leaves nine in ten leagues private. */
async function measureRestart(program, data, note) {
  run(program, `${data}-empty`, 'account', 'create', 'admin', '--role', 'operator');
  const emptyKb = await afterFirstSearch(program, `${data}-empty`, server => server.memoryKb());
  await afterFirstSearch(program, data, async (server, elapsed) => {
    note('from a restart to the first search, ms', elapsed);
    const usedKb = server.memoryKb() - emptyKb;
    const leagues = [...(await server.ask('GET', '/sitemap.xml')).matchAll(/league=([^<]+)/gu)].map(x => x[1]);
    note('memory per league, kB', usedKb / leagues.length);
    await measureLists(server, 'all public', note);
    await server.signIn();
    for (const key of leagues.filter((_, i) => i % 10 !== 0))
      await server.ask('PATCH', `/v1/leagues/${key}/rules`, { disclosure: { audience: 'OWN_ACCOUNTS' } });
    await server.becomesIdle(2);
    await measureLists(server, 'most private', note);
  });
}

/** Builds a store in `data`, or copies it from `kept`. */
async function provide(program, name, data, kept) {
  if (kept && fs.existsSync(`${kept}.json`)) {
    fs.cpSync(kept, data, { recursive: true });
    return JSON.parse(fs.readFileSync(`${kept}.json`, 'utf8'));
  }
  const store = await { s: england, l: districts, n: newDistricts }[name.at(-1)](program, data, parseInt(name));
  if (kept) {
    fs.cpSync(data, kept, { recursive: true });
    fs.writeFileSync(`${kept}.json`, JSON.stringify(store));
  }
  return store;
}

async function measure(program, store, folder, note) {
  const data = path.join(folder, 'data');
  if (store.matches === 0) return measureRestart(program, data, note);
  const bytes = fs.statSync(`${data}/data.mdb`).size;
  note('data.mdb, MB', bytes / 1e6);
  note('data.mdb per played match, kB', bytes / 1e3 / store.matches);
  const backups = path.join(folder, 'backups');
  note('full backup: memory, MB', await peakMemory(program, 'backup', backups, '--data-dir', data));
  const sizes = fs.readdirSync(backups).map(x => fs.statSync(path.join(backups, x)).size);
  note('full backup: file, MB', Math.max(...sizes) / 1e6);

  const server = await Server.start(program, data);
  try {
    await server.signIn();
    await server.becomesIdle(2);
    const chosen = await chooseSeason(server, store);
    const history = run(program, data, 'history', `fixture-manager/${store.league}/${chosen.season}`);
    const [, oldFlow] = /"id":"([^"]*\/result\.create\/[0-9a-f]+)"/u.exec(history);
    await measureRequests(server, store, chosen, note);
    await measureFlows(server, chosen, oldFlow, note);
    await measureCompaction(program, data, chosen, note);
  } finally {
    await server.stop();
  }
  await measureRestart(program, data, note);
}

const { values, positionals: stores } = parseArgs({
  options: { program: { type: 'string', multiple: true }, keep: { type: 'string' } },
  allowPositionals: true
});
if (stores.length === 0 || stores.some(x => !/^[1-9]\d*[sln]$/u.test(x)))
  throw new Error('Name the stores to measure, such as: 100s 1000l');
const programs = values.program ?? [fileURLToPath(new URL('../build/touchline', import.meta.url))];
const figures = {};
for (const store of stores)
  for (const [i, program] of programs.entries()) {
    const column = programs.length > 1 ? `${store}, program ${i + 1}` : store;
    const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'touchline-scale-'));
    const note = (name, value) => ((figures[name] ??= {})[column] = Number(value.toPrecision(3)));
    const kept = values.keep && path.join(values.keep, `${store}-${i + 1}`);
    await provide(program, store, path.join(folder, 'data'), kept)
      .then(built => measure(program, built, folder, note))
      .finally(() => fs.rmSync(folder, { recursive: true }));
  }
console.table(figures);
