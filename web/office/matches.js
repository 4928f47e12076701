// What can be said about a match, as commands; and how the match looks when they have arrived.
import { leaguePath } from '../route.js';
import { latest } from './outbox.js';
import { texts } from './texts.js';

/** @typedef {{league: string, season: string}} Where */

export const aboutOf = (where, x) => `${where.league}/${where.season}/match/${x.number}`;

/** A match as it is once everything that was entered here has arrived. */
export function expected(where, x) {
  const last = latest(aboutOf(where, x));
  return last?.shown && last.shown.revision > x.revision ? { ...x, ...last.shown } : x;
}

/** Whether nothing was decided about a match yet. */
export const isOpen = x =>
  !x.score && (x.state === 'SCHEDULED' || x.state === 'ABANDONED' || !x.state);

const pathOf = (where, x) => `${leaguePath(where)}fixtures/${x.number}`;

/**
 * @param {Where} where
 * @param {any} now The match as expected.
 * @param {Map<string, string>} names
 */
const common = (where, now, names, words, shown) => ({
  about: aboutOf(where, now),
  label: `${names.get(now.home)} – ${names.get(now.away)}: ${words}`,
  shown: { ...shown, revision: now.revision + 1 }
});

/** The first result, or another one in its place. */
function resultOf(where, now, names, words, said, shown) {
  const isCorrection = Boolean(now.score);
  return {
    ...common(where, now, names, words, shown),
    method: isCorrection ? 'PUT' : 'POST',
    path: leaguePath(where) + 'results',
    body: { number: now.number, ...said, ...(isCorrection ? { revision: now.revision } : {}) }
  };
}

export function recordScore(where, now, names, home, away, date = '') {
  const score = { home, away };
  return resultOf(
    where,
    now,
    names,
    `${home}–${away}`,
    { score, ...(date ? { date } : {}) },
    { score: { ...score, award: 'BY_GOALS' }, state: 'PLAYED', ...(date ? { date } : {}) }
  );
}

/** @param {'TO_HOME' | 'TO_AWAY' | 'TO_NOBODY'} award */
export const awardMatch = (where, now, names, award, reason) =>
  resultOf(
    where,
    now,
    names,
    texts.match.awarded(award, names.get(now.home), names.get(now.away)),
    { score: { home: 0, away: 0, award }, reason },
    { score: { home: 0, away: 0, award }, state: 'AWARDED', reason }
  );

export const breakOff = (where, now, names, reason) =>
  resultOf(
    where,
    now,
    names,
    texts.match.states.ABANDONED,
    { abandoned: 'TO_BE_REPLAYED', reason },
    { score: null, state: 'ABANDONED', reason }
  );

export const setScorers = (where, now, names, goals) =>
  resultOf(
    where,
    now,
    names,
    texts.match.scorers,
    { score: now.score, goals, ...(goals.length ? {} : { without_goals: true }) },
    { score: now.score }
  );

export const takeBack = (where, now, names, reason = '') => ({
  ...common(where, now, names, texts.match.takenBack, {
    score: null,
    state: 'SCHEDULED',
    reason
  }),
  method: 'DELETE',
  path: `${leaguePath(where)}results/${now.number}`,
  body: { reason, revision: now.revision }
});

export const postpone = (where, now, names, reason) => ({
  ...common(where, now, names, texts.match.states.POSTPONED, {
    state: 'POSTPONED',
    reason,
    date: '',
    time: '',
    postponed_from: now.date
  }),
  method: 'PATCH',
  path: pathOf(where, now),
  body: { postponed: true, reason, revision: now.revision }
});

export const move = (where, now, names, { date, time = '', reason = '' }) => ({
  ...common(where, now, names, texts.match.moved(date, time), {
    date,
    time: time || now.time,
    reason,
    ...(now.score ? {} : { state: 'SCHEDULED' })
  }),
  method: 'PATCH',
  path: pathOf(where, now),
  body: { date, ...(time ? { time } : {}), reason, revision: now.revision }
});

const dayMs = 86400000;
const daysBetween = (a, b) => Math.abs(Date.parse(a) - Date.parse(b)) / dayMs;

/**
 * What else is on, or next to, a day to which a match would be moved.
 * @returns {{kind: 'same-day' | 'near' | 'ground', team: string, match: any}[]}
 */
export function collisions(fixtures, match, date) {
  if (!date) return [];
  /** @type {ReturnType<typeof collisions>} */
  const out = [];
  for (const x of fixtures) {
    if (x.number === match.number || !x.date || x.state === 'VOID') continue;
    const days = daysBetween(x.date, date);
    for (const team of [match.home, match.away])
      if (x.home === team || x.away === team) {
        if (days === 0) out.push({ kind: 'same-day', team, match: x });
        else if (days < 3 && !x.score) out.push({ kind: 'near', team, match: x });
      }
    const ground = match.ground || match.home;
    if (days === 0 && (x.ground || x.home) === ground && x.home !== match.home)
      out.push({ kind: 'ground', team: x.home, match: x });
  }
  return out;
}
