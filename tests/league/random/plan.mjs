// Chooses the steps of a seed: two seasons of random actions, bursts of rulings on one match, and faults.
import { actions } from './actions/all.mjs';
import { actions as linkedEntries } from './actions/linked_entries.mjs';
import { cup } from './league.mjs';
import { involves, isOpen, teamsOf } from './model/matches.mjs';
import { Random } from './random.mjs';

/** A step tries further actions while they find nothing to act on. */
const maxChoices = 5;

/** How often an action gets an extra turn while it has not been accepted. */
const maxExtraTurns = 2;

// Rulings overrule each other when they concern the same match, which random picks would hardly ever arrange.
const departures = { 'withdraw a team': 4, 'move a team': 1 };
const rulingsOnOpenMatch = { ...departures, 'award a match': 5, 'enter a result': 2, 'postpone a match': 1 };
const rulingsOnResult = {
  ...departures,
  'correct a result': 4,
  'correct a result to a walkover': 1,
  'remove a result': 1,
  "report a match's cards": 1
};
const undos = ['undo a correction', 'undo a withdrawal', 'undo any change'];
const rulingsInBurst = 3;

/** A change that is undone late meets everything that has been built on it. */
const afterthoughts = ['undo a withdrawal', 'undo any change', 'move a team back'];

const clusterFaults = ['kill a node', 'cut off a node', 'break a link', 'slow down a link'];
const tasks = ['restart', 'crash', 'have an outage', 'compact', 'back up and restore', 'download and upload'];

/** One seed in so many goes on into a third season. */
const epilogueInterval = 4;

export const weighted = weights => Object.entries(weights).flatMap(([name, weight]) => Array(weight).fill(name));
const weightsOf = fits =>
  Object.fromEntries(Object.entries(actions).map(([name, x]) => [name, fits(x) ? x.weight : 0]));

export class Plan {
  /** How often each action has been refused, and how often it has found nothing to act on. */
  #misses = new Map(Object.keys(actions).map(x => [x, { refused: 0, impossible: 0 }]));
  #number = 0;
  #run;
  #league;
  #random;
  #undoChance;
  /** The faults that are still to come. */
  #faults;

  /**
   * @param {import('./runner.mjs').Run} run
   * @param {{undoChance?: number}} [options] How often a step is undone at once.
   */
  constructor(run, { undoChance = 0.3 } = {}) {
    this.#undoChance = undoChance;
    this.#run = run;
    this.#league = run.league;
    this.#random = new Random(run.setting.seed, 'plan');
    this.#faults = run.league.server.isCluster ? this.#random.shuffled(clusterFaults) : [];
  }

