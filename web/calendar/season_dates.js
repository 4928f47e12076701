// Proposes the calendar of a new league.
import { later, today } from '../signed_in/weeks.js';
import { weekdayNames } from '../signed_in/weekday_names.js';
import { texts } from './texts/calendar.js';

const week = 7;
const saturday = 6;
const sunday = 7;

/** 1 for Monday to 7 for Sunday. */
export const weekdayOf = date => new Date(date + 'T00:00:00Z').getUTCDay() || sunday;

const onOrAfter = (date, weekday) => later(date, (weekday - weekdayOf(date) + week) % week);

/** The weekday, from 1, that a league's name mentions; 0 for none. */
const weekdayIn = (name, weekdays) => weekdays.findIndex(x => name.toLowerCase().includes(x.toLowerCase())) + 1;

/**
 * "2026-27" for a season that runs into the next year, else "2026".
 * @param {Api.Calendar} calendar
 */
export function seasonOf({ start, end }) {
  const year = start.slice(0, 4);
  return end.slice(0, 4) > year ? `${year}-${String(Number(year) + 1).slice(2)}` : year;
}

/** The rounds that a division needs. */
export const roundsNeeded = (teams, meetings) => (teams % 2 ? teams : teams - 1) * meetings;

/** The next match day, or the first one of September while that is to come. */
function usualStart(weekday) {
  const now = today();
  const september = `${now.slice(0, 4)}-09-01`;
  return onOrAfter(now < september && now.slice(5) >= '03' ? september : later(now, 1), weekday);
}

/** Leaves room for postponed matches; a season that starts in autumn lasts until April. */
function usualEnd(start, rounds) {
  const spareWeeks = 4 + Math.ceil(rounds / 4);
  const enough = later(start, week * (rounds + spareWeeks));
  const april = onOrAfter(`${Number(start.slice(0, 4)) + 1}-04-24`, weekdayOf(start));
  const month = start.slice(5, 7);
  return month >= '07' && month <= '10' && april > enough ? april : enough;
}

function winterBreaks(start, end) {
  const year = Number(start.slice(0, 4));
  const pause = { start: `${year}-12-20`, end: `${year + 1}-01-03`, reason: texts.winterBreak };
  return start < pause.start && pause.end < end ? [pause] : [];
}

/**
 * A new league's calendar. What the user has not entered follows from what they have.
 * @param {string} name A "Sunday League" plays on Sunday mornings.
 * @param {number} rounds
 * @param {Record<string, any>} entered Fields of a Calendar.
 */
export function usualCalendar(name, rounds, entered) {
  const named = weekdayIn(name, weekdayNames()) || weekdayIn(name, weekdayNames('en'));
  const weekday = entered.days?.[0].weekday ?? (entered.start ? weekdayOf(entered.start) : named || saturday);
  const start = entered.start || usualStart(weekday);
  const end = entered.end || usualEnd(start, rounds);
  const kickOff = { [saturday]: '15:00', [sunday]: '10:30' }[weekday] ?? '19:30';
  return {
    start,
    end,
    days: [{ weekday, kick_offs: [kickOff] }],
    closed: winterBreaks(start, end),
    midweek: [],
    division_days: [],
    rules: [],
    match_minutes: 0,
    ...entered
  };
}
