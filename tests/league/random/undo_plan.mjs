// Chooses the steps of a short seed that is about undo: rounds in which one match gets a past, time passes or the
// tariff changes, and rulings on that match are made and undone.
import { actions } from './actions/all.mjs';
import { isOpen, teamsOf } from './model/matches.mjs';
import { weighted } from './plan.mjs';
import { Random } from './random.mjs';

/** A step tries further actions while they find nothing to act on. */
const maxChoices = 5;

/** What an undo could lose. */
const pastOfOpenMatch = {
  'report a score': 4,
  'dispute a report': 1,
  'appoint a referee, who answers': 4,
  'submit a line-up': 2,
  'ask to rearrange': 2,
  'award a match': 6,
  'enter a result': 3,
  "send a referee's report": 3,
  'postpone a match': 1,
  'undo any change': 3
};
const pastOfResult = {
  "report a match's cards": 5,
  'suspend a player': 2,
  'correct a result to a walkover': 2,
  'correct a result': 1,
  'remove a result': 2,
  'undo any change': 2
};

/** What makes today's terms differ from those of an earlier ruling. */
const changesOfTerms = {
  'let time pass': 5,
  'wait for the next match day': 2,
  'change the amounts of fines': 5,
  'change the terms of fines': 1,
  'change the rules for cards': 2
};
const treasurersWork = {
  'waive a fine': 3,
  'decide on proposed fines': 4,
  'write off a debt': 2,
  'record a payment': 2
};

const rulingsOnOpenMatch = {
  'enter a result': 3,
  'award a match': 3,
  'confirm a report': 3,
  "send a referee's report": 3,
  'postpone a match': 3,
  'move a match': 3,
  'answer a request': 12,
  'reverse a match': 1,
  'abandon a match': 1,
  'void a match': 1,
  'remove a match': 1,
  'withdraw a team': 2
};
const rulingsOnResult = {
  'remove a result': 5,
  'correct a result': 4,
  'correct a result to a walkover': 3,
  'overturn a tie': 1,
  'withdraw a team': 1
};

/** These leave no entry in the history that can be undone, or are seldom possible in so short a season. */
const leftOut = [
  'find new dates',
  'end a division early',
  "report a match's cards",
  'report a score',
  'dispute a report',
  'ask to rearrange',
  'cancel a draw',
  'move a team',
  'move a team back',
  'move a team into a vacancy',
  'import an export',
  'copy an export to a new league',
  'send requests without the right',
  "try to send the opponents' report"
];

export class UndoPlan {
  #run;
  #league;
  #random;
  /** The competition and number of the match that the round is about. */
  #focus;

  /** @param {import('./runner.mjs').Run} run */
  constructor(run) {
    this.#run = run;
    this.#league = run.league;
    this.#random = new Random(run.setting.seed, 'plan');
  }

  get #match() {
    return this.#focus && this.#league.match(this.#focus.key, this.#focus.number);
  }

  #step(action, undo = false) {
    const [match, key] = [this.#match, this.#focus?.key];
    const isMatch = x => x.number === match.number && (x.home ?? match.home) === match.home;
    const prefers = match && (x => x === key || isMatch(x) || teamsOf(match).includes(x.team ?? x));
    return this.#run.step({ number: (this.#run.steps.at(-1)?.number ?? 0) + 1, action, undo }, prefers);
  }

  async #oneOf(weights, undo) {
    for (const name of new Set(this.#random.sample(weighted(weights), maxChoices)))
      if ((await this.#step(name, undo)) !== undefined) return;
  }

  /** Only a match that is due can be reported, and only one that is still to come can get a late result. */
  #chooseMatch() {
    const [{ competitions, matches, today }, random] = [this.#league, this.#random];
    const keys = competitions.filter(x => matches(x).some(isOpen));
    if (keys.length === 0) return;
    const key = random.pick(keys);
    const distance = x => Math.abs(Date.parse(x.date || today) - Date.parse(today));
    const nearest = matches(key)
      .filter(isOpen)
      .sort((a, b) => distance(a) - distance(b));
    this.#focus = { key, number: random.pick(nearest.slice(0, 4)).number };
  }

  async #playRound() {
    const random = this.#random;
    if (!this.#match || random.chance(0.5)) this.#chooseMatch();
    for (let i = 1 + random.below(2); i > 0; --i)
      await this.#oneOf(this.#match?.score ? pastOfResult : pastOfOpenMatch);
    await this.#oneOf(changesOfTerms);
    if (random.chance(0.5)) await this.#oneOf(treasurersWork);
    for (let i = 0; i < 2; ++i) await this.#oneOf(this.#match?.score ? rulingsOnResult : rulingsOnOpenMatch, true);
    const others = Object.entries(actions).filter(([name, x]) => !x.isCompound && !leftOut.includes(name));
    await this.#oneOf(Object.fromEntries(others.map(([name]) => [name, 1])), true);
  }

  /** @param {number} count The number of steps. The last round is finished, so a run can have a few more. */
  async play(count) {
    if (this.#random.chance(0.5)) {
      await this.#step('create the cup');
      await this.#step('draw a round');
    }
    for (let round = 0; round < count && this.#run.steps.length < count; ++round) await this.#playRound();
  }
}
