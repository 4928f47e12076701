// A league with a cup, referees and dates of birth, for the tests of the secretary's decisions.
import { becomes, ClubLeague, season } from './club_league.mjs';

export class OfficialsLeague extends ClubLeague {
  /** On 1 September: Ash v Birch and Fir v Oak at 10:30, and Cedar v Elm at 14:00. */
  async withKickOffs() {
    for (const [competition, number, time] of [
      [this.first, 1, '10:30'],
      [this.first, 2, '14:00'],
      [this.second, 1, '10:30']
    ])
      await this.move(competition, number, { time });
    return this;
  }

  /** Ash v Fir is match 1, and Birch v Yew match 2. Yew play only in the cup. */
  async withCup() {
    await this.addCup(['ash', 'birch', 'fir', 'yew']);
    await this.draw(['ash fir', 'birch yew']);
    return this;
  }

  move = (competition, number, change) => this.op('PATCH', this.path(competition, `/fixtures/${number}`), change);

  /** Creates a referee's account and signs it in. Returns the account's name. */
  async referee(name) {
    const account = `${this.key}/${name.toLowerCase()}`;
    await this.server.activate(account, await this.op('POST', '/v1/accounts', { account, name, role: 'VIEWER' }));
    return account;
  }

  appoint = (competition, number, account, name = 'Rita') =>
    this.op('PUT', this.path(competition, `/fixtures/${number}/referee`), { account, name });

  answer = (competition, number, account, accepts) =>
    this.server.must(account, 'POST', this.path(competition, `/fixtures/${number}/referee/answer`), {
      account,
      accepts
    });

  availabilityPath = account => `/v1/pyramids/${this.key}/referees/${encodeURIComponent(account)}/availability`;

  leagueSeason = (rest = '') => this.op('GET', `/v1/pyramids/${this.key}/seasons/${season}${rest}`);

  /** Adds a player to a team of the first division. Returns their key and name. */
  async addPlayer(team, name, date_of_birth = '') {
    const added = await this.op('POST', `/v1/leagues/${this.first}/teams/${team}/players`, {
      player: { name, date_of_birth }
    });
    return { player: added.player, name };
  }

  register = (team, players, competition = this.first) =>
    this.op('POST', this.path(competition, '/registrations'), { team, players });

  /** Waits until a cup follows its division in having a setting switched on. */
  cupFollows = setting => becomes(async () => (await this.desk(this.cup)).rules[setting], true);
}
