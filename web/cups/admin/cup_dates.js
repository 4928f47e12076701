// Proposes the dates of a new cup's rounds.
import { grouped } from '../../fixtures/league_matches.js';
import { isOpen } from '../../shared/match_rules.js';
import { later } from '../../signed_in/weeks.js';
import { weekdayOf } from '../../calendar/season_dates.js';

const week = 7;
/** How many days ahead dates are looked for. A cup can be planned a year before its season starts. */
const horizonDays = 3 * 366;
const saturday = 6;
/** For a day on which the league has no kick-off time to go by. */
const usualKickOffs = { weekend: '14:00', midweek: '19:00' };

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
 * The kick-off to propose for a date, which may be empty. It is the calendar's for that weekday, or
 * else the most common among the season's matches on it. A weekend's time is never proposed in
 * midweek, or the other way round.
 * @param {Api.Calendar} calendar
 * @param {Api.Fixture[]} matches
 * @param {string} date
 */
export function kickOffOn({ days, midweek }, matches, date) {
  const all = [...days, ...midweek];
  const weekday = date ? weekdayOf(date) : days[0]?.weekday;
  const own = all.find(x => x.weekday === weekday)?.kick_offs[0];
  if (own || !weekday) return own ?? '';
  const times = grouped(
    matches.filter(x => x.date && x.time && weekdayOf(x.date) === weekday),
    x => x.time
  );
  const [common] = times.sort((x, y) => y[1].length - x[1].length);
  if (common) return common[0];
  const timed = all.filter(x => x.kick_offs.length > 0);
  if (timed.length === 0) return '';
  const partOf = day => (day >= saturday ? 'weekend' : 'midweek');
  return timed.find(x => partOf(x.weekday) === partOf(weekday))?.kick_offs[0] ?? usualKickOffs[partOf(weekday)];
}
