// A league with matches today. Rita referees match 1, Ash v Birch. Match 2 is Cedar v Elm, and Ash
// play match 3 at Cedar in a week.
import { ClubLeague, refOf } from './club_league.mjs';

export const inDays = days => new Date(Date.now() + days * 86400000).toISOString().slice(0, 10);

/** A zone in which it is about noon on today's UTC date, so that no test runs into midnight. */
function zoneAtNoon() {
  const behind = new Date().getUTCHours() - 12;
  return `Etc/GMT${behind < 0 ? '' : '+'}${behind}`;
}

const firstNames = ['Ann', 'Bea', 'Cleo'];

/** Such as {player: 'ash.1', name: 'Ann Ashley'}. */
export const playerOf = (team, n) => ({ player: `${team}.${n}`, name: `${firstNames[n - 1]} ${refOf(team).name}ley` });

export class MatchDayLeague extends ClubLeague {
  today = inDays(0);

  at = rest => this.path(this.first, rest);

  async create() {
    await this.op('PATCH', `/v1/pyramids/${this.key}`, {
      settings: { name: 'Valley League', time_zone: zoneAtNoon() },
      divisions: [{ name: 'Division 1', tier: 1 }]
    });
    const teams = ['ash', 'birch', 'cedar', 'elm'].map(refOf);
    for (const team of teams) {
      const squad = [1, 2, 3].map(n => ({ name: playerOf(team.team, n).name, shirt_number: n }));
      await this.op('POST', `/v1/leagues/${this.first}/teams`, { ...team, squad, stadium: `${team.name} Lane` });
    }
    const fixtures = [
      ['ash', 'birch', this.today],
      ['cedar', 'elm', this.today],
      ['cedar', 'ash', inDays(7)],
      ['birch', 'ash', inDays(14)]
    ].map(([home, away, date], i) => ({ number: i + 1, home, away, date, time: '11:45' }));
    await this.op('POST', this.at('/fixtures'), { league_name: 'Division 1', teams, fixtures });
    await this.setRules(this.first, { line_ups: true, cards: true, referees: true });
    this.referee = `${this.key}/rita`;
    const rita = { account: this.referee, name: 'Rita Whistle' };
    await this.server.activate(this.referee, await this.op('POST', '/v1/accounts', { ...rita, role: 'VIEWER' }));
    await this.op('PUT', this.at('/fixtures/1/referee'), rita);
    [this.ash, this.birch] = await Promise.all(['ash', 'birch'].map(x => this.official(x)));
    return this;
  }
}
