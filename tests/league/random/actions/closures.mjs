// Closures that apply only on some weekdays, or from a time of day.
import { invariant } from '../findings.mjs';
import { leaguePath } from '../league.mjs';
import { isPrevented, minutesOf, weekdayOf } from '../model/closures.mjs';
import { addDays } from '../model/dates.mjs';
import { describe } from '../model/matches.mjs';
import { differences } from '../model/values.mjs';
import { clashesOf, everyMatch, isAtRec, rearrange, rec } from './schedule.mjs';

const closuresClash = invariant('exactly the matches that a closure prevents are reported');
const closedTimesAreFree = invariant('no match stays in the closed hours of a ground');

const timeOf = minutes => [Math.floor(minutes / 60), minutes % 60].map(x => String(x).padStart(2, '0')).join(':');

/** Replaces The Rec's closures with one around a match, which it may just miss, and finds new dates. */
async function closeAtTimes(league) {
  const { random } = league;
  const dueAtRec = () =>
    everyMatch(league).filter(x => x.state === 'SCHEDULED' && x.date > league.today && isAtRec(league, x.key, x));
  const { date, time } = random.pick(dueAtRec());
  const weekdays = random.pick([[], [weekdayOf(date)], [weekdayOf(addDays(date, 1))]]);
  const closing = Math.min(minutesOf(time || '15:00') + random.pick([0, 119, 120]), 23 * 60);
  const times = { weekdays, from_time: random.chance(0.7) ? timeOf(closing) : '' };
  const closure = { start: date, end: addDays(date, 14), times };
  const ground = { closed: [closure], closed_pitches: [] };
  if (!(await league.sendValid('PATCH', `${leaguePath}/grounds/${rec}`, { ground })).ok) return false;
  const prevented = () => dueAtRec().flatMap(x => (isPrevented(x, closure) ? [describe(x)] : []));
  const isReported = x => clashesOf(league, x).some(y => y.kind === 'GROUND_CLOSED' && y.subject === 'The Rec');
  await league.check(closuresClash, () => differences(prevented(), dueAtRec().filter(isReported).map(describe)));
  const plan = await rearrange(league);
  // The proposal lists the matches for which it found no date.
  if (plan?.problems.length === 0) await league.check(closedTimesAreFree, prevented);
  return true;
}

export const actions = {
  'close a ground at some times': { weight: 2, isCompound: true, run: closeAtTimes }
};
