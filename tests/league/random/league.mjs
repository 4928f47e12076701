// The league under test, as its secretary sees it: what the server shows now, and ways to change and check it.
import { Client, secretary } from './client.mjs';
import { Faults, invariant, knownFailureOf } from './findings.mjs';
import { cached, differences, indexed, omitting, only, unless } from './model/values.mjs';
import { Random } from './random.mjs';
import { addedReads, readListeners } from './reads.mjs';

export const leaguePath = '/v1/pyramids/vale';
export const cup = 'vale.101';

const flowsFinish = invariant('flows finish');
const isAccepted = invariant('a valid command is accepted');
const isRefused = invariant('an invalid command is refused');
const isUnderstood = invariant('the server understands every command');
const refusalChangesNothing = invariant('a refusal changes nothing');

/** Changes reach other entities a moment later, so a check gets these pauses before it counts as broken. */
const retryPausesMs = [50, 500, 2500];

/** Only a fault makes a flow take about this long. */
const maxFlowMs = 30000;

/** The application that a flow is waiting for, if its workflow is open and nothing else is pending or lost. */
function awaitedApplicationOf({ lost, waits_for: [step, ...others] }) {
  const isIdle = step?.workflow && others.length + lost.length === 0;
  return isIdle ? /^entry\/vale\/(.+)/.exec(step.to)?.[1] : undefined;
}

const withRemovedApart = cached(({ fixtures = [], ...list }) => ({
  ...list,
  fixtures: fixtures.filter(x => x.state !== 'REMOVED'),
  removed: fixtures.filter(x => x.state === 'REMOVED')
}));

const withoutLedger = cached(team => omitting(team, ['balances', 'ledger', 'totals']));

export class League {
  faults = new Faults();
  year = 2026;
  /** The keys of the divisions, from the top. */
  divisions = [];
  /** The division in which the tester has put each team. */
  homes = {};
  /** The teams, and pairs of teams, whose number of matches the secretary has changed on purpose this season. */
  irregular = new Set();
  /** The lowest number of meetings that each division's rules have had, by the season's address. */
  fewestMeetings = new Map();
  /** The fees, payments and refunds so far, each as a team and the amount that it adds to its debt. */
  booked = [];
  /** The balances of the teams' ledgers, in the same form. */
  ledgers = [];
  /** Each team's latest ledger entries. They are not in `now`, because an undo adds to them. */
  ledgerEntries = {};
  /** The applications whose flows are running. A workflow keeps each for up to a year, and `checkEntries` knows which. */
  openApplications = [];
  /** All reads, as they were after the last command. */
  now = {};
  /** If true, commands are followed by reads of the matches, desks and accounts, and the rest of `now` goes stale. */
  readsInPart = false;
  /** Whether the last read was such a one. */
  isPartial = false;
  /** The last season as it ended, and the manual placings, while the start of this one can be undone. */
  rollover;
  /** What the action files and their models remember, each under its own name. */
  records = {};
  step = 0;
  action = 'set-up';
  /** An action calls this after commands that only prepare it, so that its undo is not expected to reverse them. */
  prepared = async () => {};

  /** @param {import('./findings.mjs').Coverage} coverage */
  constructor(seed, server, coverage) {
    this.random = new Random(seed);
    this.server = server;
    this.client = new Client(server);
    this.coverage = coverage;
  }

  /** The server's time. */
  nowMs = () => this.server.now();

  get today() {
    return new Date(this.nowMs()).toISOString().slice(0, 10);
  }

  /** Lets time pass, and reads everything again. */
  async pass(ms) {
    this.client.log.push(`# ${ms / 3600000} hours pass`);
    await this.server.skip(ms);
    await this.read();
  }

  emails = () => this.server.emails();

  eventually = (isTrue, what) => this.server.eventually(isTrue, what);

  get season() {
    return `${this.year}-${(this.year + 1) % 100}`;
  }

  get competitions() {
    return [...this.divisions, cup];
  }

  /** An address of one competition's season. */
  path = (key, rest = '') => `/v1/leagues/${key}/seasons/${this.season}${rest}`;

  /** An address of the whole league's season. */
  seasonPath = (rest = '') => `${leaguePath}/seasons/${this.season}${rest}`;

  teamPath = (team, rest = '') => `/v1/leagues/${this.homes[team]}/teams/${team}${rest}`;

  list = key => this.now[key].fixtures;
  matches = key => this.list(key).fixtures;
  match = (key, number) => this.matches(key).find(x => x.number === number);

  /** The players of one team or of all, each with their `team`. */
  players(team) {
    const teams = Object.values(this.now.teams).filter(x => !team || x.team === team);
    return teams.flatMap(x => x.squad.map(player => ({ ...player, team: x.team })));
  }

  async history(limit, kinds) {
    const query = `limit=${limit}&${kinds ? `kinds=${kinds}` : 'with_money=true'}`;
    return (await this.client.must('GET', this.seasonPath(`/history?${query}`))).entries;
  }

  /** A name that is not in use, and not similar to any other. */
  newName(word) {
    const letters = Array.from({ length: 5 }, () => 'bcdfgklmnprstvz'[this.random.below(15)]).join('');
    return `${word} ${letters[0].toUpperCase()}${letters.slice(1)}${100 + this.random.below(900)}`;
  }

  async readCompetition(key, parts = ['fixtures', 'table', 'stats', 'desk']) {
    const read = async part => [part, await this.client.get(this.path(key, `/${part}`))];
    const reads = Object.fromEntries(await Promise.all(parts.map(read)));
    return { ...reads, fixtures: withRemovedApart(reads.fixtures) };
  }

