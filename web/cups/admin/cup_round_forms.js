// The forms that change one round of a cup. Each takes a CupFormContext and the CupStage `stage`.
import { pair, textField } from '../../components/controls.js';
import { Component, el, p } from '../../components/elements.js';
import { texts as publicTexts } from '../../components/language.js';
import { stageName } from '../../shared/cup_words.js';
import { roundOf } from '../tree.js';
import { isScheduled } from '../../shared/match_rules.js';
import { send } from '../../signed_in/outbox.js';
import { cupPath } from './cup_data.js';
import { fieldGroup, groundFields, groundValues, orderField, tieRuleFields } from './cup_fields.js';
import { tieRulesOf, usualAnswers } from './cup_plan.js';
import { Displaced } from '../../fixtures/displaced.js';
import { Form } from '../../signed_in/forms.js';
import { grouped } from '../../fixtures/league_matches.js';
import { Preview } from '../../fixtures/preview.js';
import { differences } from '../../rules/rule_values.js';
import { roundsNeeded } from '../../calendar/season_dates.js';
import { Editing, publishedName, replaced } from '../../signed_in/setup_pieces.js';
import { texts } from './texts/cups.js';
import { venueNow } from '../../fixtures/venue_fields.js';

const words = texts.round;

/**
 * The cup.updateround that sets some fields of a round.
 * @param {Api.CupStage} stage
 */
const roundUpdate = (where, stage, round, revision) => ({
  method: 'PATCH',
  path: `${cupPath(where)}/rounds/${stage.stage}`,
  body: /** @satisfies {Api.Request<'PATCH', '/v1/leagues/{}/seasons/{}/cup/rounds/{}'>} */ ({
    round,
    mask: Object.keys(round),
    revision
  }),
  label: stageName(stage)
});

/**
 * The label of each date that a round can have.
 * @param {Api.CupStage} stage
 * @param {Api.CupRound} round
 */
function dateLabels(stage, { groups }, rules) {
  const numbered = (count, label) => Array.from({ length: count }, (_, i) => label(i + 1));
  if (groups) {
    const largest = Math.ceil(stage.teams.length / groups.count);
    return numbered(roundsNeeded(largest, groups.meetings || 1), words.matchday);
  }
  if (rules.format === 'TWO_LEGS') return words.legs;
  return [words.date, ...(rules.format === 'REPLAY' ? numbered(rules.replays || 1, words.replay) : [])];
}

/** @typedef {import('./cup_forms.js').CupFormContext & {stage: Api.CupStage}} RoundFormProperties */

/** @extends {Component<RoundFormProperties>} */
export class RoundForm extends Component {
  constructor(properties) {
    super(properties);
    const { cup, stage, season } = properties;
    const round = roundOf(cup, stage);
    const { name, dates, time } = round;
    const rules = tieRulesOf(round.rules ?? usualAnswers.rules);
    this.state = { name, dates, time, rules, venue: venueNow(season, round) };
    /** The cup as the user saw it, so that someone else's change is not overwritten. */
    this.cup = cup;
    this.before = this.round(this.state);
    this.preview = new Preview(() => this.setState({}));
    this.displaced = new Displaced(() => this.setState({}));
  }

  /** The form's values as fields of a CupRound. */
  round({ name, dates, time, rules, venue }) {
    const { stage, season } = this.props;
    const all = dateLabels(stage, roundOf(this.cup, stage), rules).map((_, i) => dates[i] ?? '');
    while (all.at(-1) === '') all.pop();
    return {
      name: name.trim(),
      dates: all,
      time,
      rules: tieRulesOf(rules),
      ...groundValues(season, venue)
    };
  }

  get changes() {
    return differences(this.before, this.round(this.state));
  }

  /** Asks which of the round's matches get new dates, and which league matches give way to them. */
  followDates() {
    const { where, stage } = this.props;
    const { format } = this.cup;
    const round = roundOf(this.cup, stage);
    const { changes } = this;
    // The name and the rules move nothing, and would ask again at every keystroke.
    const changed = { ...round, ...changes, name: round.name, rules: round.rules };
    const rounds = replaced(format.rounds, stage.stage - 1, changed);
    const isMoved = stage.drawn && changes.dates?.every(x => !x || x >= '1000');
    const body = { format: { ...format, rounds }, preview: true };
    this.preview.follow(isMoved ? { method: 'PATCH', path: cupPath(where), body } : null);
    const matches = (this.preview.outcome?.body.matches ?? [])
      .filter(isScheduled)
      .map(({ number, date, time, ground, ground_id }) => ({
        number,
        date,
        time,
        ground,
        ground_id
      }));
    this.displaced.follow(where, matches.length ? { changes: [{ league: where.league, matches }] } : null);
  }

