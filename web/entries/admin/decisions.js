// The forms that approve and reject an application.
import { areaField, checkField, hint, selectField, textField } from '../../components/controls.js';
import { read } from '../../components/data.js';
import { el } from '../../components/elements.js';
import { money } from '../../shared/money_words.js';
import { leaguePath } from '../../shared/route.js';
import { Form } from '../../signed_in/forms.js';
import { pyramidPath } from '../../signed_in/league_season.js';
import { send } from '../../signed_in/outbox.js';
import { Editing } from '../../signed_in/setup_pieces.js';
import { comparable } from '../../signed_in/team_names.js';
import { refreshed } from '../entry_data.js';
import { longestText } from '../entry_text.js';
import { texts } from '../texts/entries.js';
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

/** @param {Api.EntryTerms} terms */
function replacementOptions(terms) {
  const teams = read(`${leaguePath(terms)}cup`).data?.teams ?? [];
  return [['', texts.replacesNobody], ...teams.map(x => [x.team, x.name])];
}

/** @param {Decision} properties */
export function ApprovalForm({ where, season, clubs, form: { terms }, entry, close }) {
  const isNew = entry.stage === 'PENDING';
  // Anyone can type a club's name, so it is preselected only for one of its officials.
  const namesake = clubs.find(x => entry.clubs.includes(x.club) && comparable(x.name) === comparable(entry.club_name));
  const initial = {
    ...{ name: entry.team_name, club_name: entry.club_name, league: terms.league, replaces: '' },
    ...{ club: entry.outcome?.club ?? namesake?.club ?? '', same_team: !isNew, charges: true }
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
    const canInvite = Boolean(entry.applicant.mail) && !entry.outcome?.invited;
    const invites = canInvite && (values.invites ?? !entry.clubs.includes(club));
    const save = async () => {
      const body = {
        ...{ name: name.trim(), club, club_name: club_name.trim(), league, replaces, same_team },
        ...{ without_account: !invites, without_fee: !values.charges }
      };
      const outcome = await send({
        method: 'POST',
        path: `${pyramidPath(where)}entries/${entry.application}/approval`,
        body,
        label: name
      });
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
          ? selectField({ ...bound('replaces'), options: replacementOptions(terms) })
          : selectField({ ...bound('league'), options: divisionOptions(season) })),
      canInvite && checkField({ ...bound('invites'), label: texts.invite(entry.applicant.name), value: invites }),
      invites && (chosen || same_team) && hint(texts.gainsRights),
      Number(terms.fee?.minor_units) > 0 && checkField({ ...bound('charges'), label: texts.charge(money(terms.fee)) })
    );
  };
  return el(Editing, { initial, draw });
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
