// What a match's state and score mean. messages/league/matches/match_rules.hpp is the server's version;
// tests/data/match_rules.json holds the cases on which both must agree.

/** @typedef {Pick<Api.Score, 'home' | 'away'> & Partial<Omit<Api.Score, 'award' | 'ruling'>> & {award?: string, ruling?: string}} Score */

/**
 * Void, or deleted from the list.
 * @param {Api.Fixture} match
 */
export const isVoid = match => ['VOID', 'REMOVED'].includes(match.state);

/**
 * Has a result, which is left out for visitors if the competition publishes fixtures only.
 * @param {Api.Fixture} match
 */
export const isPlayed = match => Boolean(match.score) || match.state === 'PLAYED';

/**
 * Whether a match still has to be played, with or without a date.
 * @param {Api.Fixture} match
 */
export const isOpen = match => !isPlayed(match) && !isVoid(match);

/**
 * Part of a knock-out tie: in a cup, or in a division's promotion play-offs.
 * @param {Api.Fixture} match
 */
export const isKnockout = match => Boolean(match.play_off || match.tie > 0);

/**
 * Whether a cup match is still waiting for its first date. Its state is POSTPONED until then.
 * @param {Api.Fixture} match
 */
export const isUnarranged = match => match.stage > 0 && match.state === 'POSTPONED' && !match.postponed_from;

/**
 * Whether a cup match was cancelled because an earlier result or the draw changed.
 * @param {Api.Fixture} match
 */
export const isSuperseded = match => isVoid(match) && match.cause === 'BRACKET_CHANGED';

/**
 * Whether a match is open and has not been postponed.
 * @param {Api.Fixture} match
 */
export const takesResult = match => isOpen(match) && (match.state !== 'POSTPONED' || isUnarranged(match));

/**
 * Whether a match is open but has no date to be played on. An abandoned one keeps its old date.
 * @param {Api.Fixture} match
 */
export const needsDate = match => isOpen(match) && (!match.date || match.state === 'ABANDONED');

/**
 * Whether a match is open and has a date on which it will be played.
 * @param {Api.Fixture} match
 */
export const isScheduled = match => isOpen(match) && !needsDate(match);

/**
 * Whether a team's results count for nobody.
 * @param {Api.SeasonRules} rules
 */
const isExpelled = (rules, team) =>
  Boolean(
    rules.expelled?.includes(team) ||
    rules.moved?.includes(team) ||
    rules.withdrawn?.some(x => x.team === team && !x.results_stand) ||
    rules.mergers?.some(x => x.duplicate === team)
  );

/**
 * Whether a match counts for nobody because of one of its teams.
 * @param {Api.SeasonRules} rules
 */
export const isStruck = (match, rules) => isExpelled(rules, match.home) || isExpelled(rules, match.away);

/**
 * Whether goals decided a result, and not the league.
 * @param {Score} score
 */
export const isByGoals = score => (score.award ?? 'BY_GOALS') === 'BY_GOALS';

/**
 * Whether the league awarded a match without goals. It is stored as 0–0, which must not read as a draw.
 * @param {Score} score
 */
export const isWalkover = score => !isByGoals(score) && !score.home && !score.away;

/** @param {Score} score */
export const hasShootout = score => Boolean(score.shootout_home || score.shootout_away);
