// One match's offences, each at the tariff of its time, and the fines that are due for them now.
import { dayMs } from './dates.mjs';
import { teamsOf } from './matches.mjs';
import { resultDueMs } from './tariffs.mjs';

/**
 * @typedef {object} Facts What decides a match's fines.
 * @property {object} match
 * @property {string} [award] Of the result for which it is fined, even if that no longer counts.
 * @property {boolean} isAwaited It is scheduled, and has no result.
 * @property {object[]} cards Those that count.
 * @property {object} [reports] The pending reports.
 *
 * @typedef {{key: string, season: string, tariff: object, nowMs: number, isUndo?: boolean}} Terms
 */

/** The clubs get this long if an undo restores a deadline that has passed. */
const graceMs = dayMs;

const cardFine = (card, tariff) => (card.kind === 'YELLOW' ? tariff.yellow_card_fine : tariff.red_card_fine);
const isSendingOff = card => card.kind !== 'YELLOW';

function hasConceded({ match, award }, team) {
  const losers = { TO_HOME: [match.away], TO_AWAY: [match.home], TO_NOBODY: teamsOf(match) }[award] ?? [];
  return match.cause !== 'TEAM_WITHDREW' && losers.includes(team);
}

/** A ruling that changes this displaces the match's deadline or walkover, and its undo brings them back. */
const occasionOf = ({ match, award }) =>
  JSON.stringify([teamsOf(match), match.date, match.state, match.score, award, match.cause === 'TEAM_WITHDREW']);

/** One team's part in a match. */
class Side {
  /** @type {import('./fines.mjs').Fine | undefined} For the walkover that it has conceded, if that was fined. */
  walkover;
  /** One fine for each deadline that it has missed, the earliest date first. */
  lateFines = [];
  /** Each card that it has had, with its tariff, by ID. */
  cards = new Map();
  /** One fine for each sum that its cards have had. */
  cardFines = new Map();
  cardSum = 0;
  /** The match's date when the team, or the referee, last reported. */
  reportedFor = '';

  /** Only a card that adds to those of its class gets today's tariff. */
  addCards(cards, tariff) {
    for (const card of cards.filter(x => !this.cards.has(x.id))) {
      const isSpare = x => isSendingOff(x) === isSendingOff(card) && !cards.some(y => y.id === x.id);
      const spare = [...this.cards.values()].find(isSpare);
      this.cards.set(card.id, { ...card, amount: spare?.amount ?? cardFine(card, tariff) });
    }
  }

  /** The most that the treasurer has waived or dismissed of any fine for its cards. */
  get waived() {
    const waivedOf = ([sum, { state, amount }]) => (['WAIVED', 'DISMISSED'].includes(state) ? sum : sum - amount);
    return Math.max(0, ...[...this.cardFines].map(waivedOf));
  }
}

export class MatchFines {
  /** @type {Facts} */
  facts;
  /** @type {Map<string, Side>} By team. */
  #sides = new Map();
  /** When the result becomes late. 0 if no deadline is running. */
  #dueMs = 0;
  /** What each ruling has displaced, the newest last. */
  #displaced = [];
  /** @type {Terms} */
  #terms;

  #sideOf = team => this.#sides.get(team) ?? this.#sides.set(team, new Side()).get(team);

  #fine(team, offence, amount) {
    const [{ key, season, tariff }, { number, date }] = [this.#terms, this.facts.match];
    const state = amount === 0 ? 'DISMISSED' : tariff.propose_fines ? 'PROPOSED' : 'ISSUED';
    return { offence, state, amount, team, key, season, number, date };
  }

