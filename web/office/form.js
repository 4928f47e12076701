// A form for any message of the catalogue, made of its fields.
import {
  button,
  Component,
  div,
  el,
  fieldset,
  form,
  input,
  label,
  legend,
  option,
  p,
  select,
  span,
  textarea
} from '../components/elements.js';
import { languages } from '../components/language.js';
import { texts as ruleTexts } from '../admin/texts/rules.js';
import { positionNames } from '../words.js';
import { audienceNote } from './audience.js';
import { addressed, me, sendsMail, squadOf, usesWages } from './catalogue.js';
import { Consequences } from './consequences.js';
import { hintsOf, inOrder, isAsked, isNeeded, partnerOf } from './form_hints.js';
import { send } from './outbox.js';
import { texts } from './texts.js';
import { today } from './weeks.js';

/**
 * @typedef {object} Context What the fields of a league choose from.
 * @property {string} league
 * @property {{team: string, name: string}[]} teams
 * @property {{sponsor: string, name: string}[]} sponsors
 * @property {{number: number, words: string, date: string}[]} matches
 */

/** Decisions are of the day on which they are made, unless somebody says another. */
const decidedToday = new Set(['table.adjust', 'team.withdraw']);
const dates = new Set(['date', 'start', 'end', 'date_of_birth']);
const teams = new Set(['team', 'home', 'away', 'from_team', 'to_team', 'with', 'duplicate']);
/** Here 0 is a choice, and not the lack of one. */
const withZero = new Set(['one_report_hours', 'yellow_cards', 'red_card_matches', 'draw', 'loss']);
const currencies = ['EUR', 'GBP', 'USD', 'CHF', 'SEK', 'NOK', 'DKK', 'PLN'];

export const nameOfField = (name, message = '', group = '') =>
  texts.fields[`${group}.${name}`] ??
  texts.fields[`${message}.${name}`] ??
  texts.fields[name] ??
  name;

export const nameOfChoice = name =>
  texts.choices[name] ?? texts.roles[name] ?? ruleTexts.tieBreaks[name] ?? name;

/** Leagues do not use the role MEMBER, and only an operator can make another. */
export const isGiven = choice =>
  choice !== 'MEMBER' && (choice !== 'OPERATOR' || me()?.role === 'OPERATOR');

/** Whether a value says anything: what does not is not sent. */
const says = x =>
  x !== undefined &&
  x !== '' &&
  x !== null &&
  x !== false &&
  !(Array.isArray(x) && !x.length) &&
  !(typeof x === 'object' && !Array.isArray(x) && !Object.values(x).some(says));

const same = (a, b) => JSON.stringify(a ?? '') === JSON.stringify(b ?? '');

/** @param {any} value */
function pruned(value) {
  if (Array.isArray(value)) return value.map(pruned).filter(says);
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value)
      .filter(([, x]) => says(x))
      .map(([name, x]) => [name, pruned(x)])
  );
}

/** No separator of thousands: "1,000" would be taken for one. */
const amountInput = {
  type: 'text',
  inputmode: 'decimal',
  pattern: '[0-9]+([.,][0-9]{1,2})?',
  title: texts.form.amount
};
const isAmount = field => field.name.endsWith('minor_units');
const minorOf = amount => String(Math.round(Number(String(amount).replace(',', '.')) * 100));

/** "12.50" as the catalogue has it. */
const moneyOf = ({ amount = '', currency = currencies[0] } = {}) =>
  amount === '' ? undefined : { minor_units: minorOf(amount), currency };

const amountOf = x =>
  x?.currency ? { amount: String(Number(x.minor_units) / 100), currency: x.currency } : {};

/**
 * @param {import('./catalogue.js').Field} field
 * @param {any} value
 */
function fromForm(field, value) {
  if (value === undefined) return undefined;
  if (field.kind === 'money') return moneyOf(value);
  if (isAmount(field)) return minorOf(value);
  if (field.kind === 'choice') return value || field.choices?.[0];
  if (field.kind === 'integer') {
    if (!/\d/u.test(value)) return undefined;
    return Number.isSafeInteger(Number(value)) ? Number(value) : value;
  }
  if (field.kind === 'group') {
    const parts = (field.fields ?? []).map(x => [x.name, fromForm(x, value[x.name])]);
    return parts.some(x => x[1] !== undefined) ? Object.fromEntries(parts) : undefined;
  }
  if (field.kind !== 'list') return value;
  const item = /** @type {import('./catalogue.js').Field} */ (field.item);
  if (item.kind === 'group') return value.map(x => fromForm(item, x)).filter(says);
  return Array.isArray(value)
    ? value
    : String(value ?? '')
        .split('\n')
        .map(x => x.trim())
        .filter(Boolean);
}

