// The form in which a club confirms its teams for next season.
import { action, areaField, buttonRow, checkField, panel, row, rowList, textField } from '../components/controls.js';
import { Component, div, el, p } from '../components/elements.js';
import { badge, card } from '../components/pieces.js';
import { day } from '../shared/words.js';
import { teamPath } from '../signed_in/catalogue.js';
import { Form } from '../signed_in/forms.js';
import { send } from '../signed_in/outbox.js';
import { Editing, inTurn } from '../signed_in/setup_pieces.js';
import { readRenewals, refreshed } from '../signed_in/entry_data.js';
import { entryText, longestText } from './entry_text.js';
import { texts } from './texts/entries.js';

/**
 * @param {Api.RenewalTeam} team
 * @param {any} [button]
 */
export function answerRow({ name, answer }, button) {
  const words = texts.renewal;
  const [state, kind] = answer?.leaves ? [words.leaving, 'bad'] : [words.playing, 'good'];
  return row(
    { title: name, detail: answer?.name && words.renamed(answer.name) },
    answer ? badge(state, kind) : badge(words.unanswered),
    button
  );
}

/**
 * It starts from the last answers, or else with every team playing under its current name.
 * @param {{form: Api.EntryForm, teams: Api.RenewalTeam[], done: () => void, cancel?: () => void}} properties
 */
export function RenewalForm({ form, teams, done, cancel }) {
  const words = texts.renewal;
  const draw = ({ edits, note }, change) => {
    /** @param {Api.RenewalTeam} x */
    const answerOf = x => ({ leaves: Boolean(x.answer?.leaves), name: x.answer?.name || x.name, ...edits[x.team] });
    /** @param {Api.RenewalTeam} x */
    const saveTeam = x => {
      const { leaves, name } = answerOf(x);
      const body = { form: form.form, leaves, name: leaves || name.trim() === x.name ? '' : name.trim(), note };
      return send({ method: 'PUT', path: `${teamPath(x, x.team)}/renewal`, body, label: x.name });
    };
    /** @param {Api.RenewalTeam} x */
    const fields = x => {
      const answer = answerOf(x);
      const edit = part => change({ edits: { ...edits, [x.team]: { ...answer, ...part } } });
      return panel(
        checkField({
          label: words.plays(x.name),
          name: `plays-${x.team}`,
          value: !answer.leaves,
          change: plays => edit({ leaves: !plays })
        }),
        answer.leaves
          ? p({ class: 'quiet' }, words.leaves)
          : textField({
              label: words.name,
              name: `name-${x.team}`,
              required: true,
              maxlength: 100,
              value: answer.name,
              change: name => edit({ name })
            })
      );
    };
    return el(
      Form,
      { save: () => inTurn(teams.map(x => () => saveTeam(x))).then(refreshed), done, cancel, submit: words.submit },
      ...teams.map(fields),
      areaField({
        label: words.note,
        name: 'renewal-note',
        rows: 2,
        maxlength: longestText,
        value: note,
        change: x => change({ note: x })
      })
    );
  };
  return el(Editing, { initial: { edits: {}, note: teams.find(x => x.answer?.note)?.answer.note ?? '' }, draw });
}

/**
 * The open renewal form with the account's teams that are still in its season; otherwise null.
 * @param {string} pyramid
 * @param {{team: string, where: {season: string}}[]} own
 */
export function ownRenewal(pyramid, own) {
  const data = own.length > 0 ? readRenewals(pyramid).data : null;
  const keys = own.filter(x => x.where.season === data?.form?.terms.season).map(x => x.team);
  const teams = data?.teams.filter(x => keys.includes(x.team)) ?? [];
  return data?.form?.open && teams.length > 0 ? { form: data.form, teams, isDue: teams.some(x => !x.answer) } : null;
}

/** @typedef {{form: Api.EntryForm, teams: Api.RenewalTeam[], isDue: boolean}} RenewalCardProperties */

/** @extends {Component<RenewalCardProperties>} */
export class RenewalCard extends Component {
  constructor(properties) {
    super(properties);
    this.state = { isEditing: false };
  }

  /** @param {this['props']} properties */
  render({ form, teams, isDue }, { isEditing }) {
    const close = () => this.setState({ isEditing: false });
    return card(
      form.terms.title,
      div(
        { class: 'stack' },
        entryText(form.terms.text),
        p({ role: 'status' }, (isDue ? texts.renewal.due : texts.renewal.saved)(day(form.terms.last_day))),
        isDue || isEditing
          ? el(RenewalForm, { form, teams, done: close, cancel: isDue ? undefined : close })
          : [
              rowList(teams, answerRow),
              buttonRow(action(texts.renewal.change, () => this.setState({ isEditing: true })))
            ]
      )
    );
  }
}
