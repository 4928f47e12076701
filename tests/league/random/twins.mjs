// Properties that compare two leagues. The second plays the steps of the first, with a difference that must not matter.
import { enterSeason, outcomeOf } from './actions/detours.mjs';
import { invariant } from './findings.mjs';
import { counters, debtsOf, restorable } from './model/undo.mjs';
import { differences, listDifferences } from './model/values.mjs';
import { Plan } from './plan.mjs';
import { Random } from './random.mjs';
import { Run, settingOf } from './runner.mjs';

const orderDoesNotMatter = invariant('a twin that gets the results in another order and with mistakes ends the same');
const loadedContinues = invariant('a twin that is downloaded and loaded continues the same');
const undoLeavesNoTrace = invariant('a twin that never had an undone action continues the same');

/** The twins' clocks differ by some seconds, and the IDs of applications and transfers are random. */
const accidents = ['application', 'transfer', 'reported_ms', 'enough_ms', 'until_ms', 'confirmed_ms', 'expires_ms'];

/** Remembers the reads around each step. */
class RecordedRun extends Run {
  /** @type {Map<number, object>} By the step's number. */
  reads = new Map();

  constructor(setting, coverage, excluded = []) {
    super(setting, coverage);
    this.excluded = excluded;
  }

  async step(step, prefers) {
    if (this.excluded.includes(step.action)) return undefined;
    const before = this.league.now;
    const isAccepted = await super.step(step, prefers);
    const { now: after, competitions } = this.league;
    this.reads.set(step.number, { before, between: this.readsBeforeUndo, after, competitions });
    return isAccepted;
  }
}

/** Plays a twin, unless the first league is broken already. */
async function playBoth(first, playFirst, playTwin) {
  const outcome = await first.play(playFirst);
  if (outcome.broken.length > 0) return outcome;
  const twin = new Run(first.setting, first.league.coverage);
  return twin.play(() => playTwin(twin));
}

/** Replays a step, after which the twin's reads must be those of the first league. */
async function follow(first, twin, step, name, differencesOf) {
  const { league } = twin;
  await twin.step(step);
  await league.check(name, () => differencesOf(first.reads.get(step.number).after, league.now, league.competitions));
  twin.stopIfBroken();
}

function checkOrder(setting, { coverage }) {
  const first = new Run(setting, coverage);
  const play = async (run, mistakes) => {
    for (const [i, action] of ['create the cup', 'draw a round'].entries()) await run.step({ number: i + 1, action });
    Object.assign(run.league, { step: 3, action: 'enter most results', random: new Random(setting.seed, 3) });
    await enterSeason(run.league, mistakes);
  };
  const outcome = ({ league }) => outcomeOf(league, league.competitions);
  return playBoth(
    first,
    () => play(first),
    async twin => {
      await play(twin, new Random(setting.seed, 'mistakes'));
      await twin.league.check(orderDoesNotMatter, () => differences(outcome(first), outcome(twin), ['revision']));
    }
  );
}

function checkLoading(setting, { coverage, steps }) {
  // The link in an applicant's email works only on the server that sent it.
  const first = new RecordedRun(setting, coverage, ['withdraw an application']);
  // Proposals that arise at the same moment are numbered in any order.
  const comparable = now => ({ ...now, money: debtsOf(now.money) });
  const historyOf = async ({ league }) => (await league.history(200)).map(x => `${x.state}: ${x.text}`);
  let history;
  return playBoth(
    first,
    async () => {
      await new Plan(first).play(steps);
      history = await historyOf(first);
    },
    async twin => {
      const count = 5 + new Random(setting.seed, 'load').below(Math.floor(first.steps.length / 2));
      for (const step of first.steps.slice(0, count)) await twin.step(step);
      await twin.step({ number: twin.league.step, action: 'download and upload' });
      for (const step of first.steps.slice(count))
        await follow(first, twin, step, loadedContinues, (a, b) =>
          differences(comparable(a), comparable(b), accidents)
        );
      await twin.league.check(loadedContinues, async () => listDifferences(history, await historyOf(twin)));
    }
  );
}

/** An undone action uses up the numbers of its proposed fines and the IDs of its cards, so later ones differ. */
function visibleDifferences(a, b, competitions) {
  const comparable = now => ({ ...restorable(now, competitions), money: debtsOf(now.money), live: now.live });
  return differences(comparable(a), comparable(b), [...counters, ...accidents, 'id']);
}

/** Whether nothing shows that an action was done and undone. An added match uses up its number, even if it is removed. */
function seemsTraceless({ before, between, after, competitions }) {
  const numbers = (now, key) => now[key].fixtures.fixtures.map(x => x.number);
  const addsMatch = key => numbers(between, key).some(x => !numbers(before, key).includes(x));
  return !competitions.some(addsMatch) && visibleDifferences(before, after, competitions).length === 0;
}

function checkUndoing(setting, { coverage, steps }) {
  // These choose from the history, which lists the undone actions.
  const first = new RecordedRun(setting, coverage, ['undo any change', 'undo a correction', 'undo a withdrawal']);
  return playBoth(
    first,
    () => new Plan(first, { undoChance: 0.6 }).play(steps),
    async twin => {
      let hasOmitted = false;
      for (const step of first.steps) {
        if (step.undo && seemsTraceless(first.reads.get(step.number))) hasOmitted = true;
        else if (hasOmitted) await follow(first, twin, step, undoLeavesNoTrace, visibleDifferences);
        else await twin.step(step);
      }
    }
  );
}

const properties = { order: checkOrder, load: checkLoading, undo: checkUndoing };

export const twinProperties = Object.keys(properties);

/**
 * Plays a seed and its twin, both on `touchline front`.
 * @param {string} property One of `twinProperties`.
 * @param {number} seed
 * @param {{steps: number, coverage: import('./findings.mjs').Coverage}} options
 * @returns {Promise<import('./runner.mjs').Outcome>}
 */
export function playTwins(property, seed, options) {
  return properties[property]({ ...settingOf(seed), server: 'front' }, options);
}