/** @param {import('./catalogue.js').Field} field */
function toForm(field, value) {
  if (value === undefined || value === null) return undefined;
  if (field.kind === 'money') return amountOf(value);
  if (isAmount(field)) return Number(value) ? String(Number(value) / 100) : '';
  if (field.kind === 'integer')
    return Number(value) || withZero.has(field.name) ? String(value) : '';
  if (field.kind === 'choice') return value === field.choices?.[0] ? '' : value;
  const { item } = field;
  if (item?.kind === 'group') return value.map(x => toForm(item, x));
  if (field.kind === 'group')
    return Object.fromEntries((field.fields ?? []).map(x => [x.name, toForm(x, value[x.name])]));
  return value;
}

const valuesOf = ({ operation, initial = {} }) =>
  Object.fromEntries(operation.fields.map(x => [x.name, toForm(x, initial[x.name])]));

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
      values: Object.fromEntries(
        Object.entries(values).map(([name, x]) => [name, same(x, was[name]) ? is[name] : x])
      )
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

  /** @param {string[] | null} path */
  valueAt(path) {
    return path?.reduce((at, name) => at?.[name], this.state.values);
  }

  set(path, value) {
    const values = structuredClone(this.state.values);
    let at = values;
    for (const name of path.slice(0, -1)) at = at[name] ??= {};
    at[path.at(-1)] = value;
    // Number 9 of another club is somebody else.
    const { fromSquad } = hintsOf(this.props.operation);
    if (fromSquad && ['team', 'buys', values.buys && 'with'].includes(path[0]))
      values[fromSquad] = undefined;
    // A confirmation would send what the form held before this edit.
    this.setState({ values, ...(this.state.resend ? { resend: null, problem: null } : {}) });
  }

  submit(event) {
    event.preventDefault();
    const { operation, preset = {}, context } = this.props;
    const { values } = this.state;
    const said = { ...preset };
    for (const field of operation.fields) {
      if (field.name in preset) continue;
      const isChanged = !same(values[field.name], this.before[field.name]);
      const value = fromForm(field, values[field.name]);
      // What was there and is emptied is said, as nothing.
      if (isChanged && this.before[field.name] !== undefined) said[field.name] = value;
      else if (isChanged && says(value)) said[field.name] = pruned(value);
      // An empty list would mean "as it is".
      const without = operation.fields.find(x => x.name === 'without_' + field.name);
      if (without && isChanged && !says(value)) said[without.name] = true;
      // Of a part, what was touched changes, also to nothing.
      if (isChanged && field.fields && operation.fields.some(x => x.name === 'mask'))
        said.mask = field.fields
          .map(x => x.name)
          .filter(x => !same(values[field.name]?.[x], this.before[field.name]?.[x]));
    }
    const { adds, question } = hintsOf(operation);
    const asked = question?.(said, context);
    if (asked && !confirm(asked)) return;
    Object.assign(said, adds?.(said, { league: context.league, squad: this.squad() }));
    this.showOutcome(send({ ...addressed(operation, said), label: texts.actions[operation.name].title }));
  }

  /** @param {Promise<import('./outbox.js').Outcome>} answer */
  async showOutcome(answer) {
    const { done } = this.props;
    this.setState({ busy: true, problem: null, resend: null });
    const outcome = await answer;
    this.setState({ busy: false, problem: outcome.ok ? null : outcome.body, resend: outcome.confirm });
    if (outcome.ok) done(outcome.body);
  }

  /** @param {import('./catalogue.js').Field} field */
  choices(field) {
    const { context, operation, preset } = this.props;
    if (field.name === hintsOf(operation).fromSquad)
      return this.squad().map(x => [x[field.name], `${x.shirt_number} ${x.name}`]);
    if (teams.has(field.name) && field.kind === 'text')
      return context.teams.filter(x => x.team !== preset?.team).map(x => [x.team, x.name]);
    if (field.name === 'sponsor') return context.sponsors?.map(x => [x.sponsor, x.name]);
    if (field.name === 'position') return Object.entries(positionNames());
    if (field.name === 'language') return languages();
    if (field.name === 'number') return context.matches?.map(x => [x.number, x.words]);
    return undefined;
  }

  /**
   * @param {import('./catalogue.js').Field} field
   * @param {string[]} path
   * @param {any} value
   */
  field(field, path, value) {
    const { operation } = this.props;
    const { problem } = this.state;
    const name = path.join('.');
    if (!isAsked(operation, path)) return null;
    if (field.name === 'wage_minor_units' && !this.asksWages()) return null;
    if (['mail', 'language'].includes(field.name) && !sendsMail()) return null;
    const words = nameOfField(field.name, operation.name, path[0]);
    const wrong = problem?.field && name.endsWith(problem.field);
    const common = {
      // A control of this name would hide the form's own method matches().
      name: name === 'matches' ? 'match-count' : name,
      required: isNeeded(operation, path) || says(this.valueAt(partnerOf(path))),
      'aria-invalid': wrong ? 'true' : undefined,
      onInput: event => this.set(path, event.currentTarget.value)
    };
    const labelled = (...children) =>
      label({ class: 'field', key: name }, span({}, words), ...children);
    const listed = this.choices(field);
    if (isAmount(field)) return labelled(input({ ...common, ...amountInput, value: value ?? '' }));
    if (listed)
      return labelled(
        select(
          { ...common, value: value ?? '' },
          option({ value: '' }, common.required ? texts.form.choose : texts.form.none),
          ...listed.map(([key, text]) => option({ value: key, key }, text))
        )
      );
    switch (field.kind) {
      case 'flag':
        return label(
          { class: 'check', key: name },
          input({
            type: 'checkbox',
            name,
            checked: Boolean(value),
            onChange: event => this.set(path, event.currentTarget.checked)
          }),
          words
        );
      case 'choice':
        return labelled(
          select(
            { ...common, value: value ?? '' },
            ...(field.choices ?? []).filter(isGiven).map((x, i) =>
              option(
                { value: i === 0 ? '' : x, key: x },
                i === 0 ? (texts.choices[x] ?? texts.form.none) : nameOfChoice(x)
              )
            )
          )
        );
      case 'integer':
        if (field.name === 'points') return this.points(path, value, words);
        return labelled(input({ ...common, type: 'number', step: 1, value: value ?? '' }));
      case 'money':
        return div(
          { class: 'money-field', key: name },
          labelled(
            input({
              ...common,
              ...amountInput,
              value: value?.amount ?? '',
              onInput: event => this.set([...path, 'amount'], event.currentTarget.value)
            })
          ),
          label(
            { class: 'field' },
            span({}, texts.form.currency),
            select(
              {
                value: value?.currency ?? currencies[0],
                onChange: event => this.set([...path, 'currency'], event.currentTarget.value)
              },
              ...currencies.map(x => option({ value: x, key: x }, x))
            )
          )
        );
      case 'group':
        return fieldset(
          { class: 'group', key: name },
          legend({}, words),
          ...inOrder(field.fields).map(x => this.field(x, [...path, x.name], value?.[x.name]))
        );
      case 'list':
        return this.list(field, path, value, words);
      default: {
        const type = dates.has(field.name) ? 'date' : field.name === 'time' ? 'time' : 'text';
        return labelled(
          input({ ...common, type, maxlength: 300, value: value ?? '' }),
          type === 'text' && audienceNote(operation.name, ...path)
        );
      }
    }
  }

  /** Taken or given: nobody has to know of a minus. */
  points(path, value, words) {
    const takes = !String(value ?? '-').startsWith('-') ? '' : '-';
    const amount = String(value ?? '').replace('-', '');
    return div(
      { class: 'pair', key: path.join('.') },
      label(
        { class: 'field' },
        span({}, texts.form.what),
        select(
          {
            value: takes,
            onChange: event => this.set(path, event.currentTarget.value + amount)
          },
          option({ value: '-' }, texts.form.take),
          option({ value: '' }, texts.form.give)
        )
      ),
      label(
        { class: 'field' },
        span({}, words),
        input({
          name: path.join('.'),
          type: 'text',
          inputmode: 'numeric',
          required: true,
          value: amount,
          onInput: event => this.set(path, takes + event.currentTarget.value.replace(/\D/gu, ''))
        })
      )
    );
  }

  /** Any of some. */
  ticks(path, chosen, words, all) {
    return fieldset(
      { class: 'group', key: path.join('.') },
      legend({}, words),
      ...all.map(([key, text]) =>
        label(
          { class: 'check', key },
          input({
            type: 'checkbox',
            checked: chosen.includes(key),
            onChange: event =>
              this.set(
                path,
                event.currentTarget.checked ? [...chosen, key] : chosen.filter(x => x !== key)
              )
          }),
          text
        )
      )
    );
  }

  /** Choices in an order, with room for one more. */
  ranking(field, path, chosen, words) {
    const rows = [...chosen, ''];
    const choose = (i, now) => rows.map((x, at) => (at === i ? now : x)).filter(Boolean);
    return fieldset(
      { class: 'group', key: path.join('.') },
      legend({}, words),
      ...rows.map((value, i) =>
        select(
          {
            name: [...path, i].join('.'),
            'aria-label': `${words} ${i + 1}`,
            value,
            onChange: event => this.set(path, choose(i, event.currentTarget.value))
          },
          option({ value: '' }, texts.form.none),
          ...field.item.choices.slice(1).map(x => option({ value: x, key: x }, nameOfChoice(x)))
        )
      )
    );
  }

  /** Groups one below the other; texts one a line. */
  list(field, path, value, words) {
    const name = path.join('.');
    if (field.name === 'teams' || field.name === 'sponsors') {
      const known = this.props.context[field.name].map(x => [x.sponsor ?? x.team, x.name]);
      // An account has clubs or sponsors by its role.
      const role = field.name === 'teams' ? 'TEAM_OWNER' : 'SPONSOR';
      const { values } = this.state;
      const fits = !('role' in values) || values.role === role || says(value);
      return fits && this.ticks(path, value ?? [], words, known);
    }
    if (field.item.kind === 'choice') return this.ranking(field, path, value ?? [], words);
    if (field.item.kind !== 'group')
      return label(
        { class: 'field', key: name },
        span({}, words),
        textarea({
          name,
          rows: 3,
          value: Array.isArray(value) ? value.join('\n') : (value ?? ''),
          onInput: event => this.set(path, event.currentTarget.value)
        }),
        span({ class: 'quiet' }, texts.form.oneALine),
        audienceNote(this.props.operation.name, ...path)
      );
    const all = value ?? [];
    return fieldset(
      { class: 'group', key: name },
      legend({}, words),
      ...all.map((one, i) =>
        div(
          { class: 'list-item', key: i },
          ...inOrder(field.item.fields).map(x =>
            this.field(x, [...path, i, x.name], one?.[x.name])
          ),
          button(
            {
              type: 'button',
              class: 'button small',
              onClick: () =>
                this.set(
                  path,
                  all.filter((_, at) => at !== i)
                )
            },
            texts.form.remove
          )
        )
      ),
      button(
        { type: 'button', class: 'button small', onClick: () => this.set(path, [...all, {}]) },
        texts.form.add
      )
    );
  }

  render({ operation, preset = {}, submit }, { values, busy, problem, resend }) {
    return form(
      { class: 'stack', onSubmit: event => this.submit(event) },
      ...inOrder(operation.fields)
        .filter(x => !(x.name in preset))
        .map(x => this.field(x, [x.name], values[x.name])),
      problem && !resend && p({ class: 'bad-words', role: 'alert' }, problem.detail ?? texts.form.failed),
      resend
        ? el(Consequences, {
            sentence: problem.detail,
            confirm: () => this.showOutcome(resend()),
            cancel: () => this.setState({ problem: null, resend: null })
          })
        : button(
            { type: 'submit', class: 'button main', disabled: busy },
            busy ? texts.form.busy : (submit ?? texts.form.submit)
          )
    );
  }
}

export const catalogueForm = properties => el(CatalogueForm, properties);