  async #readTeams(key) {
    const keys = (await this.client.must('GET', `/v1/leagues/${key}/teams`)).teams.map(x => x.team).sort();
    return Promise.all(keys.map(x => this.client.must('GET', `/v1/leagues/${key}/teams/${x}`)));
  }

  async #readPendingFlows() {
    const { flows } = await this.client.inspect('flows');
    this.openApplications = flows.flatMap(x => awaitedApplicationOf(x) ?? []);
    return flows.filter(x => !awaitedApplicationOf(x));
  }

  /** Waits until the effects of all commands have arrived. */
  async settle() {
    await this.server.settle();
    let flows = await this.#readPendingFlows();
    for (let ms = 5; flows.length > 0 && ms < maxFlowMs && !this.faults.has(flowsFinish); ms *= 2) {
      await this.server.pause(ms);
      flows = await this.#readPendingFlows();
    }
    this.expect(flowsFinish, flows.map(JSON.stringify));
  }

  async #readMatches() {
    const read = async key => [key, { ...this.now[key], ...(await this.readCompetition(key, ['fixtures', 'desk'])) }];
    return { ...this.now, ...Object.fromEntries(await Promise.all(this.competitions.map(read))) };
  }

  async #readLeague() {
    const [whole, competitions, teams] = await Promise.all([
      this.client.must('GET', this.seasonPath()),
      Promise.all(this.competitions.map(async key => [key, await this.readCompetition(key)])),
      Promise.all(this.divisions.map(key => this.#readTeams(key)))
    ]);
    this.ledgers = teams.flat().flatMap(({ team, balances }) => balances.map(x => ({ team, amount: x.minor_units })));
    this.ledgerEntries = indexed(teams.flat(), 'team', x => x.ledger);
    return {
      ...only(whole, ['clubs', 'grounds', 'calendar', 'clashes']),
      ...Object.fromEntries(competitions),
      settings: whole.league.settings,
      paths: whole.league.divisions.flatMap(x => (x.promotion ? [{ from: x.league, ...x.promotion }] : [])),
      lists: Object.fromEntries(this.divisions.map((key, i) => [key, teams[i].map(x => x.team)])),
      teams: indexed(teams.flat(), 'team', withoutLedger)
    };
  }

  /** Waits for the effects of all commands, and reads everything into `now`, or only part of it if `isPartial`. */
  async read(isPartial = this.readsInPart) {
    await this.settle();
    const [most, bracket, added] = await Promise.all([
      isPartial ? this.#readMatches() : this.#readLeague(),
      this.client.get(this.path(cup, '/cup')),
      Promise.all([...addedReads].map(async ([name, read]) => [name, await read(this)]))
    ]);
    const before = this.now;
    this.now = { ...most, ...Object.fromEntries(added), cup: bracket };
    this.isPartial = isPartial;
    for (const listener of readListeners) await listener(this, before);
  }

  /** Records that an invariant was checked. It is broken if there are any `problems`. */
  expect(name, found) {
    this.coverage.addCheck(name);
    const known = found.map(x => knownFailureOf(name, x, this));
    for (const failure of new Set(known)) if (failure) this.coverage.addKnownFailure(failure);
    const problems = found.filter((_, i) => !known[i]);
    if (problems.length === 0) return;
    this.client.log.push(`# BROKEN ${name}: ${problems.slice(0, 8).join('; ')}`);
    this.faults.add(name, { step: this.step, action: this.action, problems });
  }

  /**
   * Like `expect`, for an invariant about reads, which may be late. `findProblems` must not make random choices.
   * @param {() => string[] | Promise<string[]>} findProblems
   */
  async check(name, findProblems) {
    let problems = await findProblems();
    for (const ms of retryPausesMs) {
      if (problems.every(x => knownFailureOf(name, x, this)) || this.faults.has(name)) break;
      await this.server.pause(ms);
      await this.read(false);
      problems = await findProblems();
    }
    this.expect(name, problems);
  }

  /** Checks that all reads are as they were `before`, apart from the `ignored` fields. */
  checkUnchanged(name, before, ignored = []) {
    return this.check(name, () => differences(before, this.now, ignored));
  }

  /** Sends a command, confirms its consequences in a cup, and reads everything again. */
  async send(method, path, body, account = secretary) {
    const before = this.now;
    let reply = await this.client.call(method, path, body, account);
    if (reply.json?.phrase?.code === 'cup.confirm-consequences' && !Buffer.isBuffer(body)) {
      this.client.doNotCount(reply);
      reply = await this.client.call(method, path, { ...body, confirm: true }, account);
    }
    await this.read();
    if (!reply.ok) await this.checkUnchanged(refusalChangesNothing, before);
    return reply;
  }

  /** Sends a command that the server has no reason to refuse. */
  async sendValid(...command) {
    const reply = await this.send(...command);
    this.expectAccepted(reply);
    return reply;
  }

  expectAccepted(reply) {
    this.expect(isAccepted, unless(reply.ok, reply.line.replace(/^(.{200}).*( -> )/s, '$1$2')));
  }

  /** Sends a command that the server must refuse. */
  async sendInvalid(...command) {
    const reply = await this.send(...command);
    this.client.doNotCount(reply);
    this.expect(isRefused, unless(!reply.ok, reply.line));
    return reply;
  }

  /** Records which of the commands since the last call were accepted. */
  countCommands(action) {
    const replies = this.client.commands.splice(0);
    for (const reply of replies) this.coverage.addCommand(action, reply);
    // The gateway names a field if it cannot read a request. Unlike a rule's refusal, that is the tester's mistake.
    const isMalformed = x => !x.ok && (x.status === 405 || (x.json?.field && !x.json.phrase));
    this.expect(isUnderstood, replies.filter(isMalformed).map(x => x.line));
  }
}
