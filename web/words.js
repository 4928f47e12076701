// How numbers, days and names are written, in the language of the page.
import { localeOf, texts } from './language.js';

const dateParts = { day: 'numeric', month: 'short', timeZone: 'UTC' };
const dayParts = { ...dateParts, weekday: 'short' };
const minuteParts = { hour: '2-digit', minute: '2-digit' };

/** Formats are dear: each is made once for a language. */
const formats = new Map();
const formatOf = (kind, make) => {
  const key = localeOf() + kind;
  if (!formats.has(key)) formats.set(key, make(localeOf()));
  return formats.get(key);
};
const dates = (kind, parts) => formatOf(kind, x => new Intl.DateTimeFormat(x, parts));

export const number = x => formatOf('number', y => new Intl.NumberFormat(y)).format(x);

export const plural = (count, one, many = one + 's') =>
  `${number(count)} ${count === 1 ? one : many}`;

export const ordinal = n => texts.ordinal(n);

const dayIn = (kind, parts, text) => {
  const at = new Date(text + 'T00:00:00Z');
  return Number.isNaN(at.getTime()) ? text : dates(kind, parts).format(at);
};

/** A day of the catalogue, "2023-05-28". */
export const day = text => dayIn('day', { ...dayParts, year: 'numeric' }, text);

/** Nobody cares which day of the week it was. */
export const birthday = text => dayIn('birthday', { ...dateParts, year: 'numeric' }, text);

/** Without the year, where the season says it. */
export const dayOfSeason = text => dayIn('dayOfSeason', dayParts, text);

/** "May 2023" of "2023-05". */
export const month = text =>
  dayIn('month', { month: 'long', year: 'numeric', timeZone: 'UTC' }, text + '-01');

/** Where the reader is, as it stands on paper. */
export const today = () =>
  dates('today', { day: 'numeric', month: 'long', year: 'numeric' }).format(new Date());

export const timeOfDay = ms =>
  dates('clock', { ...minuteParts, second: '2-digit' }).format(new Date(ms));

/** Of today or another day, where the reader is. */
export const timeOfMinute = ms => dates('minutes', minuteParts).format(new Date(ms));

export const dayAndTime = ms => new Date(ms).toISOString().slice(0, 19).replace('T', ' ') + ' UTC';

/** Minor units of a currency. 64-bit numbers come as texts. */
export const money = amount => {
  if (!amount || !amount.currency) return '–';
  try {
    const format = new Intl.NumberFormat(localeOf(), {
      style: 'currency',
      currency: amount.currency
    });
    const digits = format.resolvedOptions().maximumFractionDigits;
    const value = Number(amount.minor_units) / 10 ** digits;
    return Math.abs(value) < 1e6
      ? format.format(value)
      : new Intl.NumberFormat(localeOf(), {
          style: 'currency',
          currency: amount.currency,
          notation: 'compact',
          maximumFractionDigits: 2
        }).format(value);
  } catch {
    return `${number(Number(amount.minor_units))} ${amount.currency}`;
  }
};

export const signed = n => (n > 0 ? '+' : n < 0 ? '−' : '') + Math.abs(n);

export const bytes = n => {
  const units = ['B', 'KiB', 'MiB', 'GiB', 'TiB'];
  let at = 0;
  for (; n >= 1024 && at < units.length - 1; ++at) n /= 1024;
  return `${n < 10 && at > 0 ? n.toFixed(1) : Math.round(n)} ${units[at]}`;
};

export const duration = ms => {
  const s = Math.floor(ms / 1000);
  if (s < 120) return `${s} s`;
  if (s < 7200) return `${Math.floor(s / 60)} min`;
  return s < 172800 ? `${Math.floor(s / 3600)} h` : `${Math.floor(s / 86400)} days`;
};

const ending = /\s+(FC|AFC|CF|SC|SV|AC)$/u;

/** "Arsenal" of "Arsenal FC": for where room is short. */
export const shortName = name => name.replace(ending, '').replace(/^(AFC|FC)\s+/u, '');

/** Three letters for a team: those of its words, or the first of its only word. */
export const initials = name => {
  const parts = shortName(name)
    .split(/[\s\-&.]+/u)
    .filter(x => x && x !== 'and');
  if (parts.length >= 3) return (parts[0][0] + parts[1][0] + parts[2][0]).toUpperCase();
  if (parts.length === 2) return (parts[0][0] + parts[1].slice(0, 2)).toUpperCase();
  return (parts[0] ?? '?').slice(0, 3).toUpperCase();
};

/** Whom a result was good for: W, D or L for the hosts, or for the visitors. */
export const outcome = (score, isHome) => {
  if (score.award === 'TO_NOBODY') return 'L';
  const won =
    score.award === 'TO_HOME' ? 1 : score.award === 'TO_AWAY' ? -1 : score.home - score.away;
  const mine = isHome ? won : -won;
  return mine > 0 ? 'W' : mine < 0 ? 'L' : 'D';
};

/** "Sunday League" of "Sunday League 2026/27": the season stands beside it. */
export const withoutSeason = name => name.replace(/\s+\d{4}[/-]\d{2,4}$/u, '');
