// A league of eight teams with its treasurer. Ash and Elm form the club Ashford.
import assert from 'node:assert/strict';
import { isDeepStrictEqual } from 'node:util';
import { eventually } from '../cluster/real_cluster.mjs';
import { TownLeague } from './town_league.mjs';

export const pounds = amount => ({ currency: 'GBP', minor_units: Math.round(amount * 100) });

/** The date this many days from now. */
export const inDays = days => new Date(Date.now() + days * 86400000).toISOString().slice(0, 10);

/** Waits until `read` returns `expected`. */
export async function becomes(read, expected) {
  const isDone = async () => isDeepStrictEqual(await read(), expected);
  await eventually(isDone, 'the expected value').catch(async () => assert.deepEqual(await read(), expected));
}

let leagues = 0;

export class MoneyLeague extends TownLeague {
  money = `/v1/pyramids/${this.key}/money`;

  static async open(server) {
    const league = await new MoneyLeague(server, `town${++leagues}`).create();
    await league.send('POST', `/v1/pyramids/${league.key}/clubs`, { name: 'Ashford', teams: ['ash', 'elm'] });
    await becomes(async () => (await league.get(league.money)).clubs.flatMap(x => x.teams).length, 8);
    await league.settle();
    return league;
  }

  teamPath = (team, rest = '') => `/v1/leagues/${this.key}.1/teams/${team}${rest}`;
  statement = team => this.get(this.teamPath(team, '/statement'));
  configure = settings => this.send('PATCH', `${this.money}/settings`, { settings });
  reverse = entry => this.send('POST', `${this.money}/entries/${entry}/reversal`, {});

  status = () => this.get(`${this.money}/status`);
  close = date => this.send('POST', `${this.money}/closed-years`, { date });

  /** Without an amount, it credits all that is left of the team's share. */
  async reduce(entry, team, amount) {
    const body = { team, ...(amount && { amount: pounds(amount) }) };
    return (await this.send('POST', `${this.money}/entries/${entry}/credit-notes`, body)).entries[0];
  }

  /** The history's entries of some kinds, newest first. */
  async history(kinds) {
    await this.settle();
    return (await this.get(`${this.season}/history?kinds=${kinds}`)).entries;
  }

  /** Undoes an entry of the history, and waits for its consequences. */
  async undoEntry({ undo }) {
    await this.send(undo.method, undo.path, undo.body ? JSON.parse(undo.body) : undefined);
    await this.settle();
  }

  /** The code of the phrase with which a POST below the accounts is refused. */
  refusalCode = async (path, body) => (await this.refusal('POST', `${this.money}/${path}`, body)).phrase.code;

  #polls = 0;

  /** Waits for all flows to end. The server caches each answer for a moment, so the limit varies. */
  settle = () =>
    becomes(
      async () => (await this.get(`/v1/cluster/flows?limit=${1 + ((leagues * 97 + ++this.#polls) % 999)}`)).flows,
      []
    );

  async charge(amount, more = { all_teams: true }) {
    return (await this.send('POST', `${this.money}/charges`, { amount: pounds(amount), title: 'Entry fee', ...more }))
      .entries;
  }

  async pay(team, amount, more = {}) {
    const payments = [{ team, amount: pounds(amount), ...more }];
    return (await this.send('POST', `${this.money}/payments`, { payments })).entries[0];
  }

  /** The balances that are not 0, in pounds, by name. */
  owed = async () => {
    const { clubs } = await this.get(this.money);
    return Object.fromEntries(clubs.filter(x => Number(x.balance)).map(x => [x.name, x.balance / 100]));
  };

  /** A statement's lines as text. */
  async lines(team) {
    return (await this.statement(team)).lines.map(x => `${x.entry.document} ${x.text}: ${x.amount / 100}`);
  }

  /** Fails if the audit finds a problem, or another total than the list's. */
  async audit(node) {
    await this.settle();
    const found = JSON.parse(await node.mustRun('audit', '--format', 'json'));
    const { money } = (found.pyramids ?? found).find(x => x.pyramid === this.key);
    const listed = (await this.get(this.money)).clubs.reduce((sum, x) => sum + Number(x.balance), 0);
    assert.deepEqual([money.GBP.owed_by_clubs, money.GBP.balances + listed], [listed, 0]);
  }
}
