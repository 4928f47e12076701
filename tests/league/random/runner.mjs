// Plays steps on a simulated server, with all invariants checked after each.
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { actions } from './actions/all.mjs';
import { entriesSince, readRestorable, undoAtOnce } from './actions/history.mjs';
import { Coverage, invariant } from './findings.mjs';
import { checkForErrors, checkInvariants } from './invariants.mjs';
import { League } from './league.mjs';
import { Plan } from './plan.mjs';
import { NothingToChoose, Random } from './random.mjs';
import { Servers } from './servers.mjs';
import { setUp } from './set_up.mjs';
import { asTest, shrink } from './shrinker.mjs';
import { UndoPlan } from './undo_plan.mjs';

const runsToEnd = invariant('the run reaches its end');

const layouts = ['ladder', 'joined', 'parallel'];
const simplest = { server: 'front', layout: 'ladder' };

/** A node takes twice as long as the command `front`, and a cluster four times, so they get fewer seeds. */
const servers = ['cluster', 'node', 'node', ...Array(14).fill('front')];

/** Where a seed is played. Any 51 seeds in a row have every combination. */
export const settingOf = seed => ({
  seed,
  layout: layouts[seed % layouts.length],
  server: servers[seed % servers.length]
});

/** Ends a run after the first step that breaks an invariant. */
class Broken extends Error {}

/**
 * @typedef {import('./shrinker.mjs').Case} Case
 * @typedef {import('./shrinker.mjs').Step} Step
 * @typedef {import('./shrinker.mjs').Outcome & {report: string, trace: string}} Outcome
 *
 * @typedef {object} Options
 * @property {Coverage} [coverage]
 * @property {string} [logFolder] Gets all commands as SEED.log, and the servers' log as SEED-server.log. A broken step
 *   adds the reads around it as SEED-reads.json.
 */

export class Run {
  /** @type {Step[]} The steps that have done something. */
  steps = [];
  /** Where each of them starts in the client's log. */
  #logStarts = [];
  #readsBefore;
  /** The reads between the last undone action and its undo. */
  readsBeforeUndo;
  /** What an undo of the step must restore, with the newest entries of the history at that time. */
  #beforeChange;

  constructor({ seed, layout, server, undoOnly }, coverage, running = new Servers(server, seed)) {
    this.setting = { seed, layout, server, ...(undoOnly && { undoOnly }) };
    this.league = new League(seed, running, coverage);
  }

