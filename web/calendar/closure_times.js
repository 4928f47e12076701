// The weekdays and the time to which a closure of a ground or pitch can be limited.
import { checkField, textField } from '../components/controls.js';
import { div, fieldset, legend, p } from '../components/elements.js';
import { weekdayNames } from '../signed_in/weekday_names.js';
import { texts } from './texts/calendar.js';

/** @typedef {Api.ClosureTimes | undefined} Times Undefined for a closure of whole dates. */

/**
 * The `times` field of a closure that is saved. It is left out if it limits nothing, because a
 * server refuses it until its upgrade is finished.
 * @param {Times} times
 * @returns {{times?: Api.ClosureTimes}}
 */
export const savedTimes = times => (times && (times.weekdays.length > 0 || times.from_time) ? { times } : {});

/**
 * Such as "Tuesday and Thursday from 18:00". Empty for a closure of whole dates.
 * @param {Times} times
 */
export function timesText(times) {
  const days = (times?.weekdays ?? []).map(x => weekdayNames()[x - 1]);
  const words = texts.closureTimes;
  return [days.length > 0 && words.every(days), times?.from_time && words.since(times.from_time)]
    .filter(Boolean)
    .join(' ');
}

/** @param {{name: string, times: Times, change: (times: Times) => void}} properties */
export function closureTimesFields({ name, times, change }) {
  const words = texts.closureTimes;
  const limit = checkField({
    label: words.limit,
    name: `${name}-limited`,
    value: Boolean(times),
    change: isLimited => change(isLimited ? { weekdays: [], from_time: '' } : undefined)
  });
  if (!times) return [limit];
  /**
   * @param {string} label
   * @param {number} weekday
   */
  const weekdayField = (label, weekday) => {
    const others = times.weekdays.filter(x => x !== weekday);
    return checkField({
      label,
      name: `${name}-weekday-${weekday}`,
      value: times.weekdays.includes(weekday),
      change: isClosed => change({ ...times, weekdays: isClosed ? [...others, weekday].sort() : others })
    });
  };
  return [
    limit,
    fieldset(
      { class: 'choices weekdays' },
      legend({}, words.weekdays),
      div({}, ...weekdayNames().map((x, i) => weekdayField(x, i + 1))),
      p({ class: 'quiet' }, words.weekdaysNote)
    ),
    textField({
      label: words.from,
      name: `${name}-from-time`,
      type: 'time',
      value: times.from_time,
      note: words.fromNote,
      change: from_time => change({ ...times, from_time })
    })
  ];
}