  async save() {
    const { where, stage } = this.props;
    const { changes } = this;
    if (!Object.keys(changes).length) return { ok: true, body: {} };
    this.followDates();
    await this.preview.answer;
    this.followDates();
    if (await this.displaced.isNews()) return null;
    return this.displaced.sendAfter(where, roundUpdate(where, stage, changes, this.cup.revision));
  }

  scheduleFields() {
    const { stage, season } = this.props;
    const { dates, time, rules, venue } = this.state;
    const labels = dateLabels(stage, roundOf(this.cup, stage), rules);
    const dateField = (label, i) =>
      textField({
        label,
        name: `date-${i}`,
        type: 'date',
        value: dates[i] ?? '',
        change: x => this.setState({ dates: labels.map((_, at) => (at === i ? x : (dates[at] ?? ''))) })
      });
    return [
      pair(
        ...labels.map(dateField),
        textField({
          label: words.time,
          name: 'time',
          type: 'time',
          value: time,
          change: x => this.setState({ time: x })
        })
      ),
      groundFields(season, venue, x => this.setState({ venue: x })),
      stage.drawn && p({ class: 'quiet' }, words.matchesFollow)
    ];
  }

  /** @param {this['props']} properties */
  render({ stage, season, done, close }, { name, rules }) {
    this.followDates();
    const moves = this.displaced.matches.length;
    const isTournament = Boolean(this.cup.format.tournament);
    return el(
      Form,
      {
        save: () => this.save(),
        done: answer => done(words.saved, answer),
        cancel: close,
        submit: moves ? words.saveAndMove(moves) : words.save
      },
      !isTournament && this.scheduleFields(),
      !isTournament &&
        !roundOf(this.cup, stage).groups &&
        fieldGroup(
          texts.rules.title,
          tieRuleFields(rules, x => this.setState({ rules: x }))
        ),
      textField({
        label: words.name,
        name: 'name',
        maxlength: 100,
        placeholder: stageName(stage),
        value: name,
        change: x => this.setState({ name: x }),
        note: publishedName()
      }),
      this.displaced.view(season)
    );
  }
}

/**
 * The teams of a group stage that have finished level on points, in their groups or among the
 * best-placed teams.
 * @param {Api.CupStage} stage
 * @returns {{place: string, rows: Api.Standing[]}[]}
 */
export const levelTeams = stage =>
  [
    ...stage.groups.map(x => ({
      place: publicTexts.cup.group(x.name),
      table: x.complete ? x.table : []
    })),
    { place: texts.order.bestPlaced, table: stage.complete ? stage.best_placed : [] }
  ].flatMap(({ place, table }) =>
    grouped(table, x => x.points)
      .filter(([, rows]) => rows.length > 1)
      .map(([, rows]) => ({ place, rows }))
  );

/**
 * Also takes `rows`, the Standings of the level teams.
 * @param {import('./cup_forms.js').CupFormContext & {stage: Api.CupStage, rows: Api.Standing[]}} properties
 */
export function OrderForm({ where, cup, stage, rows, done, close }) {
  const draw = ({ ids, revision }, change) => {
    const order = [...roundOf(cup, stage).order.filter(x => !ids.includes(x)), ...ids];
    const teams = ids.map(id => ({ id, name: rows.find(x => x.team === id)?.name ?? id }));
    return el(
      Form,
      {
        save: () => send(roundUpdate(where, stage, { order }, revision)),
        done: answer => done(texts.order.saved, answer),
        cancel: close,
        submit: texts.order.save
      },
      p({ class: 'quiet' }, texts.order.help),
      orderField(teams, x => change({ ids: x }))
    );
  };
  return el(Editing, { initial: { ids: rows.map(x => x.team), revision: cup.revision }, draw });
}

/** A form that has nothing to fill in. */
const question = ({ done, close }, words, command, button) =>
  el(
    Form,
    {
      save: () => send(command),
      done: answer => done(words.saved, answer),
      cancel: close,
      ...button
    },
    p({}, words.help)
  );

export const ClearOrderForm = context =>
  question(context, texts.clearOrder, roundUpdate(context.where, context.stage, { order: [] }, context.cup.revision), {
    submit: texts.clearOrder.open
  });

export function CancelDrawForm(context) {
  const label = texts.cancelDraw.open(stageName(context.stage));
  const command = {
    method: 'DELETE',
    path: `${cupPath(context.where)}/draws/${context.stage.stage}`,
    body: /** @satisfies {Api.Request<'DELETE', '/v1/leagues/{}/seasons/{}/cup/draws/{}'>} */ ({
      revision: context.cup.revision
    }),
    label
  };
  return question(context, texts.cancelDraw, command, { submit: label, isDestructive: true });
}
