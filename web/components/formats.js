// Numbers and times in the language of the page.
import { localeOf } from './language.js';

const minuteParts = { hour: '2-digit', minute: '2-digit' };

/** Formats are dear: each is made once for a language. */
const formats = new Map();
const formatOf = (kind, make) => {
  const key = localeOf() + kind;
  if (!formats.has(key)) formats.set(key, make(localeOf()));
  return formats.get(key);
};
export const dates = (kind, parts) => formatOf(kind, x => new Intl.DateTimeFormat(x, parts));

export const number = x => formatOf('number', y => new Intl.NumberFormat(y)).format(x);

export const dayAndTime = ms =>
  dates('stamp', { weekday: 'short', day: 'numeric', month: 'short', ...minuteParts }).format(ms);

/** The time in "2026-09-05 15:00". */
export const timeOfMinute = text =>
  dates('minutes', { ...minuteParts, timeZone: 'UTC' }).format(new Date(text.replace(' ', 'T') + 'Z'));
