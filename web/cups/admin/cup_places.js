// A cup that is planned for more teams than have entered.
import { buttonRow, hint, numberField } from '../../components/controls.js';
import { h2, p, section } from '../../components/elements.js';
import { linkButton } from '../../components/pieces.js';
import { readEntries, toNewEntryForm } from '../../signed_in/entry_data.js';
import { toLeague } from '../../shared/route.js';
import { sendsMail } from '../../signed_in/catalogue.js';
import { freePlaces, toCupAdmin } from './cup_data.js';
import { bound } from './cup_fields.js';
import { texts } from './texts/cups.js';

const words = texts.places;

/**
 * @param {import('./cup_plan.js').Answers} answers
 * @param {(fields: object) => void} change
 */
export const placesField = (answers, change) =>
  numberField({
    ...bound(answers, change, 'places', words.label),
    maxlength: 3,
    note: sendsMail() ? words.note : words.noteWithoutEmail
  });

/**
 * Where the secretary goes after creating a cup.
 * @param {Api.Cup} cup
 */
export const toNewCup = cup => (freePlaces(cup) > 0 && sendsMail() ? toNewEntryForm(cup) : toCupAdmin(cup));

/**
 * How many places are taken, and the way to the cup's entries.
 * @param {{where: import('../../signed_in/league_season.js').Where, cup: Api.Cup}} properties
 */
export function PlacesCard({ where, cup }) {
  const entries = readEntries(where).data;
  const hasForm = entries?.forms.some(x => x.terms.league === cup.league && x.terms.season === cup.season);
  const isOpen = freePlaces(cup) > 0;
  if (!isOpen && !hasForm) return null;
  return section(
    { class: 'card stack' },
    h2({}, words.title),
    isOpen && p({}, words.taken(cup.teams.length, cup.format.places), ' ', words.drawHelp),
    entries && !hasForm && !entries.sends_email && hint(words.noEmail),
    buttonRow(
      hasForm
        ? linkButton(words.toEntries, toLeague(where, 'entries'))
        : entries?.sends_email && linkButton(words.createForm, toNewEntryForm(where), 'main')
    )
  );
}
