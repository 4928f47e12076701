// Fields for lists of dates and of match days.
import { action, buttonRow, pair, selectField, textField } from '../components/controls.js';
import { div } from '../components/elements.js';
import { weekdayNames } from '../signed_in/weekday_names.js';
import { publishedText, removable, replaced, without } from '../signed_in/setup_pieces.js';
import { texts } from './texts/calendar.js';

export const noDates = /** @type {Api.DateRange} */ ({ start: '', end: '', reason: '' });

/** @typedef {(range: any, set: (range: any) => void, name: string) => any} MoreFields */

/**
 * A list of DateRange. A range that was added has to be filled in or removed.
 * @param {{name: string, ranges: Api.DateRange[], change: (ranges: Api.DateRange[]) => void, add: string,
 *   hasReason?: boolean, fewest?: number, above?: MoreFields, below?: MoreFields}} properties
 *   `add` is the text of the button. `above` and `below` give further fields beside each range's dates.
 */
export function dateRanges({ name, ranges, change, add, hasReason = false, fewest = 0, above, below }) {
  /** @param {Api.DateRange} range */
  const row = (range, i) => {
    const field = (part, more) =>
      textField({
        name: `${name}-${i}-${part}`,
        value: range[part],
        change: value => change(replaced(ranges, i, { ...range, [part]: value })),
        ...more
      });
    /** @param {MoreFields} [fields] */
    const further = fields => fields?.(range, x => change(replaced(ranges, i, x)), `${name}-${i}`);
    return removable(
      range.reason || texts.theseDates,
      ranges.length > fewest && (() => change(without(ranges, i))),
      further(above),
      pair(
        field('start', { label: texts.from, type: 'date', required: true }),
        field('end', { label: texts.to, type: 'date', min: range.start })
      ),
      further(below),
      hasReason && field('reason', { label: texts.reason, maxlength: 100, note: publishedText() })
    );
  };
  return div(
    { class: 'stack' },
    ...ranges.map(row),
    buttonRow(action(add, () => change([...ranges, noDates]), 'small'))
  );
}

/**
 * One MatchDay: its weekday and its kick-off times.
 * @param {{name: string, day: Api.MatchDay, change: (day: Api.MatchDay) => void}} properties
 */
export function matchDay({ name, day, change }) {
  const times = day.kick_offs.length ? day.kick_offs : [''];
  const setTimes = kick_offs => change({ ...day, kick_offs: kick_offs.join() ? kick_offs : [] });
  const time = (i, label) =>
    textField({
      label,
      name: `${name}-time-${i}`,
      type: 'time',
      // Leagues that never had kick-off times can go on without them.
      required: times.length > 1,
      value: times[i],
      change: value => setTimes(replaced(times, i, value))
    });
  const other = i => removable(texts.otherKickOff, () => setTimes(without(times, i)), time(i, texts.otherKickOff));
  return [
    pair(
      selectField({
        label: texts.day,
        name: `${name}-weekday`,
        value: String(day.weekday),
        options: weekdayNames().map((x, i) => [String(i + 1), x]),
        change: value => change({ ...day, weekday: Number(value) })
      }),
      time(0, texts.kickOff)
    ),
    ...times.slice(1).map((_, i) => other(i + 1)),
    buttonRow(action(texts.addKickOff, () => setTimes([...times, '']), 'small'))
  ];
}

/**
 * A list of MatchDay.
 * @param {{name: string, days: Api.MatchDay[], change: (days: Api.MatchDay[]) => void, add: string,
 *   usual: Api.MatchDay,
 *   fewest?: number}} properties `usual` is the day that the button adds, unless the list has it.
 */
export function matchDays({ name, days, change, add, usual, fewest = 0 }) {
  const weekday = [usual.weekday, 7, 6, 3, 2, 4, 1, 5].find(x => days.every(y => y.weekday !== x));
  return div(
    { class: 'stack' },
    ...days.map((day, i) =>
      removable(
        weekdayNames()[day.weekday - 1],
        days.length > fewest && (() => change(without(days, i))),
        ...matchDay({ name: `${name}-${i}`, day, change: x => change(replaced(days, i, x)) })
      )
    ),
    weekday && buttonRow(action(add, () => change([...days, { ...usual, weekday }]), 'small'))
  );
}
