// Says who was reminded by email, and who could not be.
import { language } from '../components/language.js';
import { texts } from './texts/office.js';

/**
 * One sentence for each outcome.
 * @param {{team: string, outcome: string}[]} reminders
 * @param {Map<string, string>} names
 */
export function reminderOutcomes(reminders, names) {
  const list = new Intl.ListFormat(language);
  return Object.entries(texts.mail.reminded)
    .flatMap(([outcome, sentence]) => {
      const teams = reminders.filter(x => x.outcome === outcome).map(x => names.get(x.team) ?? '');
      return teams.length > 0 ? [sentence(list.format(teams))] : [];
    })
    .join(' ');
}
