// Between a division's rules as the server has them and the values of the rules form.
import { usualMeetings } from '../shared/result_rules.js';

/** @param {Api.Split} [split] */
function carriedAt(split) {
  if (split?.points_halved) return split.rounded_up ? 'up' : 'down';
  return split?.section_results_only ? 'sections' : 'none';
}

/**
 * The values of the form. Numbers are texts, as they are typed.
 * @param {Api.SeasonRules} rules
 * @param {Api.LeagueTable} table The LeagueTable, which has the points and tie-breaks that are in force.
 * @param {number} teams
 */
export function valuesOf(rules, table, teams) {
  const { win, draw, loss, shootout_win, shootout_loss, bonuses } = table.points;
  const { split, results_stand_from } = rules;
  return {
    win: String(win),
    draw: String(draw),
    loss: String(loss),
    hasShootOuts: shootout_win > 0,
    shootout_win: String(shootout_win || Math.min(win, draw + 1)),
    shootout_loss: String(shootout_win ? shootout_loss : draw),
    bonuses: bonuses.map(x => ({ kind: x.kind, goals: String(x.goals), points: String(x.points) })),
    tieBreaks: table.tie_breaks,
    meetings: String(usualMeetings(rules)),
    hasSplit: Boolean(split),
    sizes: (split?.sizes ?? [Math.ceil(teams / 2), Math.floor(teams / 2)]).join(', '),
    splitMeetings: String(split?.meetings || 1),
    halving: carriedAt(split),
    start: split?.start ?? '',
    resultsStand: results_stand_from > 0,
    share: String(results_stand_from || 50)
  };
}

/** @typedef {ReturnType<typeof valuesOf>} RuleValues */

/**
 * The fields of SeasonRules that the form sets; `split` is null for none.
 * @param {RuleValues} x
 */
export const rulesOf = x => ({
  points: {
    win: Number(x.win),
    draw: Number(x.draw),
    loss: Number(x.loss),
    shootout_win: x.hasShootOuts ? Number(x.shootout_win) : 0,
    shootout_loss: x.hasShootOuts ? Number(x.shootout_loss) : 0,
    bonuses: x.bonuses.map(({ kind, goals, points }) => ({
      kind,
      goals: kind === 'CLEAN_SHEET' ? 0 : Number(goals),
      points: Number(points)
    }))
  },
  tie_breaks: x.tieBreaks,
  meetings: Number(x.meetings),
  results_stand_from: x.resultsStand ? Number(x.share) : 0,
  split: x.hasSplit
    ? {
        sizes: (x.sizes.match(/\d+/gu) ?? []).map(Number),
        meetings: Number(x.splitMeetings),
        points_halved: ['up', 'down'].includes(x.halving),
        rounded_up: x.halving === 'up',
        // A server refuses this field until its upgrade is finished.
        ...(x.halving === 'sections' ? { section_results_only: true } : {}),
        start: x.start
      }
    : null
});

/**
 * The fields of `wanted` that differ from `before`, both as `rulesOf` gives them.
 * @returns {Record<string, any>}
 */
export const differences = (before, wanted) =>
  Object.fromEntries(Object.entries(wanted).filter(([name, x]) => JSON.stringify(x) !== JSON.stringify(before[name])));

/**
 * The body of a season.update that sets these fields, and clears those that are null.
 * @param {Record<string, any>} changes
 */
export const updateOf = changes => ({
  rules: Object.fromEntries(Object.entries(changes).filter(([, x]) => x !== null)),
  mask: Object.keys(changes)
});
