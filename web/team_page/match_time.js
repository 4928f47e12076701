// When a match is played, as seen from today.
import { span } from '../components/elements.js';
import { localDate } from '../shared/league_time.js';
import { day, dayOfSeason } from '../shared/words.js';
import { texts } from './texts/team.js';

const dayMs = 86400000;

/**
 * Today's date at the league's grounds, as "2026-09-05".
 * @param {string} [timeZone] The season's.
 */
export const todayIn = timeZone => localDate(Date.now(), timeZone);

/**
 * @param {{date: string, time: string}} match
 * @param {string} today
 */
export function whenText({ date, time }, today) {
  const days = (Date.parse(date) - Date.parse(today)) / dayMs;
  const near = [texts.next.today, texts.next.tomorrow][days];
  const kickOff = time ? texts.next.kickOff(time) : texts.next.noKickOff;
  return [near ? `${near}, ${dayOfSeason(date)}` : day(date), ' · ', span({}, kickOff)];
}
