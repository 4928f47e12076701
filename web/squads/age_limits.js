// A competition's age limits in words. The server decides who is within them.
import { texts } from './texts/registrations.js';
import { p } from '../components/elements.js';
import { birthday } from '../shared/words.js';

/**
 * "Players must be under 12 on 31 Aug 2026."; empty if there are no limits.
 * @param {Api.AgeLimits | null | undefined} limits
 */
export function ageLimitsText(limits) {
  if (!limits) return '';
  const { under, over } = limits;
  const date = birthday(limits.cut_off);
  if (under && over) return texts.limits.between(over, under, date);
  return under ? texts.limits.under(under, date) : texts.limits.over(over, date);
}

/**
 * A desk's age limits as a paragraph, if it has any.
 * @param {{rules?: Api.DeskRules}} desk
 */
export const ageLimitsNote = desk =>
  desk?.rules?.age_limits && p({ class: 'quiet' }, ageLimitsText(desk.rules.age_limits));

/**
 * Why a player's age makes them ineligible; empty if it does not, or they have a dispensation.
 * @param {Api.Desk} desk As it is read for the player's team.
 * @param {string} player The player's key.
 * @returns {string}
 */
export function ageProblem(desk, player) {
  if (!desk.rules.age_limits || desk.registrations.some(x => x.player === player && x.dispensation)) return '';
  const finding = desk.ages.find(x => x.player === player)?.finding ?? 'NO_DATE_OF_BIRTH';
  return texts.findings[finding] ?? '';
}
