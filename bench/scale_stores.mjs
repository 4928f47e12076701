// Large stores for store_scale.mjs, and a server on one of them. Needs Linux.
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { freePorts } from '../tests/support/free_ports.mjs';

const password = 'correct horse';
const clubs = 'Ash Bay Cole Dale Elm Fen Glen Holt Ivy Kirk Lea Moor'.split(' ');
const matchesOfEngland = 2051;
/** Longer than it takes until idle entities are archived and unloaded. */
const idleSeconds = 40;

/** Runs a command on a data directory, and returns what it printed. */
export function run(program, data, ...words) {
  const options = { encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'], maxBuffer: 1 << 28 };
  return execFileSync(program, [...words, '--data-dir', data], options);
}

/** `touchline front` on a data directory, with an operator who is signed in. */
export class Server {
  static async start(program, data) {
    const server = new Server();
    const [port] = await freePorts(1, 0);
    const config = `${data}.conf`;
    fs.writeFileSync(config, 'front {\nlimits {\nrequests-per-second = 100000\nburst = 100000\n}\n}\n');
    const words = ['--data-dir', data, '--config', config, '--listen', `127.0.0.1:${port}`];
    server.base = `http://127.0.0.1:${port}`;
    server.child = spawn(program, ['front', '--public-reads', ...words], { stdio: 'ignore' });
    while (!(await fetch(`${server.base}/readyz`).catch(() => null))?.ok) {
      if (server.child.exitCode !== null) throw new Error(`${program} does not serve ${data}`);
      await pause(20);
    }
    return server;
  }

  async signIn(invitation) {
    const at = '/v1/accounts/admin';
    if (invitation) await this.ask('POST', `${at}/activation`, { invitation, password });
    this.token = (await this.ask('POST', `${at}/tokens`, { password })).token;
  }

  /** Throws unless the request succeeds. A body that is text is sent as CSV. */
  async ask(method, path, body, isSigned = true) {
    const isText = typeof body === 'string';
    const headers = { 'Content-Type': isText ? 'text/csv' : 'application/json' };
    if (isSigned && this.token) headers.Authorization = `Bearer ${this.token}`;
    const reply = await fetch(this.base + path, {
      method,
      headers,
      body: isText ? body : JSON.stringify(body)
    });
    const text = await reply.text();
    if (!reply.ok) throw new Error(`${method} ${path}: ${reply.status} ${text}`);
    return reply.headers.get('Content-Type')?.includes('json') ? JSON.parse(text) : text;
  }

  /** The processor time of all its threads so far, in milliseconds. */
  processorMs() {
    const tasks = `/proc/${this.child.pid}/task`;
    const ns = id => {
      try {
        return Number(fs.readFileSync(`${tasks}/${id}/schedstat`, 'utf8').split(' ')[0]);
      } catch {
        return 0; // The thread has just ended.
      }
    };
    return fs.readdirSync(tasks).reduce((sum, id) => sum + ns(id), 0) / 1e6;
  }

  /** The memory of its own, without mapped files, in kB. */
  memoryKb() {
    const status = fs.readFileSync(`/proc/${this.child.pid}/status`, 'utf8');
    return Number(/RssAnon:\s+(\d+)/u.exec(status)?.[1]) * 1.024;
  }

  /** Waits until it has used almost no processor time for `seconds`. */
  async becomesIdle(seconds) {
    for (let quiet = 0; quiet < seconds; ) {
      const before = this.processorMs();
      await pause(1000);
      quiet = this.processorMs() - before < 25 ? quiet + 1 : 0;
    }
  }

  async stop() {
    this.child.kill();
    await once(this.child, 'close');
  }
}

/** A played double round robin of twelve clubs. */
function seasonFile(league) {
  const rounds = clubs.length - 1;
  const rows = ['round,date,home,away,score'];
  let seed = league;
  const goals = most => (seed = (seed * 48271) % 2147483647) % (most + 1);
  for (let round = 0; round < 2 * rounds; ++round) {
    const date = new Date(Date.UTC(2025, 7, 2 + 7 * round)).toISOString().slice(0, 10);
    for (let tie = 0; tie < clubs.length / 2; ++tie) {
      const pair = [(round + tie) % rounds, tie ? (round + rounds - tie) % rounds : rounds];
      const teams = (round < rounds ? pair : pair.reverse()).map(x => `${clubs[x]} ${league} FC`);
      rows.push([round + 1, date, ...teams, `${goals(4)}-${goals(3)}`].join());
    }
  }
  return rows.join('\n');
}

/** Fills `data`, and serves it until the server has finished its housekeeping. */
async function fill(program, data, importInto) {
  const created = run(program, data, 'account', 'create', 'admin', '--role', 'operator');
  const server = await Server.start(program, data);
  await server.signIn(created.trim().split(/\s/u).pop());
  await importInto?.(server);
  await server.becomesIdle(idleSeconds);
  await server.stop();
}

/** England's four divisions for `seasons` seasons. */
export async function england(program, data, seasons) {
  const pyramid = fileURLToPath(new URL('../config/england.conf', import.meta.url));
  run(program, data, 'season', 'simulate', '--pyramid', pyramid, '--seed', '1', '--seasons', `${seasons}`);
  await fill(program, data);
  return { matches: seasons * matchesOfEngland, pyramid: 'england', league: 'england.1' };
}

/** `count` leagues, each imported over HTTP with one played season. */
export async function districts(program, data, count) {
  const number = x => String(x).padStart(5, '0');
  await fill(program, data, async server => {
    for (let i = 1; i <= count; ++i) {
      if (i % 500 === 0) await server.signIn();
      const name = encodeURIComponent(`District ${number(i)} League 2025/26`);
      await server.ask('POST', `/v1/imports?file=league.csv&name=${name}`, seasonFile(i));
    }
  });
  const league = `district-${number(Math.ceil(count / 2))}-league`;
  return { matches: count * clubs.length * (clubs.length - 1), pyramid: league, league };
}

/** The same leagues before their first result, which is much quicker to build. */
export async function newDistricts(program, data, count) {
  await fill(program, data, async server => {
    let next = 0;
    const create = async () => {
      for (let i = ++next; i <= count; i = ++next) {
        if (i % 500 === 0) await server.signIn();
        const number = String(i).padStart(5, '0');
        const at = `/v1/leagues/district-${number}-league`;
        const teams = clubs.map((x, k) => ({ team: `team-${k}`, name: `${x} ${i} FC` }));
        await Promise.all(teams.map(team => server.ask('POST', `${at}/teams`, team)));
        await server.ask('POST', `${at}/seasons/2025-26/fixtures`, {
          league_name: `District ${number} League`,
          teams,
          start: '2025-08-01',
          end: '2026-05-31'
        });
      }
    };
    await Promise.all(Array.from({ length: 4 }, create));
  });
  return { matches: 0 };
}
