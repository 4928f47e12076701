// What became of the score that a referee reported.
import { hint } from '../components/controls.js';
import { span } from '../components/elements.js';
import { pyramidFor } from '../shared/league_data.js';
import { refereeScoreOf } from './due.js';
import { appointmentsIn, readSeasonMatches } from './own_matches.js';
import { rolesIn } from './roles.js';
import { texts } from './texts/club.js';

/** @typedef {import('./own_matches.js').RefereedMatch} RefereedMatch */

/** @param {RefereedMatch} item */
function outcomeText(item) {
  const { score, outcome } = refereeScoreOf(item);
  const words = texts.referee;
  switch (outcome) {
    case 'DISPUTED':
      return words.disputed(score, item.match.score);
    case 'UPHELD':
      return words.upheld(score);
    case 'OVERRULED':
      return words.overruled(score, item.match.score);
    case 'NOT_SAVED':
      return words.notSaved(score);
    default:
      return '';
  }
}

/**
 * A sentence in which no score breaks across lines. Nothing if the score simply became the result.
 * @param {RefereedMatch} item
 */
export function outcomeSentence(item) {
  const text = outcomeText(item);
  return text && text.split(/(\d+[^\s\d]\d+)/u).map((x, i) => (i % 2 ? span({ class: 'inline-score' }, x) : x));
}

/**
 * The same on a match's own page, for its referee.
 * @param {{where: import('../shared/route.js').Where, number: number}} properties
 */
export function RefereeOutcome({ where, number }) {
  const pyramid = pyramidFor(where);
  if (!rolesIn(pyramid)?.referees) return null;
  const item = appointmentsIn(readSeasonMatches(pyramid, where.season).entries).find(
    x => x.where.league === where.league && x.match.number === number
  );
  const sentence = item && outcomeSentence(item);
  return sentence ? hint(sentence) : null;
}
