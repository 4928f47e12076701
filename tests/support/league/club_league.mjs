// A league of two divisions on a real server, for tests of what cups do to teams and clubs.
import assert from 'node:assert/strict';
import { isDeepStrictEqual } from 'node:util';
import { accountPath, password, Server } from './privacy_league.mjs';
import { eventually, RealCluster } from '../cluster/real_cluster.mjs';

export const season = '2024-25';

/** Starts one node, and signs the operator `op` in. */
export async function startServer(name) {
  const cluster = new RealCluster({ name });
  await cluster.start(1);
  await cluster.account('op', 'operator', password);
  await cluster.actAs('op', password);
  const server = new Server(cluster.base(1));
  await server.signIn('op');
  return { cluster, server };
}

/** Entities hear of each other's changes a moment later. */
export async function becomes(read, expected) {
  let last;
  const isThere = async () => isDeepStrictEqual((last = await read()), expected);
  await eventually(isThere, 'the expected value').catch(() => assert.deepEqual(last, expected));
}

export const refOf = team => ({ team, name: team[0].toUpperCase() + team.slice(1) });

/** Ash, Birch, Cedar and Elm play in division 1 on Sundays in September. Fir and Oak are below. */
export class ClubLeague {
  /** @param {Server} server */
  constructor(server, key) {
    this.server = server;
    this.key = key;
    [this.first, this.second, this.cup, this.shield] = [1, 2, 101, 102].map(x => `${key}.${x}`);
  }

  op = (...request) => this.server.must('op', ...request);

  path = (competition, rest = '', of = season) => `/v1/leagues/${competition}/seasons/${of}${rest}`;

  async create() {
    await this.op('PATCH', `/v1/pyramids/${this.key}`, {
      settings: { name: 'Valley League' },
      divisions: [1, 2].map(tier => ({ name: `Division ${tier}`, tier }))
    });
    await this.addDivision(this.first, [
      'ash birch 09-01',
      'cedar elm 09-01',
      'cedar ash 09-15',
      'elm birch 09-15',
      'ash elm 09-29',
      'birch cedar 09-29'
    ]);
    await this.addDivision(this.second, ['fir oak 09-01']);
    return this;
  }

  async addDivision(key, matches) {
    const fixtures = matches.map((text, i) => {
      const [home, away, date] = text.split(' ');
      return { number: i + 1, home, away, date: `2024-${date}` };
    });
    const teams = [...new Set(fixtures.flatMap(x => [x.home, x.away]))].map(refOf);
    const squad = ['Ann', 'Bea'].map((name, i) => ({ name, shirt_number: i + 1 }));
    for (const team of teams) await this.op('POST', `/v1/leagues/${key}/teams`, { ...team, squad });
    const league_name = `Division ${key.at(-1)}`;
    await this.op('POST', this.path(key, '/fixtures'), { league_name, teams, fixtures, rules: { meetings: 1 } });
  }

  /** Its rounds are on 8 and 22 September, between the league's matches. */
  async addCup(teams, { key = this.cup, of = season, format = {}, dates = ['09-08', '09-22'] } = {}) {
    const rounds = dates.map(x => ({ dates: [`${of.slice(0, 4)}-${x}`] }));
    await this.op('POST', this.path(key, '/cup', of), {
      league_name: 'Valley Cup',
      teams: teams.map(refOf),
      format: { rounds, ...format }
    });
    await becomes(async () => (await this.teams(key)).sort(), [...teams].sort());
  }

  /** @param {string[]} ties Such as "ash fir". */
  draw(ties, key = this.cup) {
    const pairs = ties.map(x => x.split(' ')).map(([home, away]) => ({ home, away }));
    return this.op('POST', this.path(key, '/cup/draws'), { ties: pairs });
  }

  async teams(competition) {
    const { status, text } = await this.server.ask('op', 'GET', `/v1/leagues/${competition}/teams`);
    return status === 200 ? JSON.parse(text).teams.map(x => x.team) : [];
  }

  team = (team, competition = this.first) => this.op('GET', `/v1/leagues/${competition}/teams/${team}`);

  fixtures = async competition => (await this.op('GET', this.path(competition, '/fixtures'))).fixtures;

  desk = (competition, query = '', of = season) =>
    this.op('GET', this.path(competition, '/desk' + query, of));

  setRules = (competition, rules) => this.op('PATCH', this.path(competition, '/desk'), { rules });

  result = (competition, number, home, away) =>
    this.op('POST', this.path(competition, '/results'), { number, score: { home, away } });

  /** Signs in the official of a team, and returns the account's name. */
  async official(team) {
    const account = `${this.key}/${team}`;
    const invite = () => this.op('POST', accountPath(account, '/invitations'), {}).catch(() => null);
    await this.server.activate(account, await eventually(invite, `the account ${account}`));
    return account;
  }
}
