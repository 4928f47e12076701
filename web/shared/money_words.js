// How money is written, in the language of the page.
import { number } from '../components/formats.js';
import { localeOf } from '../components/language.js';

/** Minor units of a currency. 64-bit numbers come as texts. */
export const money = amount => {
  if (!amount || !amount.currency) return '–';
  try {
    const format = new Intl.NumberFormat(localeOf(), {
      style: 'currency',
      currency: amount.currency
    });
    const digits = format.resolvedOptions().maximumFractionDigits ?? 0;
    const value = Number(amount.minor_units) / 10 ** digits;
    return Math.abs(value) < 1e6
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
