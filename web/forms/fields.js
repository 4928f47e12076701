// The controls of a generated form, one for each kind of field.
import { action, areaField, checkField, pair, selectField, textField } from '../components/controls.js';
import { div, fieldset, legend, option, select, span } from '../components/elements.js';
import { languages } from '../components/language.js';
import { audienceNote } from '../signed_in/audience.js';
import { sendsMail } from '../signed_in/catalogue.js';
import { playedField } from '../signed_in/match_played.js';
import { hintsOf, inOrder, isAsked, isNeeded, partnerOf, scoredMatchAwarded } from './form_hints.js';
import { amountField } from '../signed_in/amounts.js';
import { texts } from '../signed_in/texts/office.js';
import { positionNames } from '../shared/words.js';
import { isGiven, nameOfChoice, nameOfField } from './names.js';
import { currencies, currencyIn, isAmount, isFilled } from './values.js';

/** @typedef {import('../signed_in/operations.js').Field} Field */

/**
 * @typedef {object} FormState
 * @property {import('../signed_in/operations.js').Operation} operation
 * @property {Record<string, any>} preset Fields that are not asked for.
 * @property {import('./form.js').Context} context
 * @property {Record<string, any>} values
 * @property {string} [wrongField] The field that the server has refused.
 * @property {() => any[]} squad The players to choose from.
 * @property {() => boolean} asksWages
 * @property {(path: any[], value: any) => void} set
 */

/**
 * @typedef {object} Slot One field at its place in a form.
 * @property {FormState} form
 * @property {Field} field
 * @property {any[]} path
 * @property {import('../components/controls.js').Field} control What most controls need.
 */

const dateFields = new Set(['date', 'start', 'end', 'date_of_birth']);
const teamFields = new Set(['team', 'home', 'away', 'from_team', 'to_team', 'with', 'duplicate']);

/**
 * @param {Record<string, any>} values
 * @param {string[] | null} path
 */
const valueAt = (values, path) => path?.reduce((at, name) => at?.[name], values);

/** @param {import('../components/controls.js').Field} field */
const group = ({ name, label }, ...children) => fieldset({ class: 'group', key: name }, legend({}, label), ...children);

/**
 * The options of a field that refers to something in the league, as [value, text].
 * @param {Slot} slot
 */
function knownValues({ form: { operation, context, preset, squad }, field: { name, kind } }) {
  if (name === hintsOf(operation).fromSquad) return squad().map(x => [x[name], `${x.shirt_number} ${x.name}`]);
  if (teamFields.has(name) && kind === 'text')
    return context.teams.filter(x => x.team !== preset.team).map(x => [x.team, x.name]);
  if (name === 'sponsor') return context.sponsors?.map(x => [x.sponsor, x.name]);
  if (name === 'position') return Object.entries(positionNames());
  if (name === 'language') return languages();
  if (name === 'number') return context.matches?.map(x => [x.number, x.words]);
  return undefined;
}

/**
 * Points are deducted or awarded, so that nobody has to type a minus sign.
 * @param {import('../components/controls.js').Field} field
 */
function pointsField({ name, label, value = '', change }) {
  const sign = value === '' || value.startsWith('-') ? '-' : '';
  const amount = value.replace(/\D/gu, '');
  // A plus sign keeps the choice while there are no digits.
  const set = (newSign, digits) => change((newSign || (digits ? '' : '+')) + digits);
  return pair(
    selectField({
      label: texts.form.what,
      name: name + '.sign',
      value: sign,
      options: [
        ['-', texts.form.take],
        ['', texts.form.give]
      ],
      change: chosen => set(chosen, amount)
    }),
    textField({
      label,
      name,
      inputmode: 'numeric',
      required: true,
      value: amount,
      change: text => set(sign, text.replace(/\D/gu, ''))
    })
  );
}

/** @param {Slot} slot */
const moneyField = ({ form, path, control }) =>
  div(
    { class: 'money-field', key: control.name },
    amountField({
      ...control,
      currency: control.value.currency,
      value: control.value.amount ?? '',
      change: amount => form.set([...path, 'amount'], amount)
    }),
    selectField({
      label: texts.form.currency,
      name: control.name + '.currency',
      value: control.value.currency ?? currencies[0],
      options: [...new Set([...currencies, control.value.currency ?? currencies[0]])].map(x => [x, x]),
      change: currency => form.set([...path, 'currency'], currency)
    })
  );

/** @param {Slot} slot The teams or sponsors of an account, which depend on its role. */
function checkList({ form: { context, values }, field, control }) {
  const chosen = control.value || [];
  const roles = field.name === 'teams' ? ['TEAM_OWNER', 'LEAGUE_ADMINISTRATOR'] : ['SPONSOR'];
  if ('role' in values && !roles.includes(values.role) && !chosen.length) return null;
  const box = ({ name, sponsor, team, key = sponsor ?? team }) =>
    checkField({
      label: name,
      name: `${control.name}.${key}`,
      value: chosen.includes(key),
      change: isOn => control.change(isOn ? [...chosen, key] : chosen.filter(x => x !== key))
    });
  return group(control, ...context[field.name].map(box));
}

