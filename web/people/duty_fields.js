// The choice of an account's committee roles.
import { accountPath, sendAboutAccounts } from '../accounts/invitations.js';
import { checkField, hint } from '../components/controls.js';
import { Component, el, fieldset, legend, p } from '../components/elements.js';
import { entriesOf, pyramidFor } from '../shared/league_data.js';
import { secretaryPrefix, treasurerDuty } from '../signed_in/committee.js';
import { Form } from '../signed_in/forms.js';
import { texts } from '../signed_in/texts/committee.js';

/** @typedef {{duties: string[], change: (duties: string[]) => void}} Choice */

/**
 * @param {Choice} choice
 * @param {string} label
 * @param {string[]} names The duty, and any other names that it is stored under.
 */
const dutyBox = ({ duties, change }, label, names) =>
  checkField({
    label,
    name: names[0],
    value: names.some(x => duties.includes(x)),
    change: isOn => change(isOn ? [...duties, names[0]] : duties.filter(x => !names.includes(x)))
  });

/**
 * A box for each division and cup, including chosen ones that no longer exist.
 * @param {{league: string}} where
 * @param {Choice} choice
 */
export function competitionBoxes(where, choice) {
  const pyramid = pyramidFor(where);
  const entries = entriesOf(pyramid).filter(x => x.pyramid === pyramid);
  const listed = entries
    .filter(x => !entries.some(other => other.former_keys?.includes(x.league)))
    .map(x => ({ name: x.name, names: [x.league, ...(x.former_keys ?? [])].map(key => secretaryPrefix + key) }));
  const removed = choice.duties.filter(x => x !== treasurerDuty && !listed.some(({ names }) => names.includes(x)));
  return fieldset(
    { class: 'group' },
    legend({}, texts.secretary),
    p({ class: 'quiet' }, texts.secretaryHelp),
    ...listed.map(x => dutyBox(choice, x.name, x.names)),
    ...removed.map(x => dutyBox(choice, x.slice(secretaryPrefix.length), [x]))
  );
}

/** @typedef {{where: any, account: Api.AccountDetails, done: Function, cancel: Function}} DutiesFormProperties */

/** @extends {Component<DutiesFormProperties>} */
export class DutiesForm extends Component {
  /** @param {this['props']} properties */
  render({ where, account, done, cancel }, { duties = account.duties }) {
    const choice = { duties, change: chosen => this.setState({ duties: chosen }) };
    const body = duties.length > 0 ? { duties } : { without_duties: true };
    const save = () =>
      sendAboutAccounts({ method: 'PATCH', path: accountPath(account.account), body, label: account.name });
    return el(
      Form,
      { save, done, cancel },
      dutyBox(choice, texts.treasurer, [treasurerDuty]),
      p({ class: 'quiet' }, texts.treasurerHelp),
      competitionBoxes(where, choice),
      account.role === 'VIEWER' && duties.length === 0 && hint(texts.becomesViewer)
    );
  }
}
