// Amounts of money in forms.
import { textField } from '../components/controls.js';

/** @param {import('../components/controls.js').Field} field Takes no thousands separator: "1,000" would be 1. */
export const amountField = field =>
  textField({
    inputmode: 'decimal',
    pattern: '[0-9]+([.,][0-9]{1,2})?',
    autocomplete: 'off',
    ...field
  });

const minorUnitsIn = currency =>
  10 ** (new Intl.NumberFormat('en', { style: 'currency', currency }).resolvedOptions().maximumFractionDigits ?? 2);

/** "12.50" in minor units, as the API writes them. */
export const toMinorUnits = (text, currency = 'GBP') =>
  String(Math.round(Number(text.replace(',', '.')) * minorUnitsIn(currency)));

/** The reverse; empty for none. */
export const fromMinorUnits = (minor, currency = 'GBP') =>
  Number(minor) ? String(Number(minor) / minorUnitsIn(currency)) : '';
