// A league of two divisions whose 2025-26 season is over. One team goes up and one down.
import { becomes, refOf } from './club_league.mjs';

export const [last, next] = ['2025-26', '2026-27'];

/** In the order in which they finish. */
const members = { 1: ['ash', 'bay', 'cove', 'dale'], 2: ['kingsley', 'ivybridge', 'lyme', 'moor'] };

export class FinishedLeague {
  /** @param {(method: string, path: string, body?: object) => Promise<any>} api Gives a successful answer. */
  constructor(api, key) {
    this.api = api;
    this.key = key;
    this.rollover = `/v1/pyramids/${key}/seasons/${last}/rollover`;
  }

  path = (number, season, rest = '') => `/v1/leagues/${this.key}.${number}/seasons/${season}${rest}`;

  /** Match 6, the last of each division, is between its first two teams. */
  async create() {
    const { key, api } = this;
    await api('PATCH', `/v1/pyramids/${key}`, {
      settings: { name: `League ${key}` },
      divisions: [
        { league: `${key}.1`, name: 'Premier', tier: 1 },
        { league: `${key}.2`, name: 'Division One', tier: 2, promotion: { league: `${key}.1`, up: 1, down: 1 } }
      ]
    });
    const pairs = ['0 2 09-07', '1 3 09-07', '0 3 09-14', '1 2 09-14', '2 3 11-30', '0 1 11-30'];
    for (const [number, teams] of Object.entries(members)) {
      const fixtures = pairs
        .map(x => x.split(' '))
        .map(([home, away, date]) => ({ home: teams[home], away: teams[away], date: `2025-${date}` }));
      const list = { league_name: 'Division', teams: teams.map(refOf), fixtures, rules: { meetings: 1 } };
      await api('POST', this.path(number, last, '/fixtures'), list);
      for (let match = 1; match <= pairs.length; ++match)
        await api('POST', this.path(number, last, '/results'), { number: match, score: { home: 1, away: 0 } });
      await becomes(async () => (await api('GET', this.path(number, last, '/fixtures'))).complete, true);
    }
    return this;
  }

  /** The registered teams, as "ash bay | cove dale". */
  async registered() {
    const lists = await Promise.all([1, 2].map(x => this.api('GET', `/v1/leagues/${this.key}.${x}/teams`)));
    return lists
      .map(x =>
        x.teams
          .map(y => y.team)
          .sort()
          .join(' ')
      )
      .join(' | ');
  }
}
