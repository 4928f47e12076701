// A league whose season is over, and its administrator's team decisions.
import assert from 'node:assert/strict';
import { pause } from '../cluster/real_cluster.mjs';
import { refOf } from './club_league.mjs';
import { EntryLeague } from './entry_league.mjs';
import { next } from './finished_league.mjs';
import { pounds } from './money_league.mjs';
import { addAccount, password } from './old_leagues.mjs';
import { accountPath } from './privacy_league.mjs';

const withoutRevisions = value => JSON.parse(JSON.stringify(value, (key, x) => (key === 'revision' ? undefined : x)));

export class DecidedLeague extends EntryLeague {
  static async create(site, key) {
    return Object.assign(new DecidedLeague(site, key), { season: (await EntryLeague.create(site, key)).season });
  }

  at = (number, season, rest) => this.season.path(number, season, rest);

  #polls = 0;

  /** Waits for all flows but those of applications, which stay open. The server caches each answer for a moment. */
  async settle() {
    const isOver = x => x.waits_for.every(y => y.to.startsWith('entry/'));
    while (!(await this.site.must('op', 'GET', `/v1/cluster/flows?limit=${100 + ++this.#polls}`)).flows.every(isOver)) {
      assert.ok(this.#polls < 900, 'the flows end');
      await pause(50);
    }
  }

  async command(path, body) {
    const reply = await this.must('POST', path, body);
    await this.settle();
    return reply;
  }

  startNextSeason = (choices = {}) => this.command(this.season.rollover, choices);

  async drawCup(teams) {
    const cup = { league_name: 'Vale Cup', teams: teams.map(refOf), start: '2027-03-03' };
    await this.command(this.at(101, next, '/cup'), cup);
    await this.command(this.at(101, next, '/cup/draws'), { seed: 1 });
  }

  async charge(amount, teams) {
    return (await this.command('/money/charges', { amount: pounds(amount), title: 'Entry fee', teams })).entries;
  }

  addOfficial = (account, teams) => addAccount(this.site, 'op', account, 'TEAM_OWNER', { teams });

  async canSignIn(account) {
    return (await this.site.ask(undefined, 'POST', accountPath(account, '/tokens'), { password })).status < 300;
  }

  preview = request => this.must('POST', '/team-decisions/preview', request);

  make = ({ plan }) => this.command('/team-decisions', { plan });

  /** Undoes the newest decision that is in force, as History offers it. */
  async undo(season) {
    const { undo, obstacle } = (await this.history(season, 'TEAM_DECISION')).find(
      x => x.state !== 'UNDONE' && !x.undoes
    );
    assert.ok(undo, obstacle);
    await this.command(undo.path, JSON.parse(undo.body));
  }

  async history(season, kinds = '') {
    return (await this.must('GET', `/seasons/${season}/history?kinds=${kinds}`)).entries;
  }

  cup = () => this.must('GET', this.at(101, next, '/cup'));

  async matches(number, season) {
    return (await this.must('GET', this.at(number, season, '/fixtures'))).fixtures;
  }

  async table(number, season) {
    return (await this.must('GET', this.at(number, season, '/table'))).rows.map(x => x.name);
  }

  /** The balances that are not 0, in pounds, by name. */
  async owed() {
    const { clubs } = await this.must('GET', '/money');
    return Object.fromEntries(clubs.filter(x => Number(x.balance)).map(x => [x.name, x.balance / 100]));
  }

  /** All that a decision can change in a season. */
  async everything(season) {
    await this.settle();
    const read = async path => (await this.ask('GET', path)).body;
    const { accounts } = await read(`/v1/accounts?pyramid=${this.key}`);
    const { clubs } = await read('/clubs');
    return withoutRevisions({
      divisions: await Promise.all(
        [1, 2].flatMap(x => ['/fixtures', '/table', '/desk'].map(y => read(this.at(x, season, y))))
      ),
      ties: (await read(this.at(101, season, '/cup'))).stages?.map(x => x.ties.map(y => [y.home, y.away, y.winner])),
      registered: await this.season.registered(),
      next: (await this.ask('POST', `/seasons/${season}/rollover/preview`, {})).body.divisions,
      clubs: Object.fromEntries(clubs.map(x => [x.club, { ...x, teams: x.teams.sort() }])),
      officials: accounts.map(x => [x.account, x.teams.sort(), x.league]),
      owed: await this.owed()
    });
  }

  audit = () => this.site.command('audit');
}
