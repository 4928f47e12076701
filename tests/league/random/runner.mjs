// Plays one seed: two seasons of random actions, with all invariants checked after each.
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { actions } from './actions/all.mjs';
import { entriesSince, undoAtOnce } from './actions/history.mjs';
import { actions as money } from './actions/money.mjs';
import { invariant } from './findings.mjs';
import { checkInvariants } from './invariants.mjs';
import { League } from './league.mjs';
import { NothingToChoose } from './random.mjs';
import { SingleServer } from './servers/single_server.mjs';
import { ThreeNodes } from './servers/three_nodes.mjs';
import { setUp } from './set_up.mjs';

const runsToEnd = invariant('the run reaches its end');

/** A step tries further actions while they find nothing to act on. */
const maxChoices = 5;
const layouts = ['ladder', 'joined', 'parallel'];
const serverTasks = ['restart', 'compact', 'back up and restore', 'download and upload'];

/** Where a seed is played. Any 15 seeds in a row have every combination. */
export const settingOf = seed => ({ layout: layouts[seed % layouts.length], isCluster: seed % 5 === 0 });

const namesOf = fits => Object.keys(actions).filter(x => fits(actions[x]));
const weighted = names => names.flatMap(x => Array(actions[x].weight).fill(x));

export class Run {
  /** How many more extra turns each action gets until it is first accepted. */
  #extraTurns = new Map(Object.keys(actions).map(x => [x, 3]));
  /** The files that show the first broken step, by the ending of their names. */
  #evidence;

  /** @param {{steps: number, coverage: import('./findings.mjs').Coverage}} options `steps` is for each season. */
  constructor(seed, { steps, coverage }) {
    Object.assign(this, { seed, steps, ...settingOf(seed) });
    this.server = this.isCluster ? new ThreeNodes() : new SingleServer();
    this.league = new League(seed, this.server, coverage);
    this.tasks = this.league.random.shuffled(serverTasks);
  }

  /**
   * Runs one action and checks the invariants. Now and then it undoes the action, and checks again.
   * @returns {Promise<boolean | undefined>} Whether it was accepted, or nothing if it found nothing to act on.
   */
  async step(name) {
    const { league } = this;
    const { run, isCompound, undoLeaves } = actions[name];
    league.client.log.push(`# Step ${++league.step}: ${(league.action = name)}`);
    const [before, history] = [league.now, await league.history(10)];
    let isAccepted;
    try {
      isAccepted = await run(league);
    } catch (error) {
      if (error instanceof NothingToChoose) return undefined;
      throw error;
    }
    this.#extraTurns.set(name, isAccepted ? 0 : this.#extraTurns.get(name) - 1);
    if (isAccepted) league.coverage.addAction(name);
    await checkInvariants(league);
    const entries = isCompound || !league.random.chance(0.3) ? [] : await entriesSince(league, history);
    if (entries.length === 1) {
      league.action = `undo of: ${name}`;
      await undoAtOnce(league, entries[0], before, undoLeaves);
      await checkInvariants(league);
    }
    if (league.faults.size > 0) this.#evidence ??= await this.#collectEvidence(before);
    return isAccepted;
  }

  async #collectEvidence(before) {
    const { client, now } = this.league;
    const download = await client.call('GET', '/v1/leagues/vale.1/data');
    return { '-reads.json': JSON.stringify({ before, after: now }), '-league': download.bytes };
  }

  /** Every second step tries an action that has not been accepted yet, so that rare ones get their turn. */
  async randomSteps(count, fits) {
    const { random, treasurer } = this.league;
    const names = namesOf(x => x.weight > 0 && fits(x));
    for (let i = 1; i <= count; ++i) {
      const rare = i % 2 === 0 ? random.shuffled(names.filter(x => this.#extraTurns.get(x) > 0)) : [];
      const choices = [...rare, ...random.sample(weighted(names), maxChoices)];
      for (const name of choices) if ((await this.step(name)) !== undefined) break;
      if (treasurer.chance(0.3)) await this.step(treasurer.pick(Object.keys(money)));
    }
  }

  /** Tries each action that has not been accepted yet. */
  async remainingSteps() {
    for (const name of this.league.random.shuffled(namesOf(x => x.weight > 0)))
      if (this.#extraTurns.get(name) > 0) await this.step(name);
  }

  /** An operator's task, or some steps with one node down. */
  async interrupt() {
    if (!this.isCluster) return this.step(this.tasks.pop());
    await this.step('kill a node');
    await this.randomSteps(5, x => x.afterSeason);
    await this.step('restart the killed node');
  }

  async playSeason() {
    const { random } = this.league;
    await this.step('charge teams');
    if (!this.league.now.cup.stages) await this.step('create the cup');
    if (random.chance(0.5) && (await this.step('draw a round'))) await this.step('cancel a draw');
    await this.randomSteps(random.below(8), x => x.beforeSeason);
    const early = random.below(this.steps);
    await this.randomSteps(early, () => true);
    await this.interrupt();
    await this.randomSteps(this.steps - early, () => true);
    if (!this.isCluster) await this.remainingSteps();
    while (random.chance(0.45)) {
      await this.step("play each team's first match");
      await this.step('end a division early');
    }
    await this.step('play all remaining matches');
    await this.randomSteps(4, x => x.afterSeason);
    await this.step('play all remaining matches');
  }

  /** In most runs the secretary then notices a wrong result, undoes the start of the season, and starts it again. */
  async startNextSeason() {
    const { random } = this.league;
    if (!(await this.step('start the next season'))) return false;
    if (random.chance(0.3)) return true;
    if (random.chance(0.5)) await this.step('create the cup');
    await this.randomSteps(random.below(3), x => x.beforeSeason);
    if (!(await this.step('undo the start of the season'))) return true;
    await this.step('correct a result');
    await this.step('play all remaining matches');
    return this.step('start the next season');
  }

  async playSeasons() {
    await this.server.start();
    this.league.client.connect(this.server.base);
    await setUp(this.league, this.layout);
    if (this.layout === 'joined') await this.step('join a league');
    await this.playSeason();
    if (await this.startNextSeason()) await this.playSeason();
    await (this.isCluster ? this.step('compact') : this.interrupt());
  }

  /**
   * @param {string} [logFolder] Gets all commands as SEED.log, and the server's log as SEED-server.log. The first
   *   broken step adds the reads around it as SEED-reads.json, and the league's file after it as SEED-league.
   * @returns {Promise<string>} The broken invariants, or an empty text if the seed holds.
   */
  async play(logFolder) {
    const { league, seed } = this;
    try {
      await this.playSeasons();
      league.expect(runsToEnd, []);
    } catch (error) {
      league.expect(runsToEnd, [error.stack, `The last command was: ${league.client.log.at(-1)}`]);
    }
    const logs = { '.log': `${league.client.log.join('\n')}\n`, '-server.log': this.server.log(), ...this.#evidence };
    await this.stop();
    if (logFolder)
      for (const [end, text] of Object.entries(logs)) writeFileSync(path.join(logFolder, seed + end), text);
    return league.faults.size > 0 ? league.faults.report(seed, this.steps) : '';
  }

  stop() {
    this.league.client.close();
    return this.server.stop();
  }
}
