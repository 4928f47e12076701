// How far a team has got in a cup.
import { texts } from '../components/language.js';
import { stageName } from '../shared/cup_words.js';

/**
 * @param {Api.CupStage} stage
 * @param {string} team
 */
const isIn = (stage, team) => stage.teams.some(x => x.team === team);

/**
 * @param {Api.CupTie} tie
 * @param {string} team
 */
const hasTeam = (tie, team) => tie.home.team === team || tie.away.team === team;

/**
 * The winner of such a tie does not go on either.
 * @param {Api.CupTie} tie
 */
const keepsLaterResult = tie => tie.matches.some(x => x.score?.ruling === 'LATER_RESULT_STANDS');

/**
 * @param {Api.CupStage} stage
 * @param {string} team
 */
const hasLostTie = (stage, team) =>
  stage.ties.some(x => hasTeam(x, team) && x.decided !== 'UNDECIDED' && (x.winner !== team || keepsLaterResult(x)));

/**
 * Whether a team's group is over and it has not qualified, and cannot as a best-placed team.
 * @param {Api.CupStage} stage
 * @param {string} team
 */
const isOutOfGroup = (stage, team) =>
  stage.groups.some(x => x.complete && x.teams.some(y => y.team === team) && !x.qualified.includes(team)) &&
  !stage.best_placed.some(x => x.team === team);

/**
 * The honour that a team has won, or else its last round and whether it is still playing.
 * @param {Api.Cup} cup
 * @param {string} team The key of one of its teams.
 * @returns {{title: string, detail: string, isGood: boolean}}
 */
export function progressOf(cup, team) {
  const { honours, progress } = texts.cup;
  const honour = Object.keys(honours).find(x => cup[x] === team);
  if (honour) return { title: honours[honour], detail: '', isGood: true };
  const final = cup.positions.find(x => x.team === team);
  if (final) return { title: texts.cup.place(final.position), detail: '', isGood: false };
  const stage = cup.stages.findLast(x => isIn(x, team)) ?? cup.stages[0];
  const title = stageName(stage);
  if (cup.withdrawn.some(x => x.team === team)) return { title, detail: progress.withdrew, isGood: false };
  if (!stage.complete && !hasLostTie(stage, team) && !isOutOfGroup(stage, team))
    return { title, detail: progress.playing, isGood: true };
  const tie = stage.ties.find(x => hasTeam(x, team));
  const winner = tie?.winner && tie.winner !== team && [tie.home, tie.away].find(x => x.team === tie.winner);
  return { title, detail: winner ? progress.lostTo(winner.name) : progress.out, isGood: false };
}
