// A form for any message of the catalogue, made of its fields.
import { problem as refusal } from '../components/controls.js';
import { button, Component, el, form } from '../components/elements.js';
import { fieldsOf } from '../forms/fields.js';
import { messageOf, same, valuesOf } from '../forms/values.js';
import { addressed, squadOf, usesWages } from '../signed_in/catalogue.js';
import { Consequences } from '../signed_in/consequences.js';
import { hintsOf } from './form_hints.js';
import { send } from '../signed_in/outbox.js';
import { texts } from '../signed_in/texts/office.js';
import { today } from '../signed_in/weeks.js';

/**
 * @typedef {object} Context What the fields of a league choose from.
 * @property {string} league
 * @property {{team: string, name: string}[]} teams
 * @property {{sponsor: string, name: string}[]} sponsors
 * @property {(Pick<Api.Fixture, 'number' | 'date' | 'score' | 'stage'> & {words: string})[]} matches
 */

/** Decisions are of the day on which they are made, unless somebody says another. */
const decidedToday = new Set(['table.adjust', 'team.withdraw']);

/**
 * @typedef {{operation: any, preset: any, context: {league: any, teams: Api.TeamRef[], sponsors: Api.SponsorDetails[],
 *   matches: any[]}, done: Function, submit: any, isDestructive?: boolean, initial: any}} CatalogueFormProperties
 */

/** @extends {Component<CatalogueFormProperties>} */
export class CatalogueForm extends Component {
  constructor(properties) {
    super(properties);
    const { operation } = properties;
    const values = valuesOf(properties);
    this.before = structuredClone(values);
    if (decidedToday.has(operation.name)) values.date = today();
    /** @type {{values: any, busy: boolean, problem: any, resend?: (() => Promise<any>) | null}} */
    this.state = { values, busy: false, problem: null };
  }

  /** What nobody has touched here follows the league: the form may have begun with older data. */
  componentDidUpdate() {
    const [was, is] = [this.before, valuesOf(this.props)];
    if (same(was, is)) return;
    this.before = is;
    this.setState(({ values }) => ({
      values: Object.fromEntries(Object.entries(values).map(([name, x]) => [name, same(x, was[name]) ? is[name] : x]))
    }));
  }

  /** Of the club whose player is meant. */
  squad() {
    const { operation, preset, context } = this.props;
    const said = { ...this.state.values, ...preset };
    return hintsOf(operation).fromSquad ? squadOf(context, said.buys ? said.with : said.team) : [];
  }

  asksWages() {
    const { preset, context } = this.props;
    return usesWages(context, squadOf(context, preset?.team ?? this.state.values.team));
  }

  set(path, value) {
    const values = structuredClone(this.state.values);
    let at = values;
    for (const name of path.slice(0, -1)) at = at[name] ??= {};
    at[path.at(-1)] = value;
    // Number 9 of another club is somebody else.
    const { fromSquad } = hintsOf(this.props.operation);
    if (fromSquad && ['team', 'buys', values.buys && 'with'].includes(path[0])) values[fromSquad] = undefined;
    // A confirmation would send what the form held before this edit.
    this.setState({ values, ...(this.state.resend ? { resend: null, problem: null } : {}) });
  }

  submit(event) {
    event.preventDefault();
    const { operation, preset = {}, context } = this.props;
    const said = messageOf(operation, preset, this.before, this.state.values);
    const { adds, question } = hintsOf(operation);
    const asked = question?.(said, context);
    if (asked && !confirm(asked)) return;
    Object.assign(said, adds?.(said, { context, squad: this.squad(), values: this.state.values }));
    this.showOutcome(send({ ...addressed(operation, said), label: texts.actions[operation.name].title }));
  }

  /** @param {Promise<import('../signed_in/outbox.js').Outcome>} answer */
  async showOutcome(answer) {
    const { done } = this.props;
    this.setState({ busy: true, problem: null, resend: null });
    const outcome = await answer;
    this.setState({ busy: false, problem: outcome.ok ? null : outcome.body, resend: outcome.confirm });
    if (outcome.ok) done(outcome.body);
  }

  /** @param {this['props']} properties */
  render({ operation, preset = {}, context, submit, isDestructive }, { values, busy, problem, resend }) {
    return form(
      { class: 'stack', onSubmit: event => this.submit(event) },
      ...fieldsOf({
        operation,
        preset,
        context,
        values,
        wrongField: problem?.field,
        squad: () => this.squad(),
        asksWages: () => this.asksWages(),
        set: (path, value) => this.set(path, value)
      }),
      problem && !resend && refusal(problem.detail ?? texts.form.failed),
      resend
        ? el(Consequences, {
            sentence: problem.detail,
            confirm: () => this.showOutcome(resend()),
            cancel: () => this.setState({ problem: null, resend: null })
          })
        : button(
            { type: 'submit', class: isDestructive ? 'button danger' : 'button main', disabled: busy },
            busy ? texts.form.busy : (submit ?? texts.form.submit)
          )
    );
  }
}
