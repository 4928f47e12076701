// One team's scorers: a tap on a player gives them a goal.
import { action, buttonRow, checkField, row, rowList, textField } from '../components/controls.js';
import { button, div, fieldset, legend, p, span } from '../components/elements.js';
import { isByGoals } from '../shared/match_rules.js';
import { audienceNote } from '../signed_in/audience.js';
import { longestName, playerNamed, withMinute } from './players.js';
import { removeButton } from './remove_button.js';
import { texts } from './texts/club.js';

/**
 * @typedef {object} ScorersDraft
 * @property {(Pick<Api.Goal, 'team' | 'player'> & Partial<Api.Goal>)[]} goals
 * @property {string | null} typed A name that is being typed; null while its field is closed.
 */

/**
 * @typedef {object} ScoringTeam
 * @property {string} team
 * @property {string} name
 * @property {number} scored Its goals in the score.
 * @property {import('./players.js').Players} players
 */

/**
 * @param {Api.Goal[]} goals Of both teams.
 * @param {string} team
 * @returns {ScorersDraft}
 */
export const scorersDraft = (goals, team) => ({ goals: goals.filter(x => x.team === team), typed: null });

/**
 * How many scorers a team can have. The statistics leave out walkovers and promotion play-offs.
 * @param {Api.Fixture} match
 * @param {import('../shared/match_rules.js').Score} score
 * @param {string} team
 */
export const goalsToName = (match, score, team) =>
  score && isByGoals(score) && !match.play_off ? score[match.home === team ? 'home' : 'away'] : 0;

/**
 * The goals to send. They include a name that was typed but not yet added.
 * @param {ScoringTeam} side
 * @param {ScorersDraft} draft
 */
export function draftedGoals({ team, scored, players }, { goals, typed }) {
  const pending = typed?.trim() ? [{ team, player: playerNamed(players, typed).name }] : [];
  return [...goals, ...pending].slice(0, scored);
}

/**
 * A goal has no name if it is an own goal, or if its scorer is hidden from this reader.
 * @param {Partial<Api.Goal>} goal
 */
const scorerName = goal => goal.player || (goal.own_goal ? texts.scorers.ownGoal : texts.scorers.hidden);

/** @param {Partial<Api.Goal>} goal */
const goalText = goal =>
  goal.player ? texts.scorers.goal(goal.player, goal.own_goal, goal.penalty) : scorerName(goal);

/**
 * "Ada, Bea (pen.)".
 * @param {Api.Goal[]} goals
 */
export const scorersText = goals => goals.map(goalText).join(', ');

/**
 * "Scorers: Ada, Bea (pen.)"; nothing if there are none.
 * @param {Api.Goal[]} goals
 */
export const scorersLine = goals => goals.length > 0 && p({}, texts.scorers.list(scorersText(goals)));

const chip = (words, onClick) => button({ type: 'button', class: 'choice', onClick }, words);

/**
 * @param {ScorersDraft['goals']} goals
 * @param {(...values: any[]) => any} change
 */
function goalRows(goals, change) {
  const draw = i => {
    const goal = goals[i];
    return row(
      { title: withMinute(goal.own_goal ? goalText(goal) : scorerName(goal), goal) },
      !goal.own_goal &&
        checkField({
          label: texts.scorers.penalty,
          name: 'penalty',
          value: goal.penalty,
          change: penalty => change(goals.map((x, at) => (at === i ? { ...x, penalty } : x))),
          'aria-label': texts.scorers.penaltyBy(scorerName(goal))
        }),
      removeButton(texts.scorers.remove(scorerName(goal)), () => change(goals.filter((_, at) => at !== i)))
    );
  };
  return rowList([...goals.keys()], draw);
}

/**
 * @param {ScoringTeam} side
 * @param {ScorersDraft} draft
 * @param {(draft: ScorersDraft) => void} change
 */
function choices(side, draft, change) {
  const { team, players } = side;
  const add = goal => change({ goals: [...draft.goals, { team, ...goal }], typed: null });
  const addTyped = () => change({ goals: draftedGoals(side, draft), typed: null });
  /** @param {Api.LinedPlayer | Api.Player} x */
  const playerChip = x =>
    chip([x.shirt_number > 0 && span({ class: 'quiet' }, `${x.shirt_number} `), x.name], () => add({ player: x.name }));
  const isOpen = draft.typed !== null;
  return [
    buttonRow(
      ...players.listed.map(playerChip),
      ...(isOpen ? players.others.map(playerChip) : []),
      chip(texts.scorers.ownGoal, () => add({ player: '', own_goal: true })),
      !isOpen && chip(texts.someoneElse, () => change({ ...draft, typed: '' }))
    ),
    isOpen &&
      div(
        { class: 'stack' },
        textField({
          label: texts.scorers.name,
          name: 'scorer',
          value: draft.typed,
          maxlength: longestName,
          autocomplete: 'off',
          autocapitalize: 'words',
          note: audienceNote('result.report', 'goals', 'player'),
          change: typed => change({ ...draft, typed }),
          // Enter adds the name, instead of sending the whole form.
          onKeyDown: event => {
            if (event.key !== 'Enter') return;
            event.preventDefault();
            addTyped();
          }
        }),
        action(texts.scorers.add, addTyped, '', { disabled: !draft.typed?.trim() })
      )
  ];
}

/**
 * Nothing if the team has not scored. The players are offered until every goal has a scorer.
 * @param {ScoringTeam} side
 * @param {ScorersDraft} draft
 * @param {(draft: ScorersDraft) => void} change
 */
export function scorerFields(side, draft, change) {
  const goals = draft.goals.slice(0, side.scored);
  return (
    side.scored > 0 &&
    fieldset(
      { class: 'group scorers' },
      legend({}, texts.scorers.of(side.name)),
      p({ class: 'quiet', role: 'status' }, texts.scorers.named(goals.length, side.scored)),
      goals.length < side.scored && choices(side, draft, change),
      goals.length > 0 && goalRows(goals, changed => change({ ...draft, goals: changed }))
    )
  );
}