  /** A result was not late if the match turns out not to have been played by that date. */
  #lateFineOf(team) {
    const { match, award, isAwaited } = this.facts;
    const canBeLate = award ? award === 'BY_GOALS' : isAwaited;
    return canBeLate ? this.#sideOf(team).lateFines.find(x => match.date <= x.date) : undefined;
  }

  /** @returns {import('./fines.mjs').Fine[]} */
  get due() {
    return teamsOf(this.facts.match).flatMap(team => {
      const side = this.#sideOf(team);
      return [side.walkover, this.#lateFineOf(team), side.cardFines.get(side.cardSum)].filter(Boolean);
    });
  }

  noteReport(team) {
    this.#sideOf(team).reportedFor = this.facts.match.date;
  }

  /** Fines the teams that have not reported by the deadline, unless one club's report became the result before it. */
  followTime(nowMs) {
    const { match, reports } = this.facts;
    const enoughMs = Number(reports?.enough_ms ?? 0);
    if (this.#dueMs === 0 || this.#dueMs > nowMs || (enoughMs > 0 && enoughMs < this.#dueMs)) return;
    this.#dueMs = 0;
    for (const team of teamsOf(match).filter(x => this.#sideOf(x).reportedFor < match.date)) {
      const { lateFines } = this.#sideOf(team);
      lateFines.push(this.#fine(team, 'LATE_RESULT', this.#terms.tariff.late_result_fine));
      lateFines.sort((a, b) => a.date.localeCompare(b.date));
    }
  }

  /** A merger, or its undo, puts another key in a team's place. A play-off that is drawn again has other teams. */
  #followMergers(was, match) {
    for (const end of ['home', 'away'])
      if (!match.play_off && !teamsOf(match).includes(was[end])) this.#sides.set(match[end], this.#sideOf(was[end]));
  }

  /** Returns what an undo brings back, or else sets aside what the ruling displaces. */
  #followRuling(was) {
    if (occasionOf(was) === occasionOf(this.facts)) return undefined;
    const place = this.#displaced.findLastIndex(x => x.occasion === occasionOf(this.facts));
    if (this.#terms.isUndo && place >= 0) return this.#displaced.splice(place)[0];
    const walkovers = new Map([...this.#sides.values()].map(x => [x, x.walkover]));
    this.#displaced.push({ occasion: occasionOf(was), dueMs: this.#dueMs, walkovers });
    return undefined;
  }

  #followWalkover(team, hadConceded, restored) {
    const [side, amount] = [this.#sideOf(team), this.#terms.tariff.walkover_fine];
    if (!hasConceded(this.facts, team)) side.walkover = undefined;
    else if (restored) side.walkover = restored.walkovers.get(side);
    else if (!hadConceded && amount > 0) side.walkover = this.#fine(team, 'WALKOVER', amount);
  }

  #followCards(team) {
    const side = this.#sideOf(team);
    const cards = this.facts.cards.filter(x => this.#sides.get(x.team) === side);
    side.addCards(cards, this.#terms.tariff);
    const sum = (side.cardSum = cards.reduce((total, x) => total + side.cards.get(x.id).amount, 0));
    if (sum > 0 && !side.cardFines.has(sum))
      side.cardFines.set(sum, this.#fine(team, 'CARDS', Math.max(0, sum - side.waived)));
  }

  /** A deadline that has passed is not set, unless an undo restores it. A grace lasts while the deadline is the same. */
  #followDeadline(regularBefore, restored) {
    const [{ match, isAwaited }, { tariff, nowMs }] = [this.facts, this.#terms];
    const isFined = teamsOf(match).some(x => this.#lateFineOf(x));
    const regular = isAwaited && !isFined ? resultDueMs(match, tariff) : 0;
    const running = restored?.dueMs || this.#dueMs;
    const hasGrace = regular > 0 && running > regular && (restored?.dueMs > 0 || regular === regularBefore);
    if (hasGrace) this.#dueMs = running;
    else this.#dueMs = regular === running || regular > nowMs ? regular : 0;
    if (restored?.dueMs > 0 && this.#dueMs > 0 && this.#dueMs <= nowMs) this.#dueMs = nowMs + graceMs;
  }

  /**
   * @param {Facts} facts
   * @param {Terms} terms
   */
  follow(facts, terms) {
    const was = this.facts ?? { match: facts.match };
    const regularBefore = was.isAwaited ? resultDueMs(was.match, this.#terms.tariff) : 0;
    const conceded = teamsOf(was.match).flatMap(x => (hasConceded(was, x) ? [this.#sideOf(x)] : []));
    [this.facts, this.#terms] = [facts, terms];
    this.#followMergers(was.match, facts.match);
    const restored = this.#followRuling(was);
    for (const team of teamsOf(facts.match)) {
      this.#followWalkover(team, conceded.includes(this.#sideOf(team)), restored);
      this.#followCards(team);
    }
    this.#followDeadline(regularBefore, restored);
  }
}
