// The part of match_rules.js that the first view does not need.
import { isKnockout, isStruck, isVoid } from './match_rules.js';

/** @typedef {import('./match_rules.js').Score} Score */

/**
 * How often every two teams meet: twice, unless the rules say otherwise.
 * @param {Api.SeasonRules} rules
 */
export const usualMeetings = rules => rules?.meetings || 2;

/**
 * Whether a match's result counts in the table, or will once it has one.
 * @param {Api.Fixture} match
 * @param {Api.SeasonRules} rules
 */
export const countsInTable = (match, rules) =>
  !isKnockout(match) && !match.decider && !isVoid(match) && !isStruck(match, rules);

/**
 * Whether a level match may be decided by a shoot-out under a season's rules.
 * @param {Api.Fixture} match
 * @param {Api.SeasonRules} rules
 */
export const allowsShootout = (match, rules) =>
  Boolean(isKnockout(match) || match.decider || rules?.points?.shootout_win || rules?.points?.shootout_loss);

/**
 * @param {Score} x
 * @param {Score} y
 */
export const isSameScore = (x, y) =>
  (x.award ?? 'BY_GOALS') === (y.award ?? 'BY_GOALS') &&
  (x.ruling ?? 'NO_RULING') === (y.ruling ?? 'NO_RULING') &&
  Boolean(x.extra_time) === Boolean(y.extra_time) &&
  ['home', 'away', 'shootout_home', 'shootout_away'].every(part => (x[part] ?? 0) === (y[part] ?? 0));
