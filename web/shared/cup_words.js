// The names of a cup's rounds, teams and matches, and how its ties were decided.
import { texts } from '../components/language.js';
import { phraseText } from '../components/phrases.js';
import { hasShootout, isUnarranged, isWalkover } from './match_rules.js';
import { dayOfSeason, scoreNote } from './words.js';
import '../texts/cup.js';

/**
 * "Semi-finals".
 * @param {Api.CupStage} stage
 */
export const stageName = stage => phraseText(stage.phrase, stage.name);

/**
 * "Ash Rovers", "Ash or Bay" or "Winner of Group A".
 * @param {Api.CupSide} side
 */
export const sideName = side => (side.vacant ? texts.cup.vacant : phraseText(side.phrase, side.name));

/**
 * The name of a team that has entered.
 * @param {Api.Cup} cup
 * @param {string} team
 */
export const teamName = (cup, team) => cup.teams.find(x => x.team === team)?.name ?? '';

/**
 * A replay is listed only after a result, and two legs have an aggregate from their first result.
 * @param {Api.CupTie} tie
 */
const hasLegs = tie => tie.matches.length > 1 && Boolean(tie.aggregate || !tie.matches[0].score);

/**
 * "1st leg" or "Replay". Empty for a tie's only match, and for the match before a replay.
 * @param {Api.CupTie} tie
 * @param {Api.Fixture} match
 */
export function legName(tie, match) {
  if (hasLegs(tie)) return texts.cup.leg(match.leg);
  return match.leg > 1 ? texts.cup.replay(match.leg - 1) : '';
}

/**
 * "Places 5 to 8" or "7th place". Empty unless the ties of its round are for different places.
 * @param {Api.CupStage} stage
 * @param {Api.CupTie} tie
 */
export const placesName = (stage, tie) =>
  stage.ties.some(x => x.first_place !== tie.first_place)
    ? texts.cup.places(tie.first_place, tie.last_place, tie.last_place > tie.first_place + 1)
    : '';

/**
 * Who was disqualified when a match was awarded. Empty if nobody was.
 * @param {Api.Cup} cup
 * @param {Api.Fixture} match
 */
export function rulingText(cup, { score, home, away }) {
  const words = texts.cup.rulings[score?.ruling];
  return words ? words(teamName(cup, score.award === 'TO_HOME' ? away : home)) : '';
}

/**
 * The round and the tie or group of a match.
 * @param {Api.Cup} cup
 * @param {Api.Fixture} match
 */
export function placeInCup(cup, match) {
  const stage = cup.stages[match.stage - 1];
  return {
    stage,
    tie: stage?.ties.find(x => x.number === match.tie),
    group: stage?.groups[match.group - 1]
  };
}

/**
 * A match's place within its round: "Group A", "2nd leg", or nothing.
 * @param {Api.Cup} cup
 * @param {Api.Fixture} match
 */
export function partOfRound(cup, match) {
  const { stage, tie, group } = placeInCup(cup, match);
  if (group) return texts.cup.group(group.name);
  return tie ? [placesName(stage, tie), legName(tie, match)].filter(Boolean).join(', ') : '';
}

/**
 * "Group A", "Final" or "Semi-finals, 2nd leg".
 * @param {Api.Fixture} match
 */
export function roundOfMatch(cup, match) {
  const { stage, group } = placeInCup(cup, match);
  if (!stage) return match.round;
  return [!group && stageName(stage), partOfRound(cup, match)].filter(Boolean).join(', ');
}

/**
 * "Sat 3 Oct, 14:00", or why a match has no date. A tournament's matches have time and pitch.
 * @param {Api.Cup} cup
 * @param {Api.Fixture} match
 */
export function whenText(cup, match) {
  const state = isUnarranged(match) ? '' : texts.match.states[match.state];
  if (state && !match.score) return state;
  if (!match.date) return match.score ? texts.match.title : texts.match.unarranged;
  const parts = cup.format.tournament
    ? [match.time, match.pitch]
    : [dayOfSeason(match.date), ...(match.score ? [] : [match.time, match.ground])];
  return parts.filter(Boolean).join(', ');
}

/**
 * The score of the last match that a tie has played.
 * @param {Api.CupTie} tie
 */
const lastScore = tie => tie.matches.findLast(x => x.score)?.score;

/**
 * "Walkover" or "Awarded", which leaves the goals of a match that was played.
 * @param {Api.CupTie} tie
 */
function awardText(tie) {
  const score = tie.matches.findLast(x => x.score && x.score.award !== 'BY_GOALS')?.score;
  if (!tie.winner) return texts.cup.bothOut;
  return score && !isWalkover(score) ? texts.match.states.AWARDED : texts.cup.walkover;
}

/**
 * How a tie was decided, unless its goals say it all: "3–3 on aggregate, won on away goals".
 * @param {Api.CupTie} tie
 */
export function verdictText(tie) {
  const words = texts.cup;
  if (tie.decided === 'UNOPPOSED') return tie.winner ? words.unopposed : '';
  if (tie.decided === 'BY_AWARD') return awardText(tie);
  const score = lastScore(tie);
  if (!score || tie.decided === 'UNDECIDED') return '';
  const winnerFirst = (x, y) => [Math.max(x, y), Math.min(x, y)].join(texts.dash);
  return [
    tie.aggregate && words.onAggregate(winnerFirst(tie.aggregate.home, tie.aggregate.away)),
    score.extra_time && texts.match.extraTime,
    tie.decided === 'ON_AWAY_GOALS' && words.onAwayGoals,
    hasShootout(score) && words.onPenalties(winnerFirst(score.shootout_home, score.shootout_away))
  ]
    .filter(Boolean)
    .join(', ');
}

/**
 * The same as an abbreviation, for a crowded sheet that shows a shoot-out beside the goals.
 * @param {Api.CupTie} tie
 */
export function verdictMark(tie) {
  const mark = texts.cup.marks[tie.decided];
  return mark ?? scoreNote({ home: 0, away: 0, extra_time: lastScore(tie)?.extra_time });
}
