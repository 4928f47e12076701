// One tie of a bracket: its teams and goals, its dates, and how it was decided.
import { a, classes, div, p, span, unseen } from '../components/elements.js';
import { texts } from '../components/language.js';
import { crest, walkoverMark } from '../shared/league_pieces.js';
import { hasShootout, isWalkover } from '../shared/match_rules.js';
import { toLeague } from '../shared/route.js';
import { winnerOf } from '../shared/words.js';
import { legName, placesName, rulingText, sideName, verdictMark, verdictText, whenText } from '../shared/cup_words.js';

/**
 * A walkover has no goals to show, but a result that was overturned has.
 * @param {Api.Fixture} fixture
 */
const hasGoals = ({ score }) => score && !isWalkover(score);

const figure = (kind, label, value) =>
  span({ class: classes('tie-goals', kind) }, unseen(label ? ` ${label}: ` : ' '), value);

/**
 * A side's goals in each match, on aggregate and in a shoot-out.
 * @param {Api.CupTie} tie
 * @param {Api.CupSide} side
 */
function goalsOf(tie, side) {
  /**
   * @param {Api.Fixture} match
   * @param {number} home
   * @param {number} away
   */
  const own = (match, home, away) => (match.home === side.team ? home : away);
  const played = tie.matches.filter(hasGoals);
  const last = played.at(-1);
  const hasAggregate = tie.aggregate && played.length > 1;
  return [
    ...played.map(x =>
      figure(x !== last || hasAggregate ? 'earlier' : '', legName(tie, x), own(x, x.score.home, x.score.away))
    ),
    hasAggregate && figure('', texts.cup.aggregate, side === tie.home ? tie.aggregate.home : tie.aggregate.away),
    last &&
      hasShootout(last.score) &&
      figure('shoot-out', texts.cup.penalties, `(${own(last, last.score.shootout_home, last.score.shootout_away)})`)
  ];
}

/**
 * A team's crest and name, or the description of the team that will take its place.
 * @param {{cup: Api.Cup, isPreview?: boolean}} context
 * @param {Api.CupSide} side
 */
export function sideLabel({ cup, isPreview }, side) {
  const name = span({ class: 'tie-name' }, sideName(side));
  const isAwaited = side.source === 'WINNER_OF_TIE' && !side.vacant;
  if (!side.team) return span({ class: classes('tie-team unknown', isAwaited && 'awaited') }, name);
  const content = [crest(side.team, side.name, 18), name];
  return isPreview
    ? span({ class: 'tie-team' }, ...content)
    : a({ class: 'tie-team', href: toLeague(cup, 'team', side.team) }, ...content);
}

/**
 * @param {{cup: Api.Cup, stage: Api.CupStage, tie: Api.CupTie, isPreview?: boolean}} context
 * @param {Api.CupSide} side
 */
function sideRow(context, side) {
  const { tie } = context;
  const hasWon = Boolean(side.team) && side.team === tie.winner;
  return div(
    { class: classes('tie-side', hasWon ? 'won' : tie.decided !== 'UNDECIDED' && 'lost') },
    sideLabel(context, side),
    hasWon && unseen(`, ${texts.cup.tieWinner}`),
    hasWon && span({ class: 'tie-mark' }, verdictMark(tie)),
    ...goalsOf(tie, side)
  );
}

/**
 * The two lines of a single match. `home` and `away` are its sides, whose teams may be unknown.
 * @param {Api.Cup} cup
 * @param {Api.Fixture} match
 * @param {Api.CupSide} home
 * @param {Api.CupSide} away
 * @param {Api.LiveScore} [live] Its running score, which the caller must mark as not final.
 */
export const matchSides = (cup, match, home, away, live) =>
  Object.entries({ home, away }).map(([name, side]) =>
    div(
      { class: classes('tie-side', winnerOf(match) === name && 'won') },
      sideLabel({ cup }, side),
      live || hasGoals(match)
        ? figure('', '', (live ?? match).score[name])
        : winnerOf(match) === name && figure('', '', walkoverMark(match.score))
    )
  );

/**
 * A withdrawal is shown from the last round in which the team had a match.
 * @param {{cup: Api.Cup, stage: Api.CupStage, tie: Api.CupTie}} given
 */
const withdrawalsAt = ({ cup, stage, tie }) =>
  [tie.home, tie.away]
    .filter(side => cup.withdrawn.some(x => x.team === side.team && x.stage <= stage.stage))
    .map(side => texts.causes.withdrew(side.name));

/**
 * @param {{cup: Api.Cup, tie: Api.CupTie, isPreview?: boolean}} given
 * @param {Api.Fixture} match
 */
function matchLink({ cup, tie, isPreview = false }, match) {
  const words = [legName(tie, match), whenText(cup, match)].filter(Boolean).join(': ');
  return match.number > 0 && !isPreview
    ? a({ href: toLeague(cup, 'match', String(match.number)) }, words)
    : span({}, words);
}

/** @param {{cup: Api.Cup, stage: Api.CupStage, tie: Api.CupTie, isPreview?: boolean}} context */
export function tieCard(context) {
  const { cup, stage, tie } = context;
  // Later rounds refer to an undecided tie by its number.
  const isNumbered = tie.decided === 'UNDECIDED' && stage.ties.length > 1;
  const rulings = tie.matches.map(x => rulingText(cup, x));
  const verdict = [verdictText(tie), ...rulings, ...withdrawalsAt(context)].filter(Boolean).join(' · ');
  return div(
    { class: 'cup-tie' },
    sideRow(context, tie.home),
    sideRow(context, tie.away),
    p(
      { class: 'tie-note' },
      placesName(stage, tie) && span({}, placesName(stage, tie)),
      isNumbered && span({}, texts.cup.tie(tie.number)),
      verdict && span({ class: 'tie-verdict' }, verdict),
      ...tie.matches.map(x => matchLink(context, x))
    )
  );
}
