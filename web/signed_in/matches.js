// What can be said about a match, as commands; and how the match looks when they have arrived.
import { roundOfMatch } from '../shared/cup_words.js';
import { readCup } from '../shared/league_data.js';
import { isUnarranged } from '../shared/match_rules.js';
import { leaguePath } from '../shared/route.js';
import { dayOfSeason, scoreText, versus } from '../shared/words.js';
import { isCupTie } from './cup_ties.js';
import { asksIfPlayed } from './match_played.js';
import { latest } from './outbox.js';
import { texts } from './texts/office.js';

/** @typedef {{league: string, season: string}} Where */

/** @param {Api.Fixture} x */
export const aboutOf = (where, x) => `${where.league}/${where.season}/match/${x.number}`;

/**
 * A match as it is once everything that was entered here has arrived.
 * @param {Where} where
 * @param {Api.Fixture} x
 * @returns {Api.Fixture}
 */
export function expected(where, x) {
  const last = latest(aboutOf(where, x));
  return last?.shown && last.shown.revision > x.revision ? { ...x, ...last.shown } : x;
}

/** "Ash Rovers v Elm Town". */
export const pairOf = (names, x) => versus(names.get(x.home) ?? x.home, names.get(x.away) ?? x.away);

/**
 * A cup match's round in the language of the page, or as it is stored while the cup is loading.
 * @param {Api.Fixture} match
 */
export function roundInCup(where, match) {
  const cup = readCup(where).data;
  return cup ? roundOfMatch(cup, match) : match.round;
}

/**
 * "League Cup, Semi-finals".
 * @param {Api.FixtureList} list
 * @param {Api.Fixture} match
 */
export const cupRoundOf = (list, match) => `${list.league_name}, ${roundInCup(list, match)}`;

/**
 * Why a match has no date, or no result: "Postponed", "Date to be arranged".
 * @param {Api.Fixture} match
 */
export const stateText = match => (isUnarranged(match) ? texts.match.undated : texts.match.states[match.state]);

/**
 * An award without goals of its own. A cup tie that is overturned keeps the goals that were scored.
 * @param {Api.Fixture} match
 * @param {string} award
 */
export function awardOf(match, award) {
  const { home = 0, away = 0 } = (isCupTie(match) && award !== 'TO_NOBODY' && match.score) || {};
  return { home, away, award };
}

/** @param {Api.Fixture} x */
const pathOf = (where, x) => /** @type {const} */ (`${leaguePath(where)}fixtures/${x.number}`);

/**
 * @param {Where} where
 * @param {Api.Fixture} now The match as expected.
 * @param {Map<string, string>} names
 * @param {string} words
 * @param {Api.Given<Api.Fixture>} shown
 */
const common = (where, now, names, words, shown) => ({
  about: aboutOf(where, now),
  label: `${pairOf(names, now)}: ${words}`,
  shown: { ...shown, revision: now.revision + 1 }
});

/**
 * The first result, or another one in its place.
 * @param {Api.Fixture} now
 * @param {Map<string, string>} names
 * @param {string} words
 * @param {Api.Request<'PUT', '/v1/leagues/{}/seasons/{}/results'>} said
 * @param {Api.Given<Api.Fixture>} shown
 */
function resultOf(where, now, names, words, said, shown) {
  const isCorrection = Boolean(now.score);
  return {
    ...common(where, now, names, words, shown),
    method: isCorrection ? 'PUT' : 'POST',
    path: `${leaguePath(where)}results`,
    body: { number: now.number, ...said, ...(isCorrection ? { revision: now.revision } : {}) }
  };
}

/**
 * @param {Api.Fixture} now
 * @param {Map<string, string>} names
 * @param {import('../shared/match_rules.js').Score} score
 */
export const recordScore = (where, now, names, score, reason = '') =>
  resultOf(
    where,
    now,
    names,
    scoreText(score),
    { score, ...(reason ? { reason } : {}) },
    { score: { ...score, award: 'BY_GOALS' }, state: 'PLAYED' }
  );

/**
 * @param {Api.Fixture} now
 * @param {Map<string, string>} names
 * @param {import('../shared/match_rules.js').Score} score With its `award`.
 * @param {string} reason
 * @param {boolean} [played] The answer to `playedField`.
 */
export const awardMatch = (where, now, names, score, reason, played) =>
  resultOf(
    where,
    now,
    names,
    texts.match.awarded(score.award, names.get(now.home), names.get(now.away)),
    { score, reason, ...(asksIfPlayed(now) && { played }) },
    { score, state: 'AWARDED', reason }
  );

/**
 * @param {Api.Fixture} now
 * @param {Map<string, string>} names
 * @param {'STANDS' | 'TO_BE_REPLAYED' | 'ANNULLED'} abandoned
 * @param {import('../shared/match_rules.js').Score | null} score When the match ended.
 */
export function abandon(where, now, names, abandoned, score, reason) {
  const state = abandoned === 'ANNULLED' ? 'VOID' : 'ABANDONED';
  return resultOf(
    where,
    now,
    names,
    texts.match.states[state],
    { abandoned, reason, ...(score ? { score } : {}) },
    { score: abandoned === 'STANDS' ? score : null, state, reason }
  );
}

/**
 * @param {Api.Fixture} now
 * @param {Map<string, string>} names
 * @param {Api.Goal[]} goals
 */
export const setScorers = (where, now, names, goals) =>
  resultOf(
    where,
    now,
    names,
    texts.match.scorers,
    { score: now.score, goals, ...(goals.length ? {} : { without_goals: true }) },
    { score: now.score }
  );

/**
 * @param {Api.Fixture} now
 * @param {Map<string, string>} names
 * @param {boolean} [keepsCards]
 */
export const withdrawResult = (where, now, names, keepsCards) => ({
  ...common(where, now, names, texts.match.takenBack, {
    score: null,
    state: 'SCHEDULED',
    reason: ''
  }),
  method: 'DELETE',
  path: `${leaguePath(where)}results/${now.number}`,
  body: /** @satisfies {Api.Request<'DELETE', '/v1/leagues/{}/seasons/{}/results/{}'>} */ ({
    keep_cards: keepsCards,
    revision: now.revision
  })
});

/**
 * @param {Api.Fixture} now
 * @param {Map<string, string>} names
 * @param {string} reason
 */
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
  body: /** @satisfies {Api.Request<'PATCH', '/v1/leagues/{}/seasons/{}/fixtures/{}'>} */ ({
    postponed: true,
    reason,
    revision: now.revision
  })
});

/**
 * `venue` may have `ground`, `ground_id` and `pitch`.
 * @param {Api.Fixture} now
 * @param {Map<string, string>} names
 */
export const move = (where, now, names, { date, time = '', reason = '', ...venue }) => ({
  ...common(where, now, names, texts.match.moved(dayOfSeason(date), time), {
    date,
    time: time || now.time,
    reason,
    ...(now.score ? {} : { state: 'SCHEDULED' })
  }),
  method: 'PATCH',
  path: pathOf(where, now),
  body: /** @satisfies {Api.Request<'PATCH', '/v1/leagues/{}/seasons/{}/fixtures/{}'>} */ ({
    date,
    ...(time ? { time } : {}),
    ...venue,
    reason,
    revision: now.revision
  })
});

/**
 * @param {Api.Fixture} now
 * @param {Map<string, string>} names
 */
export const removeMatch = (where, now, names) => ({
  method: 'DELETE',
  path: pathOf(where, now),
  label: `${pairOf(names, now)}: ${texts.match.states.REMOVED}`
});
