// A league whose tables a test dictates: every team beats those that are listed after it.
import assert from 'node:assert/strict';
import { isDeepStrictEqual } from 'node:util';
import { eventually } from '../cluster/real_cluster.mjs';

export const year = '2025-26';

const nameOf = team => team[0].toUpperCase() + team.slice(1);
const saturday = week => new Date(Date.UTC(2025, 8, 6 + 7 * week)).toISOString().slice(0, 10);

export class RankedLeague {
  /** @param {(method: string, path: string, body?: object) => Promise<any>} send Must succeed. */
  constructor(send, key) {
    Object.assign(this, { send, key, path: `/v1/pyramids/${key}`, tables: new Map() });
  }

  at(number) {
    return `/v1/leagues/${this.key}.${number}/seasons/${year}`;
  }

  /** Each division is `{name, teams}` and its other fields. `to` is the number of the one above. */
  async create(divisions, settings = {}) {
    await this.describe(divisions, { name: 'Vale League', time_zone: 'Europe/London', ...settings });
    for (const [i, { name, teams }] of divisions.entries()) {
      const keys = teams.split(' ');
      const pairs = keys.flatMap((home, at) => keys.slice(at + 1).map(away => ({ home, away })));
      this.tables.set(i + 1, pairs.length);
      await this.send('POST', `${this.at(i + 1)}/fixtures`, {
        league_name: name,
        teams: keys.map(team => ({ team, name: nameOf(team) })),
        fixtures: pairs.map((x, week) => ({ ...x, date: saturday(week) })),
        rules: { meetings: 1 }
      });
    }
    for (const [i, { promotion }] of divisions.entries())
      await this.expect(async () => (await this.list(i + 1)).rules?.promoted, promotion?.up ?? 0);
    return this;
  }

  describe(divisions, settings) {
    const described = divisions.map(({ name, tier, relegated_total, promotion: { to, ...path } = {} }, i) => ({
      league: `${this.key}.${i + 1}`,
      name,
      tier,
      relegated_total,
      promotion: to && { league: `${this.key}.${to}`, ...path }
    }));
    return this.send('PATCH', this.path, { settings, divisions: described });
  }

  /** Enters all league results of these divisions, and waits until they count. */
  async play(...numbers) {
    for (const division of numbers) {
      for (let number = 1; number <= this.tables.get(division); ++number)
        await this.send('POST', `${this.at(division)}/results`, { number, score: { home: 1, away: 0 } });
      await eventually(async () => {
        const { complete, fixtures } = await this.list(division);
        return complete || fixtures.some(x => x.play_off);
      }, 'the final table');
    }
  }

  /** A fixture list, or an empty one while the season does not exist. */
  list(number) {
    return this.send('GET', `${this.at(number)}/fixtures`).catch(() => ({ fixtures: [] }));
  }

  /** The unplayed matches, as "ash:bay". */
  async open(number) {
    return (await this.list(number)).fixtures.filter(x => !x.score).map(x => `${x.home}:${x.away}`);
  }

  /** Waits for each match in turn, and lets the first team that is named win it: "ash>bay". */
  async win(number, results) {
    for (const teams of results.split(' ').map(x => x.split('>'))) {
      const isMeant = x => !x.score && teams.includes(x.home) && teams.includes(x.away);
      const match = await eventually(async () => (await this.list(number)).fixtures.find(isMeant), teams.join(' v '));
      const score = match.home === teams[0] ? { home: 1, away: 0 } : { home: 0, away: 1 };
      await this.send('POST', `${this.at(number)}/results`, { number: match.number, score });
    }
  }

  club(...teams) {
    return this.send('POST', `${this.path}/clubs`, { name: nameOf(teams[0]), teams });
  }

  preview(placements = []) {
    return this.send('POST', `${this.path}/seasons/${year}/rollover/preview`, { placements });
  }

  /** The plan's moves as "ash PROMOTED 1", with the number of the new division, sorted. */
  async moves(placements) {
    const { divisions } = await this.preview(placements);
    return divisions
      .flatMap((x, i) => x.teams.filter(y => y.move !== 'STAYS').map(y => `${y.team} ${y.move} ${i + 1}`))
      .sort();
  }

  async issues(placements) {
    return (await this.preview(placements)).issues.map(x => x.kind);
  }

  /** Waits for a value that follows from messages between the league's entities. */
  async expect(read, expected) {
    let value;
    await eventually(async () => isDeepStrictEqual((value = await read()), expected), 'the value').catch(() =>
      assert.deepEqual(value, expected)
    );
  }
}
