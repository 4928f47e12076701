// How money is written, in the language of the page.
import { number } from '../components/formats.js';
import { localeOf } from '../components/language.js';
import { decimalsOf } from './currency_decimals.js';

/** Minor units of a currency. 64-bit numbers come as texts. */
const written = (amount, roundedFrom) => {
  if (!amount || !amount.currency) return '–';
  const { currency } = amount;
  const digits = decimalsOf(currency);
  const value = Number(amount.minor_units) / 10 ** digits;
  try {
    return new Intl.NumberFormat(localeOf(), {
      style: 'currency',
      currency,
      ...(Math.abs(value) < roundedFrom
        ? { minimumFractionDigits: digits, maximumFractionDigits: digits }
        : { notation: 'compact', minimumFractionDigits: 0, maximumFractionDigits: 2 })
    }).format(value);
  } catch {
    return `${number(value)} ${currency}`;
  }
};

/** Millions are rounded: "£1.25M". */
export const money = amount => written(amount, 1e6);

/** For accounts, where nothing may be rounded. */
export const exactMoney = amount => written(amount, Infinity);
