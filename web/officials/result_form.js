// A club's report of one match: the score, its own scorers and, without a referee, its own cards.
import { action, textField } from '../components/controls.js';
import { button, details, form, summary } from '../components/elements.js';
import { note as noteBelow } from '../signed_in/audience.js';
import { squadOf } from '../signed_in/catalogue.js';
import { announce } from '../signed_in/last_change.js';
import { pairOf } from '../signed_in/matches.js';
import { latest, refusal, send } from '../signed_in/outbox.js';
import { mayDiscard, unsaved } from '../signed_in/unsaved.js';
import { leaguePath } from '../shared/route.js';
import { scoreText } from '../shared/words.js';
import { cardFields, cardsDraft, draftedCards, setAsideCards, withLiveCards } from './cards.js';
import { clubReportsCards, lineUpOf, reportsOf } from './due.js';
import { liveReport, missingScorers } from './live_log.js';
import { Movable } from './movable.js';
import { aboutClubReport } from './own_matches.js';
import { playersFrom } from './players.js';
import { draftedScore, scoreDraft, scoreFields } from './score_entry.js';
import { draftedGoals, goalsToName, scorerFields, scorersDraft } from './scorers.js';
import { texts } from './texts/club.js';
import { texts as matchDay } from './texts/match_day.js';
import { isSameScore } from '../shared/result_rules.js';

/** @typedef {import('./own_matches.js').TeamMatch} TeamMatch */

const longestExplanation = 300;

/**
 * The club's own scorers and cards, including those that are still on their way from this device,
 * and cards that are set aside.
 * @param {TeamMatch} item
 * @returns {{goals: Api.Goal[], cards: Api.Card[]}}
 */
export function ownEntries(item) {
  const { team, match, said, sheet } = item;
  /** @param {Api.Card | Api.Goal} x */
  const isOwn = x => x.team === team;
  const goals = said?.[match.home === team ? 'home' : 'away']?.goals ?? item.goals;
  const cards = [...(sheet?.cards ?? []), ...setAsideCards(sheet)];
  return latest(aboutClubReport(item))?.shown ?? { goals: goals.filter(isOwn), cards: cards.filter(isOwn) };
}

/**
 * @param {TeamMatch} item
 * @param {import('../shared/match_rules.js').Score} score
 * @param {any[]} goals
 * @param {any[]} cards
 * @param {string} note
 */
function sendReport(item, score, goals, cards, note) {
  const { where, names, match, team } = item;
  const before = ownEntries(item);
  const sendsCards = clubReportsCards(item) && JSON.stringify(cards) !== JSON.stringify(before.cards);
  send({
    method: 'POST',
    path: `${leaguePath(where)}reports`,
    body: {
      team,
      number: match.number,
      score,
      goals,
      ...(note && { note }),
      ...(goals.length === 0 && before.goals.length > 0 && { without_goals: true }),
      ...(sendsCards && (cards.length > 0 ? { cards } : { without_cards: true }))
    },
    about: aboutClubReport(item),
    label: `${pairOf(names, match)}: ${scoreText(score)}`,
    shown: { score, goals, cards, note }
  });
  announce({ text: texts.result.entered(pairOf(names, match), score) });
}

/**
 * @typedef {{item: TeamMatch, score?: Api.Score, isScoreFixed?: boolean, changeScore?: any, submit: any,
 *   done: Function, cancel: any}} ResultFormProperties
 */

/**
 * Properties: `item`, a TeamMatch; `score`, the score to start from; `submit(score)`, the button's
 * text; `done()`. Optional: `cancel()`; `isScoreFixed`, and then `changeScore`, the text of a button
 * that opens the score.
 * @extends {Movable<ResultFormProperties>}
 */
export class ResultForm extends Movable {
  constructor(properties) {
    const { item } = properties;
    // What the server refused can be corrected and sent again.
    const refused = refusal(aboutClubReport(item))?.shown;
    const { goals, cards } = refused ?? ownEntries(item);
    const isNewScore = refused && !(properties.score && isSameScore(refused.score, properties.score));
    super(properties, `result-form ${item.key}`, {
      score: isNewScore ? scoreDraft(refused.score) : null,
      scorers: scorersDraft(goals, item.team),
      cards: cardsDraft(cards),
      note: refused?.note ?? item.said?.[item.match.home === item.team ? 'home' : 'away']?.note ?? '',
      isChanged: false
    });
  }

  /** A first report follows the live score until the user changes it. */
  liveDraft() {
    const { item, score } = this.props;
    const isReported = Boolean(reportsOf(item).mine ?? refusal(aboutClubReport(item)));
    const live = liveReport(item);
    if (!live || isReported || this.state.isChanged) return {};
    const goals = item.match.score ? missingScorers(item, item.team) : live.goals;
    const cards = withLiveCards(setAsideCards(item.sheet, item.team), live.cards);
    return {
      ...(!score && { score: scoreDraft(live.score) }),
      ...(live.cards.length > 0 && clubReportsCards(item) && { cards: cardsDraft(cards) }),
      ...(goals.length > 0 && { scorers: scorersDraft(goals, item.team) })
    };
  }

  /** @param {this['props']} properties */
  render({ item, score: given, isScoreFixed, changeScore, submit, done, cancel }) {
    const state = { ...this.state, ...this.liveDraft() };
    const { where, match, names, team } = item;
    const draft = state.score ?? (isScoreFixed ? null : scoreDraft(given));
    const { score, isComplete } = draft
      ? draftedScore(item, draft)
      : { score: /** @type {Api.Score} */ (given), isComplete: true };
    const side = {
      team,
      name: names.get(team) ?? team,
      scored: goalsToName(match, score, team),
      players: playersFrom(lineUpOf(item), squadOf(where, team))
    };
    const change = part => value => this.setState({ ...this.liveDraft(), [part]: value, isChanged: true });
    const other = match.score ?? reportsOf(item).theirs?.score;
    const differs = other && !isSameScore(score, other);
    const onSubmit = event => {
      event.preventDefault();
      const note = differs ? state.note.trim() : '';
      sendReport(item, score, draftedGoals(side, state.scorers), draftedCards([side], state.cards), note);
      done();
    };
    return form(
      { class: 'stack result-form', ...unsaved(state.isChanged), onSubmit },
      draft && scoreFields(item, draft, change('score')),
      scorerFields(side, state.scorers, change('scorers')),
      clubReportsCards(item) &&
        details(
          {},
          summary({}, texts.cards.own(state.cards.cards.length)),
          cardFields([side], state.cards, change('cards'), setAsideCards(item.sheet, team))
        ),
      differs &&
        textField({
          label: matchDay.difference.label,
          name: 'note',
          value: state.note,
          maxlength: longestExplanation,
          note: noteBelow(matchDay.difference.help),
          change: change('note')
        }),
      button({ type: 'submit', class: 'button main whole-width', disabled: !isComplete }, submit(score)),
      !draft && changeScore && action(changeScore, () => this.setState({ score: scoreDraft(given) })),
      cancel && action(texts.cancel, event => mayDiscard(event.currentTarget.form.parentNode) && cancel())
    );
  }
}
