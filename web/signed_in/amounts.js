// Amounts of money in forms. An amount without a currency, such as a wage, has two decimals.
import { textField } from '../components/controls.js';
import { number } from '../components/formats.js';
import { decimalsOf } from '../shared/currency_decimals.js';
import { texts } from './texts/shared.js';

const decimalMark = () => (number(0.5).includes(',') ? ',' : '.');

/**
 * Accepts at most the currency's decimals, and no thousands separator. Three decimals must follow the decimal mark of
 * the page's language, so that "1,000" is never read as 1.
 * @param {import('../components/controls.js').Field & {currency: string}} field
 */
export function amountField({ currency, ...field }) {
  const decimals = decimalsOf(currency);
  const longer = decimals > 2 ? `|[${decimalMark()}][0-9]{3,${decimals}}` : '';
  return textField({
    inputmode: decimals > 0 ? 'decimal' : 'numeric',
    pattern: decimals > 0 ? `[0-9]+([.,][0-9]{1,2}${longer})?` : '[0-9]+',
    title: texts.amountFormat(decimals, `12${decimalMark()}${'5'.padEnd(decimals, '0')}`),
    autocomplete: 'off',
    ...field
  });
}

/** "12.50" in minor units, as the API writes them. */
export const toMinorUnits = (text, currency = '') =>
  String(Math.round(Number(text.replace(',', '.')) * 10 ** decimalsOf(currency)));

/** The reverse; empty for none. */
export const fromMinorUnits = (minor, currency = '') =>
  Number(minor) ? String(Number(minor) / 10 ** decimalsOf(currency)).replace(/\.(?=\d{3})/u, decimalMark()) : '';
