// Small leagues on one real server, each with its own key, for tests of teams that come and go.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { password, Server } from './privacy_league.mjs';
import { eventually } from '../cluster/real_cluster.mjs';

export const season = '2024-25';
export const nameOf = team => team[0].toUpperCase() + team.slice(1);
export const playedBy = team => match => match.home === team || match.away === team;

/** Waits until `read` gives `expected`, and fails with the difference if it never does. */
export async function settles(read, expected, what) {
  const isSame = async () => JSON.stringify(await read()) === JSON.stringify(expected);
  await eventually(isSame, what).catch(async () => assert.deepEqual(await read(), expected, what));
}

/**
 * Starts an empty server without a rate limit, and signs `op` in.
 * @param {import('../front/real_front.mjs').RealFront} front
 */
export async function startServer(front) {
  const config = front.folder + '/front.conf';
  writeFileSync(config, 'front {\nlimits { requests-per-second = 100000 }\n}\n');
  await front.start('--config', config);
  const server = new Server(front.base);
  const code = /first\/(\S+)/u.exec(await front.firstLink())[1];
  await server.must(undefined, 'POST', '/v1/first-account', { code, account: 'op', name: 'Op', password });
  await server.signIn('op');
  return server;
}

/** Divisions are named by their numbers, starting at 1. */
export class SmallLeague {
  /**
   * @param {string[]} divisions The teams of each, such as "ash birch cedar".
   * @param {{time_zone?: string, promotion?: object, rules?: object}} options
   */
  static async create(server, key, divisions, { time_zone = 'Europe/London', promotion, rules } = {}) {
    const league = new SmallLeague(server, key);
    await league.send('PATCH', `/v1/pyramids/${key}`, {
      settings: { name: nameOf(key), time_zone },
      divisions: divisions.map((_, i) => ({
        name: `Division ${i + 1}`,
        tier: i + 1,
        ...(promotion && i > 0 && { promotion: { league: `${key}.${i}`, ...promotion } })
      }))
    });
    for (const [i, names] of divisions.entries()) {
      const teams = names.split(' ').map(team => ({ team, name: nameOf(team) }));
      for (const { team } of teams) await league.register(i + 1, team);
      const list = { league_name: `Division ${i + 1}`, teams, rules, start: '2024-09-01', end: '2025-04-27' };
      await league.send('POST', league.path(i + 1, '/fixtures'), list);
      await eventually(async () => (await league.ask('GET', league.path(i + 1, '/table'))).status === 200, 'the table');
    }
    return league;
  }

  constructor(server, key) {
    this.server = server;
    this.key = key;
    this.year = `/v1/pyramids/${key}/seasons/${season}`;
  }

  ask(method, path, body) {
    return this.server.ask('op', method, path, body);
  }

  send(method, path, body) {
    return this.server.must('op', method, path, body);
  }

  path(division, rest = '') {
    return `/v1/leagues/${this.key}.${division}/seasons/${season}${rest}`;
  }

  register(division, team) {
    return this.send('POST', `/v1/leagues/${this.key}.${division}/teams`, { team, name: nameOf(team) });
  }

  async matches(division) {
    return (await this.send('GET', this.path(division, '/fixtures'))).fixtures;
  }

  table(division) {
    return this.send('GET', this.path(division, '/table'));
  }

  team(division, team) {
    return this.send('GET', `/v1/leagues/${this.key}.${division}/teams/${team}`);
  }

  result(division, { number, date }, home, away) {
    const body = { number, date: date || '2025-04-30', score: { home, away } };
    return this.send('POST', this.path(division, '/results'), body);
  }

  /** The team that comes first in the alphabet wins each match that is left. */
  async playOut(division) {
    for (const x of await this.matches(division))
      if (!x.score && x.state !== 'VOID') await this.result(division, x, +(x.home < x.away), +(x.home > x.away));
  }

  withdraw(division, team, results_stand = false) {
    return this.send('POST', this.path(division, '/withdrawals'), { team, results_stand });
  }

  move(team, division, more) {
    return this.send('POST', this.year + '/team-moves', { team, to_league: `${this.key}.${division}`, ...more });
  }

  /** The newest history entry of a kind, about a team if one is given. */
  async entry(kinds, team) {
    const { entries } = await this.send('GET', `${this.year}/history?kinds=${kinds}&limit=${team ? 8 : 1}`);
    return entries.find(x => !team || x.team === team);
  }

  async undo(kind, team) {
    const { undo, state, text, obstacle } = await this.entry(kind, team);
    assert.equal(state, 'UNDOABLE', `${text}: ${obstacle}`);
    return this.send(undo.method, undo.path, undo.body ? JSON.parse(undo.body) : undefined);
  }
}
