// Settings: how yellow cards and walkovers affect suspensions in each division and cup.
import { action, checkField, numberField, pair, selectField } from '../components/controls.js';
import { Component, div, el, fieldset, legend, p } from '../components/elements.js';
import { phraseText } from '../components/phrases.js';
import { readCup } from '../shared/league_data.js';
import { leaguePath } from '../shared/route.js';
import { roundName } from '../shared/words.js';
import { CompetitionRules } from '../signed_in/competition_rules.js';
import { Form } from '../signed_in/forms.js';
import { send } from '../signed_in/outbox.js';
import { texts as disciplineTexts } from './texts/discipline.js';

/** @import { DivisionView } from '../signed_in/league_season.js' */
/** @typedef {{cards: string, matches: string}} StepDraft */

const texts = disciplineTexts.rules;
const mostSteps = 10;
const count = { pattern: '0*[1-9][0-9]*', maxlength: 3, required: true };
const note = text => p({ class: 'quiet' }, text);

/**
 * A single limit is shown as one step.
 * @param {Api.DeskRules} rules
 */
function stepsOf({ yellow_card_steps, yellow_cards }) {
  if (yellow_card_steps?.steps.length) return yellow_card_steps.steps;
  return yellow_cards ? [{ cards: yellow_cards, matches: 1 }] : [];
}

/**
 * The rules that stand for these steps, or none if they are unchanged. One step of one match is the
 * usual limit, except in a cup, where only steps of its own override its divisions'.
 * @param {StepDraft[]} drafts
 * @param {import('../signed_in/competition_rules.js').RulesFormProperties} properties
 */
function rulesOfSteps(drafts, { competition, rules }) {
  const steps = drafts.map(x => ({ cards: Number(x.cards), matches: Number(x.matches) }));
  const textOf = all => all.map(x => `${x.cards} ${x.matches}`).join();
  if (textOf(steps) === textOf(stepsOf(rules))) return {};
  if (steps.length > (competition.isCup ? 0 : 1) || steps[0]?.matches > 1) return { yellow_card_steps: { steps } };
  return { yellow_card_steps: {}, yellow_cards: steps[0]?.cards ?? 0 };
}

/**
 * The next step continues the series: 5, 10, 15.
 * @param {StepDraft[]} steps
 */
function stepAfter(steps) {
  const [last, before] = [steps.at(-1), steps.at(-2)];
  if (!last) return { cards: '5', matches: '1' };
  const cards = 2 * Number(last.cards) - Number(before?.cards ?? 0);
  return { cards: cards > 0 ? String(cards) : '', matches: String(Number(last.matches) + 1 || '') };
}

/**
 * Each round's name and its label.
 * @param {DivisionView} competition
 * @returns {[string, string][]}
 */
function roundsOf({ isCup, where, fixtures }) {
  if (isCup) return (readCup(where).data?.stages ?? []).map(x => [x.name, phraseText(x.phrase, x.name)]);
  return [...new Set(fixtures.map(x => x.round).filter(Boolean))].map(x => [x, roundName(x)]);
}

/** @extends {Component<import('../signed_in/competition_rules.js').RulesFormProperties>} */
class SuspensionRulesForm extends Component {
  constructor(properties) {
    super(properties);
    const { rules } = properties;
    this.state = {
      cards: Boolean(rules.cards),
      steps: stepsOf(rules).map(x => ({ cards: String(x.cards), matches: String(x.matches) })),
      round: rules.yellow_card_reset?.round ?? '',
      walkovers: Boolean(rules.conceded_walkovers_serve)
    };
  }

  save() {
    const { where, name } = this.props.competition;
    const { cards, steps, round, walkovers } = this.state;
    const rules = {
      cards,
      ...rulesOfSteps(steps, this.props),
      yellow_card_reset: { round },
      conceded_walkovers_serve: walkovers
    };
    return send({ method: 'PATCH', path: `${leaguePath(where)}desk`, body: { rules }, label: texts.editOf(name) });
  }

  /** @param {StepDraft[]} steps */
  stepFields(steps) {
    const change = changed => this.setState({ steps: changed });
    const field = (i, name) =>
      numberField({
        ...count,
        name: `${name}-${i}`,
        label: texts[name](i + 1),
        value: steps[i][name],
        change: value => change(steps.map((x, at) => (at === i ? { ...x, [name]: value } : x)))
      });
    return fieldset(
      { class: 'group stack' },
      legend({}, texts.steps),
      ...steps.map((_, i) => pair(field(i, 'cards'), field(i, 'matches'))),
      note(steps.length > 0 ? texts.stepsNote : texts.noSteps),
      div(
        { class: 'button-row' },
        steps.length < mostSteps && action(texts.addStep, () => change([...steps, stepAfter(steps)]), 'small'),
        steps.length > 0 && action(texts.removeStep, () => change(steps.slice(0, -1)), 'small')
      )
    );
  }

  /** @param {this['props']} properties */
  render({ competition, done, cancel }, { cards, steps, round, walkovers }) {
    const bound = (name, label, value) => ({ name, label, value, change: x => this.setState({ [name]: x }) });
    // Last season's cup may have had a round that this one lacks.
    const rounds = new Map([['', texts.never], ...roundsOf(competition)]);
    if (!rounds.has(round)) rounds.set(round, roundName(round));
    return el(
      Form,
      { save: () => this.save(), submit: texts.save, done, cancel },
      checkField(bound('cards', texts.recordCards, cards)),
      cards && this.stepFields(steps),
      cards && selectField({ ...bound('round', texts.reset, round), options: [...rounds], note: texts.resetNote }),
      cards && competition.isCup && note(texts.cupNote),
      checkField(bound('walkovers', texts.walkovers, walkovers)),
      note(texts.walkoversNote)
    );
  }
}

/** @param {Api.DeskRules} rules */
function summary(rules) {
  const steps = stepsOf(rules).map(x => texts.step(x.cards, x.matches));
  const round = rules.yellow_card_reset?.round;
  const cards = rules.cards
    ? [steps.join(', ') || texts.noSteps, round && texts.cleared(roundName(round))]
    : [texts.off];
  return [...cards, rules.conceded_walkovers_serve && texts.walkoversCount].filter(Boolean).join(' · ');
}

/** @param {{where: any, season: Api.LeagueSeason}} properties */
export const SuspensionRules = ({ where, season }) =>
  el(CompetitionRules, { where, season, texts, summary, form: SuspensionRulesForm });
