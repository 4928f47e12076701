// How money is written, in the language of the page.
import { number } from '../components/formats.js';
import { localeOf } from '../components/language.js';

/** Minor units of a currency. 64-bit numbers come as texts. */
const written = (amount, roundedFrom) => {
  if (!amount || !amount.currency) return '–';
  try {
    const format = new Intl.NumberFormat(localeOf(), {
      style: 'currency',
      currency: amount.currency
    });
    const digits = format.resolvedOptions().maximumFractionDigits ?? 0;
    const value = Number(amount.minor_units) / 10 ** digits;
    return Math.abs(value) < roundedFrom
      ? format.format(value)
      : new Intl.NumberFormat(localeOf(), {
          style: 'currency',
          currency: amount.currency,
          notation: 'compact',
          maximumFractionDigits: 2
        }).format(value);
  } catch {
    return `${number(Number(amount.minor_units))} ${amount.currency}`;
  }
};

/** Millions are rounded: "£1.25M". */
export const money = amount => written(amount, 1e6);

/** For accounts, where nothing may be rounded. */
export const exactMoney = amount => written(amount, Infinity);
