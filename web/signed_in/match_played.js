// Asks whether a match was played, when its score is corrected to a walkover.
import { selectField } from '../components/controls.js';
import { isByGoals } from '../shared/match_rules.js';
import { texts } from './texts/office.js';

/**
 * Whether awarding a match needs the question.
 * @param {Pick<Api.Fixture, 'score'> | undefined} match
 */
export const asksIfPlayed = match => Boolean(match?.score && isByGoals(match.score));

/**
 * The question, or nothing if the match does not need it.
 * @param {Pick<Api.Fixture, 'score' | 'stage'> | undefined} match
 * @param {boolean | undefined} played Undefined until it is answered.
 * @param {(played: boolean | undefined) => void} change
 */
export function playedField(match, played, change) {
  if (!asksIfPlayed(match)) return null;
  const words = texts.match.played;
  return selectField({
    label: words.question,
    name: 'played',
    required: true,
    value: String(played ?? ''),
    change: x => change(x ? x === 'true' : undefined),
    options: [
      ['', texts.form.choose],
      ['true', words.yes],
      ['false', words.no]
    ],
    note: words.help(Boolean(match?.stage))
  });
}
