// Leagues of two divisions on a real server, to which tests add cups.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { password, Server } from './privacy_league.mjs';
import { RealFront } from '../front/real_front.mjs';

export const year = '2099-00';

/** The date of a Sunday, counted from the season's first. */
export const sunday = week => new Date(Date.UTC(2099, 8, 6 + 7 * week)).toISOString().slice(0, 10);

export const calendar = {
  start: sunday(0),
  end: sunday(14),
  days: [{ weekday: 7, kick_offs: ['10:30'] }]
};
export const teamsOf = keys =>
  keys.split(' ').map(team => ({ team, name: team[0].toUpperCase() + team.slice(1) }));
export const divisionTeams = ['ash bay cove dale', 'elm fir glen holt'];

/**
 * Starts a server with public reads, and signs the operator `op` in. `Kind` may be RealNode, and
 * `more` has further lines for the section `front`.
 */
export async function startServer(name, Kind = RealFront, more = '') {
  const front = new Kind(name);
  const config = front.folder + '/front.conf';
  writeFileSync(
    config,
    `front {\npublic-reads = true\nevents { heartbeat = 200ms }\nlimits { requests-per-second = 100000 }\n${more}\n}\n`
  );
  await front.start('--config', config);
  const server = new Server(front.base);
  const code = /first\/(\S+)/.exec(await front.firstLink())[1];
  await server.must(undefined, 'POST', '/v1/first-account', {
    code,
    account: 'op',
    name: 'Op',
    password
  });
  await server.signIn('op');
  return { front, server };
}

/** Every team plays on each of the first six Sundays. */
function fixturesOf([a, b, c, d]) {
  const half = [
    [a, b],
    [c, d],
    [a, c],
    [d, b],
    [d, a],
    [b, c]
  ];
  return [...half, ...half.map(x => [x[1], x[0]])].map(([home, away], i) => ({
    number: i + 1,
    round: `Round ${(i >> 1) + 1}`,
    date: sunday(i >> 1),
    time: '10:30',
    home,
    away
  }));
}

export class TownLeague {
  /** @param {Server} server @param {string} key */
  constructor(server, key) {
    this.server = server;
    this.key = key;
    this.season = `/v1/pyramids/${key}/seasons/${year}`;
    this.cup = this.at(101);
  }

  /** The season of the division or cup with this number. */
  at(number) {
    return `/v1/leagues/${this.key}.${number}/seasons/${year}`;
  }

  send(method, path, body) {
    return this.server.must('op', method, path, body);
  }

  get(path) {
    return this.send('GET', path);
  }

  /** The problem with which a request is refused. */
  async refusal(method, path, body) {
    const { status, text } = await this.server.ask('op', method, path, body);
    assert.ok(status >= 400, text);
    return JSON.parse(text);
  }

  describe() {
    return this.send('PATCH', `/v1/pyramids/${this.key}`, {
      settings: { name: 'Town League', time_zone: 'Europe/London' },
      divisions: [
        { name: 'Premier', tier: 1 },
        { name: 'Division One', tier: 2 }
      ]
    });
  }

  async create() {
    await this.describe();
    await this.send('PUT', `${this.season}/calendar`, { calendar });
    for (const [i, keys] of divisionTeams.entries())
      await this.send('POST', `${this.at(i + 1)}/fixtures`, {
        league_name: ['Premier', 'Division One'][i],
        teams: teamsOf(keys),
        fixtures: fixturesOf(keys.split(' '))
      });
    return this;
  }

  /** A knock-out cup whose rounds are on the Sundays of these weeks. */
  createCup(keys, weeks, more = {}) {
    const rounds = weeks.map(x => ({ dates: [sunday(x)], time: '14:00' }));
    const body = { league_name: 'Town Cup', teams: teamsOf(keys), format: { rounds }, ...more };
    return this.send('POST', `${this.cup}/cup`, body);
  }

  /** Records a draw such as "ash:elm bay:fir". */
  draw(ties, more = {}) {
    return this.send('POST', `${this.cup}/cup/draws`, { ties: tiesOf(ties), ...more });
  }

  result(number, home, away) {
    return this.send('POST', `${this.cup}/results`, { number, score: { home, away } });
  }

  async matches(number = 101) {
    return (await this.get(`${this.at(number)}/fixtures`)).fixtures;
  }
}

export const tiesOf = text =>
  text.split(' ').map(x => ({ home: x.split(':')[0], away: x.split(':')[1] }));
