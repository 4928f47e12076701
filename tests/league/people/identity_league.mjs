// A league of two divisions whose players can be transferred and merged. Every team has the players
// TEAM.1 (Ann) and TEAM.2 (Bea). Each division has three rounds, on 1, 15 and 29 September.
import { becomes, ClubLeague } from '../../support/league/club_league.mjs';

export class IdentityLeague extends ClubLeague {
  async create(ageGroups = ['', '']) {
    await this.op('PATCH', `/v1/pyramids/${this.key}`, {
      settings: { name: 'Valley League' },
      divisions: ageGroups.map((age_group, i) => ({ name: `Division ${i + 1}`, tier: i + 1, age_group }))
    });
    const rounds = (a, b, c, d) =>
      [`${a} ${b} 09-01`, `${c} ${d} 09-01`, `${c} ${a} 09-15`, `${d} ${b} 09-15`, `${a} ${d} 09-29`, `${b} ${c} 09-29`];
    await this.addDivision(this.first, rounds('ash', 'birch', 'cedar', 'elm'));
    await this.addDivision(this.second, rounds('fir', 'oak', 'pine', 'yew'));
    const windows = [{ name: 'Always', from: '01-01', to: '12-31' }];
    await this.op('PUT', `/v1/leagues/${this.first}/rules`, { rules: { windows } });
    return this;
  }

  divisionOf = team => (['ash', 'birch', 'cedar', 'elm'].includes(team) ? this.first : this.second);

  transfer = (player, team, to_team, date = '2024-09-05') =>
    this.op('POST', `/v1/leagues/${this.divisionOf(team)}/teams/${team}/transfers/out`, { player, to_team, date });

  identities = (rest, body) => this.op('POST', `/v1/pyramids/${this.key}/identities/${rest}`, body);

  merge = (person, other) => this.identities('merges', { person, other });

  book = (team, player, number, kind, name = 'Ann') =>
    this.op('POST', this.path(this.divisionOf(team), '/match-reports'), { number, cards: [{ team, player, name, kind }] });

  /** Waits until a line-up gives this reason against a player, or none. */
  judges(team, player, number, expected, competition = this.divisionOf(team)) {
    const body = { number, team, players: [{ player, name: 'Ann' }] };
    const submit = () => this.op('POST', this.path(competition, '/line-ups'), body);
    return becomes(() => submit().then(x => x.players[0].barred, String), expected);
  }

  /** Waits until a desk lists these suspensions, each as "team player left". */
  lists(competition, query, expected, season) {
    const read = async () => (await this.desk(competition, query, season)).suspensions;
    return becomes(async () => (await read()).map(x => `${x.team} ${x.player} ${x.left}`), expected);
  }
}
