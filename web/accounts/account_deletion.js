// Deleting an account: its holder's own on the Account page, or anyone's on the People page.
import { forget } from '../components/account.js';
import { action, buttonRow, problem } from '../components/controls.js';
import { clear } from '../components/data.js';
import { Component, div, el, h2, p } from '../components/elements.js';
import { me, refreshAccounts } from '../signed_in/catalogue.js';
import { ask } from '../signed_in/outbox.js';
import { texts as office } from '../signed_in/texts/office.js';

const texts = office.deleteAccount;

/**
 * A team's own account and an operator's cannot be deleted.
 * @param {Api.AccountDetails} account
 */
export const canBeDeleted = account => !account.league && account.role !== 'OPERATOR';

/**
 * @typedef {{account: Api.AccountDetails, done: Function, cancel: () => void,
 *   children?: any}} AccountDeletionProperties
 */

/**
 * Says what deleting does, and deletes. Properties: `account`, `done()` and `cancel()`. The children
 * say how to erase the person.
 * @extends {Component<AccountDeletionProperties>}
 */
export class AccountDeletion extends Component {
  constructor(properties) {
    super(properties);
    this.state = { isBusy: false, refused: '' };
  }

  /** Not sent through the queue of unsent entries, which could deliver it days later. */
  async submit() {
    this.setState({ isBusy: true, refused: '' });
    const path = /** @type {const} */ (`/v1/accounts/${encodeURIComponent(this.props.account.account)}`);
    const { ok, body } = await ask({ method: 'DELETE', path });
    this.setState({ isBusy: false, refused: ok ? '' : body.detail });
    if (!ok) return;
    this.props.done();
    refreshAccounts();
  }

  /** @param {this['props']} properties */
  render({ account, cancel, children }, { isBusy, refused }) {
    return div(
      { class: 'stack' },
      p({}, texts.effect(account.name || account.account)),
      p({}, texts.namesRemain, ' ', children),
      problem(refused),
      buttonRow(
        action(texts.confirm, () => this.submit(), 'main danger', { disabled: isBusy }),
        action(texts.cancel, cancel)
      )
    );
  }
}

function leave() {
  forget();
  clear();
}

/** The card on the Account page. */
export class OwnAccountDeletion extends Component {
  constructor(properties) {
    super(properties);
    this.state = { isOpen: false };
  }

  render(_, { isOpen }) {
    const account = me();
    if (!account || !canBeDeleted(account)) return null;
    const cancel = () => this.setState({ isOpen: false });
    return div(
      { class: 'card' },
      h2({}, texts.ownTitle),
      isOpen
        ? el(AccountDeletion, { account, done: leave, cancel }, texts.askToErase)
        : action(texts.open, () => this.setState({ isOpen: true }), 'danger')
    );
  }
}
