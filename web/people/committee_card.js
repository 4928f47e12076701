// A league's treasurers and competition secretaries, and the forms that invite them.
import { createAccount } from '../accounts/invitations.js';
import { roleNames } from '../accounts/role_names.js';
import { action, buttonRow, panel } from '../components/controls.js';
import { Component, el, h2, p, section, ul } from '../components/elements.js';
import { treasurerDuty } from '../signed_in/committee.js';
import { texts } from '../signed_in/texts/committee.js';
import { AccountRow, linkPanel, PersonForm } from './account_row.js';
import { competitionBoxes } from './duty_fields.js';
import { texts as people } from './texts/people.js';

/** @typedef {{where: any, pyramid: string, accounts: Api.AccountDetails[]}} CommitteeCardProperties */

/**
 * The state's `duties` are those of the person being invited, or null while the form is closed.
 * @extends {Component<CommitteeCardProperties>}
 */
export class CommitteeCard extends Component {
  /** @param {string[]} duties */
  invitationForm(duties) {
    const { where, pyramid, accounts } = this.props;
    return el(
      PersonForm,
      {
        submit: people.createLink,
        save: person =>
          duties.length > 0
            ? createAccount(pyramid, person, { role: 'VIEWER', duties }, accounts)
            : { ok: false, body: { detail: texts.chooseOne } },
        done: link => this.setState({ duties: null, link }),
        cancel: () => this.setState({ duties: null })
      },
      duties.includes(treasurerDuty)
        ? p({ class: 'quiet' }, texts.treasurerHelp)
        : competitionBoxes(where, { duties, change: chosen => this.setState({ duties: chosen }) })
    );
  }

  /** @param {this['props']} properties */
  render({ where, accounts }, { duties, link }) {
    const members = accounts.filter(x => x.duties?.length > 0);
    return section(
      { class: 'card stack', 'aria-label': texts.title },
      h2({}, texts.title),
      p({ class: 'quiet' }, texts.help),
      members.length > 0 &&
        ul(
          { class: 'rows' },
          ...members.map(account =>
            el(AccountRow, { key: account.account, where, account, remark: roleNames(account) })
          )
        ),
      link && linkPanel(link, () => this.setState({ link: null })),
      duties
        ? panel(this.invitationForm(duties))
        : buttonRow(
            action(texts.inviteTreasurer, () => this.setState({ duties: [treasurerDuty], link: null })),
            action(texts.inviteSecretary, () => this.setState({ duties: [], link: null }))
          )
    );
  }
}
