// The fines that the rules call for, worked out from each change to matches, cards, tariffs and the time.
import { MatchFines } from './match_fines.mjs';
import { activeTeams, teamsOf } from './matches.mjs';
import { tariffOf } from './tariffs.mjs';
import { indexed } from './values.mjs';

/**
 * @typedef {object} Fine
 * @property {'CARDS' | 'WALKOVER' | 'LATE_RESULT' | 'MANUAL'} offence
 * @property {'PROPOSED' | 'DISMISSED' | 'ISSUED' | 'WAIVED'} state It remains while the fine is not due.
 * @property {string} team
 * @property {number} amount
 * @property {string} [reason] Only a manual fine has one. The other fields describe a match.
 * @property {string} [key] The competition.
 * @property {string} [season]
 * @property {number} [number]
 * @property {string} [date]
 */

/** The result for which a match is fined, even if it no longer counts. A merged duplicate's matches have none. */
function resultOf(match, { rules }) {
  if (rules.mergers.some(x => teamsOf(match).includes(x.duplicate))) return undefined;
  const keepsResult = match.cause === 'BRACKET_CHANGED' || (match.cause === 'FEWER_MEETINGS' && !match.abandoned_on);
  return match.score ?? (match.state === 'VOID' && keepsResult ? match.former_score : undefined);
}

/**
 * @param {object[]} known The matches that have been seen before.
 * @returns {import('./match_fines.mjs').Facts[]}
 */
function factsOf({ fixtures: list, desk }, known) {
  const active = list.teams ? activeTeams(list) : [];
  const [sheets, reports] = [desk.sheets, desk.reports].map(x => indexed(x ?? [], 'number'));
  const isActive = match => teamsOf(match).every(x => active.includes(x));
  // The matches of a team that leaves before the first result are not listed, but it still pays for their cards.
  const stateOf = x => (isActive(x) || x.state === 'REMOVED' ? 'REMOVED' : 'VOID');
  const unlisted = known.map(x => ({ ...x, state: stateOf(x), score: undefined, former_score: undefined }));
  return Object.values(indexed([...unlisted, ...list.fixtures], 'number')).map(match => ({
    match,
    award: resultOf(match, list)?.award,
    isAwaited: match.state === 'SCHEDULED' && isActive(match),
    cards: match.state === 'REMOVED' ? [] : (sheets[match.number]?.cards ?? []),
    reports: reports[match.number]
  }));
}

export class FineBook {
  /** @type {Fine[]} */
  manual = [];
  /** @type {Map<string, {season: string, reads: object, matches: Map<number, MatchFines>}>} Each competition's season. */
  #seasons = new Map();
  #isUndo = false;
  /** @type {Fine[] | undefined} */
  #due;

  get #matches() {
    return [...this.#seasons.values()].flatMap(x => [...x.matches.values()]);
  }

  /** @returns {Fine[]} The fines whose cause stands. */
  get fines() {
    return [...this.manual, ...(this.#due ??= this.#matches.flatMap(x => x.due))];
  }

  /** Takes the changes that are read while `send` runs for an undo, which the reads alone do not show. */
  async duringUndo(send) {
    this.#isUndo = true;
    try {
      return await send();
    } finally {
      this.#isUndo = false;
    }
  }

  /** Records that teams have reported a match. The reads do not show a report that becomes the result. */
  noteReports(key, season, number, teams) {
    for (const team of teams) this.#seasons.get(`${key} ${season}`).matches.get(number).noteReport(team);
  }

  /** Fines the results that have become late, in any season. Seasons after `season` have been removed. */
  followTime(season, nowMs) {
    for (const [id, x] of this.#seasons) if (x.season > season) this.#seasons.delete(id);
    for (const match of this.#matches) match.followTime(nowMs);
    this.#due = undefined;
  }

  /** @param {{fixtures: object, desk: object}} reads One competition's. */
  followCompetition(key, season, nowMs, reads) {
    const { reads: last, matches = new Map() } = this.#seasons.get(`${key} ${season}`) ?? {};
    if (last?.fixtures === reads.fixtures && last.desk === reads.desk) return;
    this.#seasons.set(`${key} ${season}`, { season, reads, matches });
    const terms = { key, season, nowMs, tariff: tariffOf(reads.desk.rules), isUndo: this.#isUndo };
    const known = [...matches.values()].map(x => x.facts.match);
    for (const facts of factsOf(reads, known)) {
      const { number } = facts.match;
      if (!matches.has(number)) matches.set(number, new MatchFines());
      matches.get(number).follow(facts, terms);
    }
    this.#due = undefined;
  }
}
