// A competition's tariff of fines, and the deadline for a result that it sets.
import { addDays, offsetMsOn } from './dates.mjs';

export const fineFields = ['yellow_card_fine', 'red_card_fine', 'walkover_fine', 'late_result_fine'];

/** The part of a desk's rules that is about fines, with the documented defaults and plain amounts. */
export const tariffOf = (rules = {}) => ({
  ...Object.fromEntries(fineFields.map(x => [x, Number(rules[x]?.minor_units ?? 0)])),
  late_result_days: rules.late_result_days ?? 2,
  propose_fines: rules.propose_fines ?? false
});

/** The time from which a match's result is late, or 0 if there is no fine for that. */
export function resultDueMs({ date }, tariff) {
  if (!date || tariff.late_result_fine === 0) return 0;
  const firstLateDate = addDays(date, 1 + tariff.late_result_days);
  return Date.parse(firstLateDate) - offsetMsOn(firstLateDate);
}
