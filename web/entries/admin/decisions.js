// The forms that approve and reject applications.
import { areaField, checkField, hint, selectField, textField } from '../../components/controls.js';
import { el, p } from '../../components/elements.js';
import { freePlaces } from '../../cups/admin/cup_data.js';
import { readCup } from '../../shared/league_data.js';
import { money } from '../../shared/money_words.js';
import { Form } from '../../signed_in/forms.js';
import { pyramidPath } from '../../signed_in/league_season.js';
import { send } from '../../signed_in/outbox.js';
import { Editing } from '../../signed_in/setup_pieces.js';
import { refreshed } from '../../signed_in/entry_data.js';
import { longestText } from '../entry_text.js';
import { texts } from '../texts/entries.js';
import { approveAll, canInvite, proposedClub, sendApproval } from './approval.js';
import { divisionOptions } from './form_editor.js';

/**
 * @typedef {object} Decision
 * @property {import('../../signed_in/league_season.js').Where} where
 * @property {Api.LeagueSeason} season
 * @property {Api.Club[]} clubs
 * @property {Api.EntryForm} form
 * @property {Api.EntryApplication} entry
 * @property {() => void} close
 */

/**
 * A free place is filled without a question.
 * @param {Api.EntryTerms} terms
 * @param {import('../../components/controls.js').Field} field
 */
function replacementField(terms, field) {
  const cup = readCup(terms).data;
  if (!cup || freePlaces(cup) > 0) return null;
  return selectField({ ...field, options: [['', texts.replacesNobody], ...cup.teams.map(x => [x.team, x.name])] });
}

/** @param {Decision} properties */
export function ApprovalForm({ where, season, clubs, form: { terms }, entry, close }) {
  const isNew = entry.stage === 'PENDING';
  const initial = {
    ...{ name: entry.team_name, club_name: entry.club_name, league: terms.league, replaces: '' },
    ...{ club: proposedClub(entry, clubs), same_team: !isNew, charges: true }
  };
  const draw = (values, change) => {
    const bound = name => ({
      label: texts.fields[name],
      name,
      value: values[name],
      change: x => change({ [name]: x })
    });
    const { name, club, club_name, league, replaces, same_team } = values;
    const chosen = clubs.find(x => x.club === club);
    const invites = canInvite(entry) && (values.invites ?? !entry.clubs.includes(club));
    const save = async () => {
      const body = {
        ...{ name: name.trim(), club, club_name: club_name.trim(), league, replaces, same_team },
        ...{ without_account: !invites, without_fee: !values.charges }
      };
      const outcome = await sendApproval(where, entry, body);
      if (outcome.body.phrase?.code === 'entries.name-taken') change({ isKnown: true });
      return refreshed(outcome);
    };
    return el(
      Form,
      { save, done: close, cancel: close, submit: texts.approveEntry },
      isNew && textField({ ...bound('name'), required: true, maxlength: 100 }),
      values.isKnown && checkField(bound('same_team')),
      selectField({ ...bound('club'), options: [['', texts.newClub], ...clubs.map(x => [x.club, x.name])] }),
      !club && textField({ ...bound('club_name'), required: true, maxlength: 100 }),
      isNew &&
        (terms.kind === 'CUP'
          ? replacementField(terms, bound('replaces'))
          : selectField({ ...bound('league'), options: divisionOptions(season) })),
      canInvite(entry) &&
        checkField({ ...bound('invites'), label: texts.invite(entry.applicant.name), value: invites }),
      invites && (chosen || same_team) && hint(texts.gainsRights),
      Number(terms.fee?.minor_units) > 0 && checkField({ ...bound('charges'), label: texts.charge(money(terms.fee)) })
    );
  };
  return el(Editing, { initial, draw });
}

/**
 * `report` gets the outcome, because this form is gone once no application is left.
 * @param {Omit<Decision, 'entry'> & {entries: Api.EntryApplication[],
 *   report: (approved: number, refusals: {team: string, reason: string}[]) => void}} properties
 */
export function ApproveAllForm({ where, clubs, form: { terms }, entries, report, close }) {
  const save = async () => {
    const refusals = await approveAll(where, entries, clubs);
    report(entries.length - refusals.length, refusals);
    return refreshed({ ok: true });
  };
  return el(
    Form,
    { save, done: close, cancel: close, submit: texts.all.submit(entries.length) },
    p({}, texts.all.help(entries.map(x => x.team_name))),
    Number(terms.fee?.minor_units) > 0 && p({}, texts.all.fee(money(terms.fee)))
  );
}

/** @param {Decision} properties */
export function RejectionForm({ where, entry, close }) {
  const path = /** @type {const} */ (`${pyramidPath(where)}entries/${entry.application}/rejection`);
  const draw = (body, change) =>
    el(
      Form,
      {
        save: () => send({ method: 'POST', path, body, label: entry.team_name }).then(refreshed),
        done: close,
        cancel: close,
        submit: texts.rejectEntry
      },
      areaField({
        label: texts.fields.reason,
        name: 'reason',
        maxlength: longestText,
        value: body.reason,
        change: reason => change({ reason }),
        note: texts.reasonNote
      })
    );
  return el(Editing, { initial: { reason: '' }, draw });
}
