// Converts between a message's fields and the values of its form.
import { fromMinorUnits, toMinorUnits } from '../signed_in/amounts.js';

/** @typedef {import('../signed_in/operations.js').Field} Field */

/** Fields in which 0 is a value, rather than the lack of one. */
const withZero = new Set(['one_report_hours', 'yellow_cards', 'red_card_matches', 'draw', 'loss']);

export const currencies = ['EUR', 'GBP', 'USD', 'CHF', 'SEK', 'NOK', 'DKK', 'PLN'];

/** Whether a value is filled in. Empty values are not sent. */
export const isFilled = x =>
  x !== undefined &&
  x !== '' &&
  x !== null &&
  x !== false &&
  !(Array.isArray(x) && !x.length) &&
  !(typeof x === 'object' && !Array.isArray(x) && !Object.values(x).some(isFilled));

export const same = (a, b) => JSON.stringify(a ?? '') === JSON.stringify(b ?? '');

/** @param {any} value */
function pruned(value) {
  if (Array.isArray(value)) return value.map(pruned).filter(isFilled);
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value)
      .filter(([, x]) => isFilled(x))
      .map(([name, x]) => [name, pruned(x)])
  );
}

export const isAmount = field => field.name.endsWith('minor_units');

/**
 * The currency of the first sum of money among some values. Their bare amounts, such as bonuses, are in it too.
 * @param {any} values
 * @returns {string | undefined}
 */
export const currencyIn = values =>
  values && typeof values === 'object'
    ? (values.currency ?? Object.values(values).map(currencyIn).find(Boolean))
    : undefined;

/** "12.50" as the catalogue has it. */
const moneyOf = ({ amount = '', currency = currencies[0] } = {}) =>
  amount === '' ? undefined : { minor_units: toMinorUnits(amount, currency), currency };

const amountOf = x =>
  x?.currency ? { amount: fromMinorUnits(x.minor_units, x.currency) || '0', currency: x.currency } : {};

/**
 * @param {Field} field
 * @param {any} value
 * @param {string} [currency]
 */
function fromForm(field, value, currency) {
  if (value === undefined) return undefined;
  if (field.kind === 'money') return moneyOf(value);
  if (isAmount(field)) return toMinorUnits(String(value), currency);
  if (field.kind === 'choice') return value || field.choices?.[0];
  if (field.kind === 'integer') {
    if (!/\d/u.test(value)) return undefined;
    return Number.isSafeInteger(Number(value)) ? Number(value) : value;
  }
  if (field.kind === 'group') {
    const parts = (field.fields ?? []).map(x => [x.name, fromForm(x, value[x.name], currency)]);
    return parts.some(x => x[1] !== undefined) ? Object.fromEntries(parts) : undefined;
  }
  if (field.kind !== 'list') return value;
  const item = /** @type {Field} */ (field.item);
  if (item.kind === 'group') return value.map(x => fromForm(item, x, currency)).filter(isFilled);
  return Array.isArray(value)
    ? value
    : String(value ?? '')
        .split('\n')
        .map(x => x.trim())
        .filter(Boolean);
}

/** @param {Field} field */
function toForm(field, value, currency) {
  if (value === undefined || value === null) return undefined;
  if (field.kind === 'money') return amountOf(value);
  if (isAmount(field)) return fromMinorUnits(value, currency);
  if (field.kind === 'integer') return Number(value) || withZero.has(field.name) ? String(value) : '';
  if (field.kind === 'choice') return value === field.choices?.[0] ? '' : value;
  const { item } = field;
  if (item?.kind === 'group') return value.map(x => toForm(item, x, currency));
  if (field.kind === 'group')
    return Object.fromEntries((field.fields ?? []).map(x => [x.name, toForm(x, value[x.name], currency)]));
  return value;
}

export const valuesOf = ({ operation, initial = {} }) =>
  Object.fromEntries(operation.fields.map(x => [x.name, toForm(x, initial[x.name], currencyIn(initial))]));

/**
 * The message for a form's values: the preset fields, and those that the user has changed.
 * @param {import('../signed_in/operations.js').Operation} operation
 * @param {Record<string, any>} preset
 * @param {Record<string, any>} before The values that the form started with.
 * @param {Record<string, any>} values
 */
export function messageOf({ fields }, preset, before, values) {
  const message = { ...preset };
  const has = name => fields.some(x => x.name === name);
  for (const field of fields) {
    const { name } = field;
    if (name in preset || same(values[name], before[name])) continue;
    const value = fromForm(field, values[name], currencyIn(values));
    // A value that the user has cleared is sent as empty.
    if (before[name] !== undefined) message[name] = value;
    else if (isFilled(value)) message[name] = pruned(value);
    // An empty list would mean "unchanged".
    if (has('without_' + name) && !isFilled(value)) message['without_' + name] = true;
    // The mask lists the parts that have changed, including those that are now empty.
    if (field.fields && has('mask'))
      message.mask = field.fields.map(x => x.name).filter(x => !same(values[name]?.[x], before[name]?.[x]));
  }
  return message;
}
