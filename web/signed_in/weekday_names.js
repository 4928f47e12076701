// The days of the week, for forms.
import { localeOf } from '../components/language.js';

/**
 * "Monday" to "Sunday".
 * @param {string} [locale] By default that of the page.
 */
export function weekdayNames(locale = localeOf()) {
  const format = new Intl.DateTimeFormat(locale, { weekday: 'long', timeZone: 'UTC' });
  // 2024 began on a Monday.
  return [1, 2, 3, 4, 5, 6, 7].map(x => format.format(Date.UTC(2024, 0, x)));
}