  /**
   * Runs one action and checks the invariants. If the step says so, it then undoes the action, and checks again.
   * @param {Step} step
   * @param {(item: any) => boolean} [prefers] The items that the action should pick if it can.
   * @returns {Promise<boolean | undefined>} Whether it was accepted, or nothing if it found nothing to act on.
   */
  async step({ number, action, picks, undo }, prefers) {
    const { league } = this;
    const { log } = league.client;
    if (!(action in actions)) throw new Error(`there is no action "${action}"`);
    const random = new Random(this.setting.seed, number, { picks, prefers });
    Object.assign(league, { step: number, action, random });
    const step = { number, action, picks: random.picks };
    const start = log.push(`# Step ${number}: ${action}`);
    this.steps.push(step);
    this.#logStarts.push(start);
    this.#readsBefore = league.now;

    const isAccepted = await this.#runAction(undo);
    if (isAccepted === undefined && log.length === start && league.faults.size === 0) {
      for (const list of [log, this.steps, this.#logStarts]) list.pop();
      return undefined;
    }
    await this.#check(action);
    if (undo && league.faults.size === 0) await this.#undo(step);
    this.stopIfBroken();
    return isAccepted;
  }

  stopIfBroken() {
    if (this.league.faults.size > 0) throw new Broken();
  }

  async #runAction(undo) {
    const { league } = this;
    league.prepared = async () => {
      if (undo && league.isPartial) await league.read(false);
      // Steps that find nothing to act on leave the reads as they are, and so share them.
      if (!undo || this.#beforeChange?.now === league.now) return;
      const [entries, reads] = await Promise.all([league.history(10), readRestorable(league)]);
      this.#beforeChange = { now: league.now, entries, reads };
    };
    league.readsInPart = Boolean(this.setting.undoOnly);
    await league.prepared();
    try {
      const isAccepted = await actions[league.action].run(league);
      league.coverage.addAction(league.action, isAccepted);
      return isAccepted;
    } catch (error) {
      if (error instanceof NothingToChoose) return undefined;
      throw error;
    }
  }

  async #check(name) {
    await (this.setting.undoOnly ? checkForErrors : checkInvariants)(this.league);
    this.league.countCommands(name);
  }

  async #undo(step) {
    const { league } = this;
    const entries = await entriesSince(league, this.#beforeChange.entries);
    // An import lists its results too, and is undone as a whole.
    const entry = entries.length === 1 ? entries[0] : entries.find(x => x.kind === 'FILE_IMPORTED');
    if (!entry) return;
    step.undo = true;
    this.readsBeforeUndo = league.now;
    league.action = `undo of: ${step.action}`;
    league.readsInPart = false;
    await undoAtOnce(league, entry, this.#beforeChange.reads);
    league.coverage.addUndo(step.action);
    await this.#check('undo at once');
  }

  async #setUp() {
    const { league, setting } = this;
    await league.server.start();
    await setUp(league, setting.layout);
    league.countCommands('set up');
    if (setting.layout !== 'joined') return;
    // Joining is part of the layout, so the shrinker must not remove it.
    await this.step({ number: 0, action: 'join a league' });
    this.steps = [];
    this.#logStarts = [];
  }

  /**
   * @param {() => Promise<void>} playSteps
   * @param {string} [logFolder]
   * @returns {Promise<Outcome>}
   */
  async play(playSteps, logFolder) {
    const { league } = this;
    let crash = '';
    try {
      await this.#setUp();
      await playSteps();
      league.expect(runsToEnd, []);
    } catch (error) {
      if (!(error instanceof Broken)) {
        league.expect(runsToEnd, [error.stack, ...league.client.serverErrors]);
        crash = `: ${error.message.replaceAll(/\d+/g, 'N').slice(0, 60)}`;
      }
    }
    if (logFolder) this.#saveLogs(logFolder);
    const trace = await league.server.stop();
    const { log } = league.client;
    const ends = [...this.#logStarts.slice(1).map(x => x - 1), log.length];
    return {
      played: { ...this.setting, steps: this.steps },
      requests: this.#logStarts.map((start, i) => log.slice(start, ends[i])),
      // An exception must not shrink to another one.
      broken: [...league.faults.keys()].map(x => (x === runsToEnd ? x + crash : x)),
      report: String(league.faults),
      trace
    };
  }

  #saveLogs(folder) {
    const { client, server, now, faults } = this.league;
    const logs = { '.log': `${client.log.join('\n')}\n`, '-server.log': server.log() };
    if (faults.size > 0) logs['-reads.json'] = JSON.stringify({ before: this.#readsBefore, after: now });
    for (const [end, text] of Object.entries(logs)) writeFileSync(path.join(folder, this.setting.seed + end), text);
  }
}

/**
 * Plays the given steps.
 * @param {Case} wanted
 * @param {Options} [options]
 */
export function playCase(wanted, { coverage = new Coverage(), logFolder } = {}) {
  const run = new Run(wanted, coverage);
  const playSteps = async () => {
    for (const step of wanted.steps) await run.step(step);
  };
  return run.play(playSteps, logFolder);
}

/**
 * Plays the steps that a seed chooses.
 * @param {number} seed
 * @param {Options & {steps: number, server?: object}} options `server` replaces the simulated ones.
 */
export function playSeed(seed, { steps, coverage = new Coverage(), logFolder, server }) {
  const run = new Run(settingOf(seed), coverage, server);
  return run.play(() => new Plan(run).play(steps), logFolder);
}

/**
 * Plays a short seed that is dense in actions and their undos, and leaves out the invariants that always hold.
 * @param {number} seed
 * @param {Options & {steps?: number}} options
 */
export function playUndoSeed(seed, { steps = 12, coverage = new Coverage(), logFolder }) {
  const run = new Run({ seed, layout: 'small', server: 'front', undoOnly: true }, coverage);
  return run.play(() => new UndoPlan(run).play(steps), logFolder);
}

/**
 * Shrinks a broken seed, and describes it.
 * @param {Outcome} failure
 */
export async function explain(failure) {
  const { seed, steps } = failure.played;
  const shrunk = await shrink(failure, playCase, { simplest: failure.played.undoOnly ? {} : simplest });
  return [
    `Seed ${seed} is broken:`,
    failure.report,
    `After ${shrunk.replays} replays, ${shrunk.played.steps.length} of its ${steps.length} steps remain:`,
    shrunk.report,
    'To keep the case, paste it into tests/league/random/shrunk_cases_test.mjs:',
    asTest(shrunk)
  ].join('\n');
}
