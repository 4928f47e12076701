// The fines that the rules call for, worked out from each change to matches, cards, tariffs and the date.
import { addDays } from './dates.mjs';
import { activeTeams, teamsOf } from './matches.mjs';
import { indexed } from './values.mjs';

/**
 * @typedef {object} Fine
 * @property {'CARDS' | 'WALKOVER' | 'LATE_RESULT' | 'MANUAL'} offence
 * @property {'PROPOSED' | 'DISMISSED' | 'ISSUED' | 'WAIVED'} state
 * @property {string} team
 * @property {number} amount
 * @property {string} [reason] Only a manual fine has one. The other fields describe a match.
 * @property {string} [key] The competition.
 * @property {string} [season]
 * @property {number} [number]
 * @property {string} [date]
 * @property {string} [opponents]
 */

export const fineFields = ['yellow_card_fine', 'red_card_fine', 'walkover_fine', 'late_result_fine'];

/** The part of a desk's rules that is about fines, with the documented defaults and plain amounts. */
export const tariffOf = (rules = {}) => ({
  ...Object.fromEntries(fineFields.map(x => [x, Number(rules[x]?.minor_units ?? 0)])),
  late_result_days: rules.late_result_days ?? 2,
  propose_fines: rules.propose_fines ?? false
});

/** The result for which a match is fined, even if it no longer counts. A merged duplicate's matches have none. */
function resultOf(match, { rules }) {
  if (rules.mergers.some(x => teamsOf(match).includes(x.duplicate))) return undefined;
  const keepsResult = match.cause === 'BRACKET_CHANGED' || (match.cause === 'FEWER_MEETINGS' && !match.abandoned_on);
  return match.score ?? (match.state === 'VOID' && keepsResult ? match.former_score : undefined);
}

/** What decides the fines of each match, by its number. */
function factsOf({ fixtures: list, desk }, before) {
  if (!list.teams) return {};
  const active = activeTeams(list);
  const [sheets, reports] = [desk.sheets, desk.reports].map(x => indexed(x ?? [], 'number'));
  // The matches of a team that leaves before the first result are not listed, but it still pays for their cards.
  const unlisted = Object.values(before)
    .filter(({ match }) => !teamsOf(match).every(x => active.includes(x)))
    .map(({ match }) => ({ ...match, state: 'VOID', score: undefined, former_score: undefined }));
  return indexed([...unlisted, ...list.fixtures], 'number', match => ({
    match,
    award: resultOf(match, list)?.award,
    isAwaited: match.state === 'SCHEDULED' && teamsOf(match).every(x => active.includes(x)),
    cards: sheets[match.number]?.cards ?? [],
    reports: reports[match.number]
  }));
}

/** A merger, or its undo, puts another key in a team's place, so its opponents identify it. */
function sideOf(match, { team, opponents }) {
  if (teamsOf(match).includes(opponents)) return match.home === opponents ? 'away' : 'home';
  return ['home', 'away'].find(x => match[x] === team);
}

const sidesOf = ({ home, away }) => [
  { team: home, opponents: away },
  { team: away, opponents: home }
];

function hasConceded(facts, side) {
  if (!facts || facts.match.cause === 'TEAM_WITHDREW') return false;
  const losers = { TO_HOME: ['away'], TO_AWAY: ['home'], TO_NOBODY: ['home', 'away'] }[facts.award] ?? [];
  return losers.includes(sideOf(facts.match, side));
}

/** The numbers of yellow cards and sendings-off. */
function cardsOf(facts, { opponents }) {
  const own = facts?.cards.filter(x => x.team !== opponents) ?? [];
  const yellow = own.filter(x => x.kind === 'YELLOW').length;
  return [yellow, own.length - yellow];
}

function hasCause(fine, facts) {
  if (!facts || fine.offence === 'CARDS') return Boolean(facts);
  if (fine.offence === 'WALKOVER') return hasConceded(facts, fine);
  return facts.match.date <= fine.date && (facts.award ? facts.award === 'BY_GOALS' : facts.isAwaited);
}

