// Withdrawals, moves, returns, results and rule changes in any order. After each step, the matches,
// the table and a team's own list are what this file works out from the facts alone.
// TOUCHLINE_SEED chooses another random walk, and TOUCHLINE_STEPS a longer one.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { RealFront } from '../../support/front/real_front.mjs';
import { playedBy, settles, SmallLeague, startServer } from '../../support/league/small_leagues.mjs';

const front = new RealFront('departure-orders');
const seed = Number(process.env.TOUCHLINE_SEED ?? 61);
const steps = Number(process.env.TOUCHLINE_STEPS ?? 80);
let server;

before(async () => (server = await startServer(front)));
after(() => front.stop());

/** The facts about the first division, and the commands that change them. */
class Division {
  members = new Set(['ash', 'birch', 'cedar', 'damson', 'elm']);
  /** Whether the results stand, in the order of the withdrawals. */
  withdrawn = new Map();
  /** The home wins, by match number. */
  results = new Map();
  hasHadResults = false;
  meetings = 2;
  log = [];

  static async create(key) {
    const division = new Division();
    division.league = await SmallLeague.create(server, key, [[...division.members].join(' '), 'fir gorse holly ivy']);
    return division;
  }

  counts(team) {
    return this.members.has(team) && this.withdrawn.get(team) !== false;
  }

  async withdraw(team, stand) {
    await this.league.withdraw(1, team, stand);
    this.withdrawn.set(team, stand);
  }

  async reinstate(team) {
    await this.league.undo('TEAM_WITHDRAWN', team);
    this.withdrawn.delete(team);
  }

  /** Moves a team in or out. */
  async move(team, more) {
    await this.league.move(team, this.members.has(team) ? 2 : 1, more);
    if (!this.members.delete(team)) this.members.add(team);
  }

  async play(match) {
    await this.league.result(1, match, 1, 0);
    this.results.set(match.number, match);
    this.hasHadResults = true;
  }

  async removeResult({ number }) {
    await this.league.send('DELETE', this.league.path(1, `/results/${number}`));
    this.results.delete(number);
  }

  async meet(meetings) {
    await this.league.send('PATCH', this.league.path(1), { rules: { meetings }, mask: ['meetings'] });
    this.meetings = meetings;
  }

  /** Each match that counts, as "ash birch: " and its winner, "w/o" and its winner, or "open". */
  expected() {
    const teams = [...this.members].filter(x => this.counts(x)).sort();
    const lines = teams.flatMap((one, i) =>
      teams.slice(i + 1).flatMap(other => {
        const played = [...this.results.values()].filter(x => playedBy(one)(x) && playedBy(other)(x));
        const loser = [...this.withdrawn.keys()].find(x => x === one || x === other);
        const rest = loser ? `w/o ${loser === one ? other : one}` : 'open';
        return Array.from({ length: this.meetings }, (_, n) => `${one} ${other}: ${played[n]?.home ?? rest}`);
      })
    );
    const points = teams.map(team => [team, 3 * lines.filter(x => x.endsWith(` ${team}`)).length]);
    return { lines: lines.sort(), points };
  }

  async check(watched) {
    const what = this.log.slice(-12).join(', ');
    this.matches = await this.league.matches(1);
    const { lines, points } = this.expected();
    const isStruckResult = x => this.results.has(x.number) && !(this.counts(x.home) && this.counts(x.away));
    const outcome = ({ score, home, away }) =>
      score ? { BY_GOALS: home, TO_HOME: `w/o ${home}`, TO_AWAY: `w/o ${away}` }[score.award] : 'open';
    const live = this.matches.filter(x => x.state !== 'VOID' && !isStruckResult(x));
    assert.deepEqual(live.map(x => `${[x.home, x.away].sort().join(' ')}: ${outcome(x)}`).sort(), lines, what);
    if (!this.hasHadResults)
      assert.ok(!this.matches.some(x => x.state === 'VOID' && x.cause !== 'FEWER_MEETINGS'), what);
    const table = async () => {
      const { rows, fixtures } = await this.league.table(1);
      return [fixtures, rows.map(x => [x.team, x.points]).sort()];
    };
    await settles(table, [lines.length, points], what);
    const division = this.members.has(watched) ? 1 : 2;
    const brief = list => list.map(x => [x.number, x.home, x.away, x.date, x.state === 'VOID']);
    const listed = (division === 1 ? this.matches : await this.league.matches(2)).filter(playedBy(watched));
    await settles(async () => brief((await this.league.team(division, watched)).fixtures), brief(listed), what);
  }

  async step(name, subject, ...more) {
    this.log.push([name, subject.number ?? subject, ...more.map(x => JSON.stringify(x))].join(' '));
    await this[name](subject, ...more).catch(cause =>
      assert.fail(`${this.log.slice(-12).join(', ')}: ${cause.message}`)
    );
    await this.check(subject.home ?? (typeof subject === 'string' ? subject : 'ash'));
  }
}

const ordersOf = items =>
  items.length ? items.flatMap(x => ordersOf(items.filter(y => y !== x)).map(rest => [x, ...rest])) : [[]];

test('two withdrawals, a late entry and a move in every order, and their reversals in every order', async () => {
  const division = await Division.create('orders');
  const changes = [
    [
      ['withdraw', 'ash', true],
      ['reinstate', 'ash']
    ],
    [
      ['withdraw', 'birch', false],
      ['reinstate', 'birch']
    ],
    [
      ['move', 'ivy'],
      ['move', 'ivy']
    ],
    [
      ['move', 'cedar'],
      ['move', 'cedar']
    ]
  ];
  const orders = ordersOf(changes);
  for (const [i, order] of orders.entries()) {
    // The second half runs after a result, so that matches become void instead of being removed.
    if (i === orders.length / 2) await division.step('play', division.matches.find(playedBy('birch')));
    for (const [change] of order) await division.step(...change);
    for (const [, reversal] of orders[(7 * i + 5) % orders.length]) await division.step(...reversal);
  }
});

test(`a random walk (seed ${seed})`, async () => {
  let random = seed;
  const below = count => {
    random = (Math.imul(random, 1664525) + 1013904223) >>> 0;
    return (random >>> 8) % count;
  };
  const pick = list => list[below(list.length)];
  const x = await Division.create('walk');
  // With two meetings for everybody once, a higher number of meetings has no missing matches.
  for (const team of ['holly', 'ivy']) await x.step('move', team);
  const teams = [...x.members];
  for (let i = 0; i < steps; ++i) {
    const playing = teams.filter(team => x.members.has(team) && !x.withdrawn.has(team));
    const away = teams.filter(team => !x.members.has(team));
    const counting = [...x.results.values()].filter(y => x.counts(y.home) && x.counts(y.away));
    // A pair keeps at most one result, so that fewer meetings never drop one.
    const isFresh = y => ![...x.results.values()].some(z => playedBy(y.home)(z) && playedBy(y.away)(z));
    const open = x.matches.filter(y => !y.score && y.state !== 'VOID' && isFresh(y));
    const choices = [
      playing.length > 4 && ['withdraw', pick(playing), below(3) > 0],
      playing.length > 4 && ['move', pick(playing)],
      x.withdrawn.size > 0 && ['reinstate', pick([...x.withdrawn.keys()])],
      away.length > 0 && ['move', pick(away), { replaces: pick(['', ...x.withdrawn.keys()]) }],
      i > steps / 4 && x.results.size < 3 && ['play', pick(open)],
      counting.length > 0 && ['removeResult', pick(counting)],
      ['meet', 3 - x.meetings]
    ];
    await x.step(...pick(choices.filter(Boolean)));
  }
});