  /** The steps so far that were neither faults nor an operator's tasks. */
  get #leagueSteps() {
    return this.#run.steps.filter(x => !actions[x.action].isOperation).length;
  }

  /** @returns {Promise<boolean | undefined>} Whether it was accepted, or nothing if it found nothing to act on. */
  async #step(action, { prefers, undoChance = this.#undoChance } = {}) {
    const undo = !actions[action].isCompound && this.#random.chance(undoChance);
    const isAccepted = await this.#run.step({ number: this.#number + 1, action, undo }, prefers);
    this.#number = this.#run.steps.at(-1)?.number ?? 0;
    const misses = this.#misses.get(action);
    if (isAccepted === undefined) ++misses.impossible;
    else misses.refused += isAccepted ? maxExtraTurns : 1;
    return isAccepted;
  }

  /** Plays the first of `names` that finds something to act on. */
  async #firstOf(names, options) {
    for (const name of names) if ((await this.#step(name, options)) !== undefined) return;
  }

  #oneOf(weights, options) {
    return this.#firstOf(new Set(this.#random.sample(weighted(weights), maxChoices)), options);
  }

  /** Every second step tries the actions that have not been accepted yet, starting with those that are seldom possible. */
  async #randomSteps(count, fits = () => true) {
    const weights = weightsOf(fits);
    for (let i = 0; i < count; ++i) {
      const before = this.#number;
      if (this.#random.chance(0.5)) {
        const rare = Object.keys(weights).filter(x => weights[x] > 0 && this.#misses.get(x).refused < maxExtraTurns);
        const impossible = name => this.#misses.get(name).impossible;
        await this.#firstOf(this.#random.shuffled(rare).sort((a, b) => impossible(b) - impossible(a)));
      }
      if (this.#number === before) await this.#oneOf(weights);
    }
  }

  /** Makes a few rulings on one match and its home team, and then undoes some of them in any order. */
  async #burst() {
    const [league, random] = [this.#league, this.#random];
    const keys = league.competitions.filter(x => league.matches(x).some(isOpen));
    if (keys.length === 0) return;
    const key = random.pick(keys.includes(cup) ? [...keys, cup] : keys);
    let match = random.pick(league.matches(key).filter(isOpen));
    const isMatch = x => x.number === match.number && x.home === match.home;
    const prefers = x => x === key || x === match.home || isMatch(x) || teamsOf(match).includes(x.team);
    const earlier = new Set((await league.history(20)).map(x => x.id));
    for (let i = rulingsInBurst + random.below(3); i > 0; --i) {
      // The last ruling meets the most tangled state, so its undo is always checked.
      await this.#oneOf(match.score ? rulingsOnResult : rulingsOnOpenMatch, { prefers, undoChance: i > 1 ? 0.2 : 1 });
      // A ruling can remove the match, such as a second leg.
      match = league.match(key, match.number) ?? league.matches(key).findLast(x => involves(x, match.home)) ?? match;
    }
    for (const name of random.sample(undos, 2 + random.below(2)))
      await this.#step(name, { prefers: x => !earlier.has(x.id) });
  }

  /** Random steps and bursts, until the league has had `count` steps. */
  async #playUntil(count) {
    for (let tries = 0; tries < count && this.#leagueSteps < count; ++tries)
      await (this.#random.chance(0.1) ? this.#burst() : this.#randomSteps(1));
  }

  /** An operator's task. A cluster first has some steps under each of two faults. */
  async #interrupt() {
    for (const fault of this.#faults.splice(0, 2)) {
      await this.#step(fault);
      await this.#randomSteps(4);
      await this.#step('repair the cluster');
    }
    await this.#step(this.#random.pick(tasks));
  }

  /** Plays the matches that later changes have added or reopened. */
  async #finishSeason() {
    const { competitions, list } = this.#league;
    if (competitions.some(key => !list(key).complete || list(key).fixtures.some(isOpen)))
      await this.#step('play all remaining matches');
  }

  /** @param {number} until How many steps the league must have had before the remaining matches are played. */
  async #playSeason(until) {
    const random = this.#random;
    await this.#step('charge teams');
    if (!this.#league.now.cup.stages) await this.#step('create the cup');
    if ((await this.#step('draw a round')) && random.chance(0.2)) await this.#step('cancel a draw');
    if (random.chance(0.4)) await this.#step('plan a split');
    await this.#randomSteps(random.below(5), x => x.beforeSeason);
    await this.#playUntil(this.#leagueSteps + random.below(Math.max(1, until - this.#leagueSteps)));
    await this.#interrupt();
    await this.#playUntil(until);
    while (random.chance(0.3)) {
      await this.#step("play each team's first match");
      await this.#step('end a division early');
    }
    await this.#step('play all remaining matches');
    for (const name of random.sample(afterthoughts, 2)) await this.#step(name);
    await this.#randomSteps(3, x => x.afterSeason);
  }

  /** In most runs the secretary then notices a wrong result, undoes the start of the season, and starts it again. */
  async #startNextSeason() {
    const random = this.#random;
    await this.#finishSeason();
    if (!(await this.#step('start the next season')) || random.chance(0.3)) return;
    if (random.chance(0.5)) await this.#step('create the cup');
    await this.#randomSteps(random.below(3), x => x.beforeSeason);
    if (!(await this.#step('undo the start of the season'))) return;
    await this.#step('correct a result');
    await this.#finishSeason();
    await this.#step('start the next season');
  }

  /** Actions that need a prepared state. They come last, so that adding one does not change a seed's other steps. */
  async #playEpilogue() {
    await this.#step('apply to enter the league', { prefers: x => x === 'NEXT_SEASON' });
    await this.#step('approve an application');
    await this.#step('cancel an entry, and undo that');
    await this.#step('charge all teams');
    await this.#finishSeason();
    if (await this.#step('start the next season')) await this.#step("change last season's red cards");
    for (const name of Object.keys(linkedEntries)) await this.#step(name);
  }

  /** @param {number} count The number of the league's steps. A run can have a few more, so that its seasons end. */
  async play(count) {
    const closingSteps = 7;
    await this.#playSeason(Math.floor(count * 0.55));
    await this.#startNextSeason();
    await this.#playSeason(count - closingSteps);
    await this.#step('play all remaining matches');
    await this.#randomSteps(count - this.#leagueSteps, x => x.afterSeason);
    if (this.#run.setting.seed % epilogueInterval === 0) await this.#playEpilogue();
  }
}