/** @param {Slot} slot Choices in an order, with room for one more. */
function ranking({ field, control }) {
  const rows = [...(control.value || []), ''];
  const choose = (i, choice) => control.change(rows.map((x, at) => (at === i ? choice : x)).filter(Boolean));
  const choices = field.item?.choices?.slice(1) ?? [];
  const rank = (value, i) =>
    select(
      {
        name: `${control.name}.${i}`,
        'aria-label': `${control.label} ${i + 1}`,
        value,
        onChange: event => choose(i, event.currentTarget.value)
      },
      option({ value: '' }, texts.form.none),
      ...choices.map(x => option({ value: x, key: x }, nameOfChoice(x)))
    );
  return group(control, ...rows.map(rank));
}

/** @param {Slot} slot */
function groupList({ form, field, path, control }) {
  const all = control.value || [];
  const item = (_, i) =>
    div(
      { class: 'list-item', key: i },
      ...controlsOf(form, field.item?.fields, [...path, i]),
      action(texts.form.remove, () => control.change(all.filter((_, at) => at !== i)), 'small')
    );
  const add = action(texts.form.add, () => control.change([...all, {}]), 'small');
  return group(control, ...all.map(item), add);
}

/** @param {Slot} slot */
function listField(slot) {
  const { form, field, path } = slot;
  if (field.name === 'teams' || field.name === 'sponsors') return checkList(slot);
  if (field.item?.kind === 'choice') return ranking(slot);
  if (field.item?.kind === 'group') return groupList(slot);
  const { label, name, value, change } = slot.control;
  return areaField({
    ...{ label, name, change, rows: 3 },
    value: Array.isArray(value) ? value.join('\n') : value,
    note: [span({ class: 'quiet' }, texts.form.oneALine), audienceNote(form.operation.name, ...path)]
  });
}

/** @type {Record<Field['kind'], (slot: Slot) => any>} */
const controlsByKind = {
  flag: ({ control: { label, name, value, change } }) => checkField({ label, name, value, change }),
  choice: ({ field, control }) =>
    selectField({
      ...control,
      options: (field.choices ?? [])
        .filter(isGiven)
        .map((x, i) => (i === 0 ? ['', texts.choices[x] ?? texts.form.none] : [x, nameOfChoice(x)]))
    }),
  integer: ({ field, control }) =>
    field.name === 'points' ? pointsField(control) : textField({ ...control, type: 'number', step: 1 }),
  money: moneyField,
  group: ({ form, field, path, control }) => group(control, ...controlsOf(form, field.fields, path)),
  list: listField,
  text: ({ form, field, path, control }) => {
    const type = dateFields.has(field.name) ? 'date' : field.name === 'time' ? 'time' : 'text';
    const note = type === 'text' && audienceNote(form.operation.name, ...path);
    return textField({ ...control, type, maxlength: 300, note });
  }
};

/**
 * @param {FormState} form
 * @param {Field} field
 * @param {any[]} path
 */
function controlOf(form, field, path) {
  const { operation, values, wrongField } = form;
  if (operation.name === 'result.correct' && field.name === 'played')
    return playedField(scoredMatchAwarded({ ...values, ...form.preset }, form.context), values.played, x =>
      form.set(path, x)
    );
  if (!isAsked(operation, path)) return null;
  if (field.name === 'wage_minor_units' && !form.asksWages()) return null;
  if (['mail', 'language'].includes(field.name) && !sendsMail()) return null;
  const name = path.join('.');
  const control = {
    label: nameOfField(field.name, operation.name, path[0]),
    // A control of this name would hide the form's own method matches().
    name: name === 'matches' ? 'match-count' : name,
    value: valueAt(values, path) ?? '',
    required: isNeeded(operation, path) || isFilled(valueAt(values, partnerOf(path))),
    'aria-invalid': wrongField && name.endsWith(wrongField) ? 'true' : undefined,
    change: value => form.set(path, value)
  };
  if (isAmount(field)) return amountField({ ...control, currency: currencyIn(form.values) ?? '' });
  const slot = { form, field, path, control };
  const known = knownValues(slot);
  if (!known) return controlsByKind[field.kind](slot);
  const none = ['', control.required ? texts.form.choose : texts.form.none];
  return selectField({ ...control, options: [none, ...known] });
}

/**
 * @param {FormState} form
 * @param {Field[] | undefined} fields
 * @param {any[]} path
 * @returns {any[]}
 */
const controlsOf = (form, fields, path) => inOrder(fields).map(x => controlOf(form, x, [...path, x.name]));

/** @param {FormState} form */
export const fieldsOf = form =>
  controlsOf(
    form,
    form.operation.fields.filter(x => !(x.name in form.preset)),
    []
  );
