// The fields of a season's calendar. Set-up, the Calendar page and the rollover put them in a form.
import { checkField, numberField, pair, textField } from '../components/controls.js';
import { details, div, fieldset, legend, p, summary } from '../components/elements.js';
import { dayOfSeason } from '../shared/words.js';
import { dateRanges, matchDays } from './date_fields.js';
import { schedulingRules } from './scheduling_rules.js';
import { texts } from './texts/calendar.js';

const midweekEvening = { weekday: 3, kick_offs: ['19:30'] };
const weekendAfternoon = { weekday: 6, kick_offs: ['15:00'] };
const usualMinutes = 120;

const folded = (title, ...children) => details({}, summary({}, title), div({ class: 'stack' }, ...children));

/**
 * @param {Api.Calendar} calendar
 * @param {{league: string, name: string}} division
 * @param {Api.MatchDay} usual
 * @param {(...values: any[]) => any} change
 */
function divisionDays(calendar, { league, name }, usual, change) {
  const own = calendar.division_days.find(x => x.league === league);
  const others = calendar.division_days.filter(x => x !== own);
  /** @param {Api.MatchDay[] | null} days */
  const set = days => change({ division_days: days ? [...others, { league, days }] : others });
  return div(
    { class: 'stack', key: league },
    checkField({
      label: texts.ownDays(name),
      name: `own-days-${league}`,
      value: own,
      change: isOn => set(isOn ? [usual] : null)
    }),
    own && matchDays({ name: league, days: own.days, add: texts.addDay, usual, fewest: 1, change: set })
  );
}

/**
 * @param {string} title
 * @param {Api.DateRange[]} ranges
 */
function rangesTitle(title, ranges) {
  /** @param {Api.DateRange} x */
  const dates = x => [x.start, x.end].filter(Boolean).map(dayOfSeason).join(' – ');
  const shown = ranges.filter(x => x.start).map(dates);
  if (shown.length > 2) return `${title} (${shown.length})`;
  return shown.length ? `${title}: ${shown.join('; ')}` : title;
}

/**
 * @param {object} properties
 * @param {Api.Calendar} properties.calendar
 * @param {(fields: object) => void} properties.change Gets the fields that change.
 * @param {import('../signed_in/setup_pieces.js').TeamChoice[]} properties.teams
 * @param {{league: string, name: string}[]} properties.divisions
 */
export function calendarFields({ calendar, change, teams, divisions }) {
  const usual = calendar.days[0] ?? weekendAfternoon;
  const date = (name, more) =>
    textField({
      label: texts[name],
      name,
      type: 'date',
      required: true,
      value: calendar[name],
      change: value => change({ [name]: value }),
      ...more
    });
  return div(
    { class: 'stack' },
    pair(date('start'), date('end', { min: calendar.start })),
    matchDays({
      name: 'day',
      days: calendar.days,
      add: texts.addDay,
      usual,
      fewest: 1,
      change: days => change({ days })
    }),
    folded(
      rangesTitle(texts.breaks, calendar.closed),
      dateRanges({
        name: 'break',
        ranges: calendar.closed,
        add: texts.addBreak,
        hasReason: true,
        change: closed => change({ closed })
      })
    ),
    folded(
      rangesTitle(texts.cupDates, calendar.cup_dates ?? []),
      p({ class: 'quiet' }, texts.cupDatesHelp),
      dateRanges({
        name: 'cup-date',
        ranges: calendar.cup_dates ?? [],
        add: texts.addCupDate,
        change: cup_dates => change({ cup_dates })
      })
    ),
    folded(
      texts.rules(calendar.rules.length),
      schedulingRules({
        rules: calendar.rules,
        teams,
        usualDay: usual,
        change: rules => change({ rules })
      })
    ),
    folded(
      texts.more,
      fieldset(
        { class: 'stack' },
        legend({}, texts.midweek),
        p({ class: 'quiet' }, texts.midweekHelp),
        matchDays({
          name: 'midweek',
          days: calendar.midweek,
          add: texts.addMidweek,
          usual: midweekEvening,
          change: midweek => change({ midweek })
        })
      ),
      divisions.length > 1 && divisions.map(x => divisionDays(calendar, x, usual, change)),
      numberField({
        label: texts.minutes,
        name: 'match_minutes',
        maxlength: 3,
        placeholder: String(usualMinutes),
        value: calendar.match_minutes || '',
        change: value => change({ match_minutes: Number(value.replace(/\D/gu, '')) })
      })
    )
  );
}

/**
 * A calendar without what it says about teams and divisions that the league no longer has.
 * @template {Pick<Api.Calendar, 'division_days' | 'rules'>} Calendar
 * @param {Calendar} calendar
 * @param {{id: string}[]} teams
 * @param {{league: string}[]} divisions
 * @returns {Calendar}
 */
export const withKnownTeams = (calendar, teams, divisions) => ({
  ...calendar,
  division_days: calendar.division_days.filter(x => divisions.some(y => y.league === x.league)),
  rules: calendar.rules.map(x => ({
    ...x,
    teams: x.teams.filter(id => (x.kind === 'MATCH_ON' && !id) || teams.some(y => y.id === id))
  }))
});
