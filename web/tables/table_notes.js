// The footnotes of a table: deductions with their reasons, halving, ties and deciders.
import { a, li, span, ul } from '../components/elements.js';
import { texts } from '../components/language.js';
import { phraseText } from '../components/phrases.js';
import { leagueEntry } from '../shared/league_data.js';
import { hasShootout, isByGoals } from '../shared/match_rules.js';
import { toLeague } from '../shared/route.js';
import { decisiveTies } from '../shared/table_positions.js';
import { birthday, goalsText } from '../shared/words.js';
import { isolated } from '../shared/text_direction.js';

/**
 * A node of an earlier release sends only the sum.
 * @param {Api.Standing} row
 * @returns {(Pick<Api.Adjustment, 'points'> & Partial<Api.Adjustment>)[]}
 */
const adjustmentsOf = row =>
  row.adjustments?.length ? row.adjustments : row.deducted > 0 ? [{ points: -row.deducted }] : [];

/**
 * The letter that leads from each team with a deduction or an award to its footnote.
 * @param {Api.Standing[]} rows
 * @returns {Map<string, string>} By the team's key.
 */
export const footnoteMarks = rows =>
  new Map(
    rows
      .filter(x => adjustmentsOf(x).length > 0)
      .map((x, i) => [x.team, String.fromCharCode(97 + (i % 26)).repeat(1 + Math.floor(i / 26))])
  );

/** @param {Pick<Api.Adjustment, 'points'> & Partial<Api.Adjustment>} adjustment */
const adjustmentText = ({ points, date, reason }) =>
  texts.table.notes.adjusted(Math.abs(points), points < 0, date && birthday(date)) + (reason ? `: ${reason}` : '');

/**
 * @param {Map<string, string>} names
 * @param {Api.Fixture} match
 */
function deciderNote(where, names, match) {
  const { shootout_home, shootout_away } = match.score;
  const how = hasShootout(match.score)
    ? texts.match.penalties(shootout_home, shootout_away)
    : !isByGoals(match.score) && texts.match.awarded;
  const result = `${isolated(names.get(match.home) ?? match.home)} ${goalsText(match.score)} ${isolated(names.get(match.away) ?? match.away)}`;
  return [
    texts.table.notes.decider,
    a({ href: toLeague(where, 'match', String(match.number)) }, result + (how ? ` (${how})` : ''))
  ];
}

/**
 * Why the marks differ from the positions.
 * @param {any} where
 * @param {Map<string, string>} names
 * @param {Api.PromotionMarks} promotion
 * @param {boolean} isComplete
 */
function promotionNotes(where, names, { barred, promoted, qualifiers, shared_cup }, isComplete) {
  const words = texts.table.notes;
  const named = teams => teams.map(x => names.get(x) ?? x);
  const winners = promoted.filter(x => qualifiers.includes(x));
  const hasCup = isComplete && leagueEntry(shared_cup)?.seasons.includes(where.season);
  return [
    barred.length > 0 && words.barred(named(barred)),
    winners.length > 0 && words.throughPlayOffs(named(winners)),
    hasCup && a({ href: toLeague({ league: shared_cup, season: where.season }, 'fixtures') }, words.sharedPlayOff)
  ];
}

/**
 * @param {{where: any, data: Api.LeagueTable, season?: Api.FixtureList, stayed: string[]}} known `data` is the table,
 *   `season` the fixtures, and `stayed` has the teams that did not move although their position says so.
 */
export function tableNotes({ where, data, season, stayed }) {
  const words = texts.table.notes;
  const marks = footnoteMarks(data.rows);
  const names = new Map((season?.teams ?? []).map(x => [x.team, x.name]));
  const split = season?.rules?.split;
  const isSplit = data.rows.some(x => x.group);
  const { shootout_win, shootout_loss } = data.points ?? {};
  const notes = [
    ...data.rows
      .filter(x => marks.has(x.team))
      .map(x => [
        span({ class: 'footnote-mark' }, marks.get(x.team)),
        ` ${x.name}: ${adjustmentsOf(x).map(adjustmentText).join('; ')}`
      ]),
    data.rows.some(x => x.halved > 0) && words.halved(Boolean(split?.rounded_up)),
    split && !isSplit && !data.complete && words.willSplit(split.sizes),
    shootout_win > 0 && words.shootOuts(shootout_win, shootout_loss),
    ...(data.points?.bonuses ?? []).map(x => words.bonus(x.points, words.bonuses[x.kind](x.goals))),
    ...(data.complete ? decisiveTies(data, season) : []).map(x => words.tied(x.rows.map(row => row.name))),
    ...(season?.fixtures ?? []).filter(x => x.decider && x.score).map(x => deciderNote(where, names, x)),
    ...(season?.promotion && data.results > 0 ? promotionNotes(where, names, season.promotion, data.complete) : []),
    stayed.length > 0 && words.stayed(stayed.map(x => names.get(x) ?? x)),
    data.phrase ? phraseText(data.phrase) : data.note && span({ lang: 'en' }, data.note)
  ].filter(Boolean);
  return notes.length > 0 && ul({ class: 'table-notes', key: 'notes' }, ...notes.map((x, i) => li({ key: i }, x)));
}
