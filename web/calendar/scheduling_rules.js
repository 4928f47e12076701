// The scheduling rules of a calendar, as fields.
import { action, buttonRow, checkField, selectField } from '../components/controls.js';
import { div, fieldset, legend } from '../components/elements.js';
import { dateRanges, matchDay, noDates } from './date_fields.js';
import { replaced, teamChooser, without } from '../signed_in/setup_pieces.js';
import { texts } from './texts/calendar.js';

/** @import { TeamChoice } from '../signed_in/setup_pieces.js' */

const hasDates = kind => !['ALTERNATE_AT_HOME', 'HOME_DAY'].includes(kind);

/** How many teams a rule of this kind needs. */
export const fewestTeams = kind => (['ALTERNATE_AT_HOME', 'MATCH_ON'].includes(kind) ? 2 : 1);

/**
 * A rule of another kind keeps what both kinds have.
 * @param {Api.SchedulingRule} rule
 * @param {Api.MatchDay} usualDay
 */
const ofKind = (rule, kind, usualDay) => ({
  kind,
  teams: kind === 'MATCH_ON' ? rule.teams.slice(0, 2) : rule.teams.filter(Boolean),
  dates: hasDates(kind) ? (rule.dates.length ? rule.dates : [noDates]) : [],
  home_day: kind === 'HOME_DAY' ? usualDay : undefined,
  preference: rule.preference
});

/**
 * @param {string} name
 * @param {string} title
 * @param {Api.SchedulingRule} rule
 * @param {TeamChoice[]} teams
 * @param {(...values: any[]) => any} change
 */
function teamFields(name, title, rule, teams, change) {
  if (rule.kind !== 'MATCH_ON')
    return teamChooser({
      name: `${name}-teams`,
      of: title,
      teams,
      chosen: rule.teams,
      fewest: fewestTeams(rule.kind),
      change
    });
  const both = [rule.teams[0] ?? '', rule.teams[1] ?? ''];
  return [texts.homeTeam, texts.awayTeam].map((label, i) =>
    selectField({
      label,
      name: `${name}-team-${i}`,
      required: true,
      value: both[i],
      options: [['', texts.choose], ...teams.filter(x => x.id !== both[1 - i]).map(x => [x.id, x.name])],
      change: id => change(replaced(both, i, id))
    })
  );
}

/**
 * @param {{rules: Api.SchedulingRule[], teams: import('../signed_in/setup_pieces.js').TeamChoice[],
 *   usualDay: Api.MatchDay,
 *   change: (rules: Api.SchedulingRule[]) => void}} properties
 */
export function schedulingRules({ rules, teams, usualDay, change }) {
  /** @param {Api.SchedulingRule} rule */
  const fields = (rule, i) => {
    const name = `rule-${i}`;
    /**
     * @param {{kind?: any, teams?: string[], dates?: Api.DateRange[], home_day?: Api.MatchDay,
     *   preference?: boolean}} part
     */
    const set = part => change(replaced(rules, i, { ...rule, ...part }));
    return fieldset(
      { class: 'group' },
      legend({}, texts.rule(i + 1)),
      selectField({
        label: texts.ruleKind,
        name: `${name}-kind`,
        value: rule.kind,
        options: Object.entries(texts.kinds),
        change: kind => set(ofKind(rule, kind, usualDay))
      }),
      teamFields(name, texts.rule(i + 1), rule, teams, x => set({ teams: x })),
      hasDates(rule.kind) &&
        dateRanges({
          name,
          ranges: rule.dates,
          add: texts.addDates,
          fewest: 1,
          change: dates => set({ dates })
        }),
      rule.kind === 'HOME_DAY' && matchDay({ name, day: rule.home_day, change: home_day => set({ home_day }) }),
      checkField({
        label: texts.preference,
        name: `${name}-preference`,
        value: rule.preference,
        change: preference => set({ preference })
      }),
      action(texts.removeRule, () => change(without(rules, i)), 'small')
    );
  };
  /** @type {any} */
  const added = { kind: 'TEAM_UNAVAILABLE', teams: [], dates: [noDates], preference: false };
  return div(
    { class: 'stack' },
    ...rules.map(fields),
    buttonRow(action(texts.addRule, () => change([...rules, added]), 'small'))
  );
}