/** The first date on which a match's result is late. */
export const lateFrom = ({ date }, tariff) => addDays(date, 1 + tariff.late_result_days);

export class FineBook {
  /**
   * The fines whose cause stands. The list is replaced and never changed, so an earlier one can be compared with it.
   * @type {Fine[]}
   */
  fines = [];
  /** Each competition's season, as it was last seen. */
  #seen = new Map();

  add(fine) {
    this.fines = [...this.fines, fine];
  }

  cancel(isCancelled) {
    this.fines = this.fines.filter(x => !isCancelled(x));
  }

  #issue({ key, season, tariff }, { number, date }, side, offence, amount) {
    const state = tariff.propose_fines ? 'PROPOSED' : 'ISSUED';
    if (amount > 0) this.add({ offence, state, amount, key, season, number, date, ...side });
  }

  #finesOf({ key, season }, number, offence) {
    return this.fines.filter(x => x.key === key && x.season === season && x.number === number && x.offence === offence);
  }

  /** A team that reported is not late, and neither is its opponent if that one report became the result in time. */
  #fineLateResult(seen, { match, isAwaited, reports }, today) {
    if (!isAwaited || !match.date || this.#finesOf(seen, match.number, 'LATE_RESULT').length > 0) return;
    const from = lateFrom(match, seen.tariff);
    const enoughMs = Number(reports?.enough_ms ?? 0);
    if (from <= seen.today || from > today || reports?.referee || (enoughMs > 0 && enoughMs < Date.parse(from))) return;
    for (const side of sidesOf(match))
      if (!reports?.[sideOf(match, side)]) this.#issue(seen, match, side, 'LATE_RESULT', seen.tariff.late_result_fine);
  }

  /** Fines the results that have become late, in any season. Seasons after `season` have been removed. */
  followDate(season, today) {
    this.cancel(x => x.season > season);
    for (const [id, seen] of this.#seen) {
      if (seen.season > season) this.#seen.delete(id);
      else if (seen.today < today) for (const x of Object.values(seen.facts)) this.#fineLateResult(seen, x, today);
      seen.today = today;
    }
  }

  #followCards(seen, was, facts, side) {
    const [yellow, red] = cardsOf(facts, side);
    if (String([yellow, red]) === String(cardsOf(was, side))) return;
    const { match } = facts;
    const amount = yellow * seen.tariff.yellow_card_fine + red * seen.tariff.red_card_fine;
    const earlier = this.#finesOf(seen, match.number, 'CARDS').find(x => sideOf(match, x) === sideOf(match, side));
    if (earlier?.amount === amount) return;
    this.cancel(x => x === earlier);
    this.#issue(seen, match, side, 'CARDS', amount);
  }

  /** @param {{fixtures: object, desk: object}} reads One competition's. */
  followCompetition(key, season, today, reads) {
    const last = this.#seen.get(`${key} ${season}`);
    if (last?.reads.fixtures === reads.fixtures && last.reads.desk === reads.desk) return;
    const before = last?.facts ?? {};
    const seen = { key, season, today, reads, tariff: tariffOf(reads.desk.rules), facts: factsOf(reads, before) };
    this.#seen.set(`${key} ${season}`, seen);
    this.cancel(x => x.key === key && x.season === season && !hasCause(x, seen.facts[x.number]));
    for (const [number, facts] of Object.entries(seen.facts))
      for (const side of sidesOf(facts.match)) {
        if (hasConceded(facts, side) && !hasConceded(before[number], side))
          this.#issue(seen, facts.match, side, 'WALKOVER', seen.tariff.walkover_fine);
        if (facts.cards.length > 0 || before[number]?.cards.length > 0)
          this.#followCards(seen, before[number], facts, side);
      }
  }
}
