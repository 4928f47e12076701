// Matches by the week in which they are played: the secretary's unit of work.
import { localDate } from '../shared/league_time.js';
import { isOpen } from '../shared/match_rules.js';

/** @import { LeagueMatch } from '../fixtures/league_matches.js' */

/** Today in the league's time zone: "2026-09-05". */
export const today = () => localDate(Date.now());

/** So many days later. */
export function later(date, days) {
  const at = new Date(date + 'T00:00:00Z');
  at.setUTCDate(at.getUTCDate() + days);
  return at.toISOString().slice(0, 10);
}

export const mondayOf = date => later(date, -((new Date(date + 'T00:00:00Z').getUTCDay() + 6) % 7));

/**
 * A postponed match belongs to the week in which it was missing.
 * @param {Api.Fixture} x
 */
export const dayOf = x => x.date || x.postponed_from;

/**
 * @template [T=any]
 * @typedef {{monday: string, first: string, last: string, items: T[]}} Week
 */

/**
 * The weeks that have matches, each with its matches by date and time.
 * @template {{match: Api.Fixture}} T
 * @param {T[]} items
 * @returns {Week<T>[]}
 */
export function weeksOf(items) {
  /** @type {Map<string, Week>} */
  const found = new Map();
  for (const item of items) {
    const day = dayOf(item.match);
    if (!day) continue;
    const monday = mondayOf(day);
    /** @type {Week} */
    const week = found.get(monday) ?? { monday, first: day, last: day, items: [] };
    found.set(monday, week);
    if (day < week.first) week.first = day;
    if (day > week.last) week.last = day;
    week.items.push(item);
  }
  for (const week of found.values()) {
    const matches = week.items.map(x => x.match);
    // A match that is postponed loses its time, and keeps its place on the page.
    const timeOf = x => x.time || usualTime(matches, dayOf(x));
    week.items.sort(
      ({ match: x }, { match: y }) =>
        dayOf(x).localeCompare(dayOf(y)) || timeOf(x).localeCompare(timeOf(y)) || x.number - y.number
    );
  }
  return [...found.values()].sort((x, y) => x.monday.localeCompare(y.monday));
}

/**
 * The week that is worked on: the last one that has begun.
 * @param {Week<LeagueMatch>[]} weeks
 */
export const currentWeek = (weeks, day = today()) => Math.max(0, weeks.filter(x => x.first <= day).length - 1);

/** When matches of a day begin, of most of them. */
export function usualTime(fixtures, date) {
  /** @type {Map<string, number>} */
  const counts = new Map();
  for (const x of fixtures) if (x.time) counts.set(x.time, (counts.get(x.time) ?? 0) + (x.date === date ? 1000 : 1));
  return [...counts].sort((x, y) => y[1] - x[1])[0]?.[0] ?? '';
}

/**
 * Whether a match should have a result by now.
 * @param {Api.Fixture} match
 */
export const isDue = match => isOpen(match) && Boolean(match.date) && match.date <= today();
