// Proposes the dates of a new cup's rounds.
import { isOpen } from '../../shared/match_rules.js';
import { later } from '../../signed_in/weeks.js';
import { weekdayOf } from '../../calendar/season_dates.js';

const week = 7;
/** How many days ahead dates are looked for. */
const horizonDays = 400;

/**
 * @param {Api.DateRange[]} ranges
 * @param {string} date
 */
const isWithin = (ranges, date) => ranges.some(x => x.start <= date && date <= (x.end || x.start));

/** `count` of the dates, evenly spread, always including the last. */
function spread(dates, count) {
  if (count >= dates.length) return dates;
  const at = i => (count === 1 ? dates.length - 1 : Math.round((i * (dates.length - 1)) / (count - 1)));
  return Array.from({ length: count }, (_, i) => dates[at(i)]);
}

/**
 * The calendar's reserved cup dates come first, then match days on which none of the cup's teams
 * plays, then such midweek days, then the weeks after the season. No date displaces a league match,
 * because once the free dates are used up, that match would have nowhere to go.
 * @param {object} from
 * @param {Api.Calendar} from.calendar
 * @param {string[]} from.taken The dates of other cups' rounds.
 * @param {Api.Fixture[]} from.matches The matches that the cup's teams already have.
 * @param {string} from.after The day before the earliest date.
 * @param {number} count
 * @returns {string[]} In order.
 */
export function proposeDates({ calendar, taken, matches, after }, count) {
  const { days, midweek, closed, cup_dates: reserved = [], start, end } = calendar;
  const busy = new Set(matches.filter(isOpen).map(x => x.date));
  const isMatchDay = date =>
    days.length ? days.some(x => x.weekday === weekdayOf(date)) : weekdayOf(date) === weekdayOf(after);
  const ahead = Array.from({ length: horizonDays }, (_, i) => later(after, i + 1)).filter(x => !taken.includes(x));
  const isMidweek = date => midweek.some(x => x.weekday === weekdayOf(date));
  const free = ahead.filter(x => x >= start && !isWithin(closed, x) && !busy.has(x));
  // A reserved weekend or fortnight stands for its match days.
  /** @param {Api.DateRange} range */
  const ofRange = range => {
    const within = ahead.filter(x => isWithin([range], x));
    return within.some(isMatchDay) ? within.filter(isMatchDay) : within.slice(0, 1);
  };
  const inSeason = free.filter(x => x <= end);
  /** @type {string[]} */
  const chosen = [];
  const add = (dates, pick) =>
    chosen.push(...pick([...new Set(dates)].filter(x => !chosen.includes(x)).sort(), count - chosen.length));
  add(reserved.flatMap(ofRange), spread);
  add(inSeason.filter(isMatchDay), spread);
  add(inSeason.filter(isMidweek), spread);
  add(free.filter(isMatchDay), (dates, wanted) => dates.slice(0, wanted));
  chosen.sort();
  while (chosen.length < count) chosen.push(later(chosen.at(-1) ?? after, week));
  return chosen;
}

/**
 * The calendar's usual kick-off on a date's weekday, or else on its first match day. The date may be empty.
 * @param {Api.Calendar} calendar
 * @param {string} date
 */
export function kickOffOn({ days, midweek }, date) {
  const day = [...days, ...midweek].find(x => date && x.weekday === weekdayOf(date)) ?? days[0];
  return day?.kick_offs[0] ?? '';
}
