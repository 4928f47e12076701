// Which matches a closure of a ground or pitch keeps off.

const matchMinutes = 120;

/** From 1 for Monday to 7 for Sunday. */
export const weekdayOf = date => new Date(date).getUTCDay() || 7;

export const minutesOf = time => 60 * Number(time.slice(0, 2)) + Number(time.slice(3));

/** Whether a DateRange with `times` covers any part of a match. One without a kick-off time takes the whole day. */
export const isPrevented = ({ date, time }, { start, end, times: { weekdays, from_time } }) =>
  start <= date &&
  date <= end &&
  (weekdays.length === 0 || weekdays.includes(weekdayOf(date))) &&
  (!time || !from_time || minutesOf(time) + matchMinutes > minutesOf(from_time));
