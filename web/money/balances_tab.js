// Who owes what, with the treasurer's three everyday tasks.
import { action, buttonRow, confirmation, hint, panel, problem, row, rowList } from '../components/controls.js';
import { a, Component, div, el, h2, section, strong } from '../components/elements.js';
import { empty } from '../components/pieces.js';
import { birthday } from '../shared/words.js';
import { sendsMail } from '../signed_in/catalogue.js';
import { openAfterSave } from '../signed_in/forms.js';
import { send } from '../signed_in/outbox.js';
import { ChargeForm } from './charge_form.js';
import { PaymentForm, ReminderForm } from './club_forms.js';
import { amountText, moneyPath, toMoney } from './money_data.js';
import { texts } from './texts/treasury.js';
import { tile } from '../components/figures.js';

/**
 * @param {Api.ClubBalance} club
 * @param {Api.ClubBalances} balances
 */
function standingOf(club, balances) {
  if (Number(club.balance) <= 0) return Number(club.balance) < 0 ? texts.inCredit : texts.nothingOwed;
  const due =
    Number(club.overdue) > 0
      ? texts.overdueSince(amountText(club.overdue, balances), birthday(club.due))
      : texts.dueOn(birthday(club.due));
  return club.reminded ? `${due} · ${texts.remindedOn(birthday(club.reminded))}` : due;
}

/**
 * @param {Api.ClubBalances} balances
 * @param {'balance' | 'overdue'} field
 */
function totalTile(balances, field) {
  const amounts = balances.clubs.map(x => Number(x[field])).filter(x => x > 0);
  const total = amounts.reduce((x, y) => x + y, 0);
  const kind = field === 'overdue' && total > 0 ? 'bad' : '';
  return tile(texts.totals[field], amountText(total, balances), texts.clubCount(amounts.length), kind);
}

/** @typedef {{where: import('../shared/route.js').Where, balances: Api.ClubBalances}} BalancesTabProperties */

/** @extends {Component<BalancesTabProperties>} */
export class BalancesTab extends Component {
  /** @param {string} open */
  opener(open) {
    return () => this.setState({ open, saved: null, refused: '' });
  }

  /** @param {string} name The properties that every form gets. */
  formProperties(name) {
    return {
      ...this.props,
      cancel: this.opener(''),
      done: (text, batch) =>
        this.setState(state => ({
          saved: { text, batch, isInList: name.startsWith('payment/') },
          open: openAfterSave(state.open, name)
        }))
    };
  }

  /** @param {number} batch */
  async undoCharge(batch) {
    const path = /** @type {const} */ (`${moneyPath(this.props.where)}/reversals`);
    const { ok, body } = await send({ method: 'POST', path, body: { batch }, label: texts.undo });
    this.setState(ok ? { saved: { text: texts.chargeUndone }, refused: '' } : { refused: body.detail });
  }

  /** @param {{text: string, batch?: number}} saved */
  confirm({ text, batch }) {
    return confirmation(
      text,
      batch ? action(texts.undo, () => this.undoCharge(batch), 'small') : null,
      action(texts.close, this.opener(this.state.open), 'small')
    );
  }

  /** @param {Api.ClubBalance} club */
  clubRow(club) {
    const { where, balances } = this.props;
    const name = `payment/${club.team}`;
    const isOpen = this.state.open === name;
    const title = a({ href: toMoney(where, 'statement', club.team) }, club.name);
    return [
      row(
        { title, detail: standingOf(club, balances) },
        div(
          { class: 'money-end' },
          strong({ class: Number(club.overdue) > 0 ? 'minus' : '' }, amountText(club.balance, balances)),
          Number(club.balance) > 0 &&
            !isOpen &&
            action(texts.record.PAYMENT, this.opener(name), 'small', { 'aria-label': texts.paymentFrom(club.name) })
        )
      ),
      isOpen && panel(el(PaymentForm, { ...this.formProperties(name), club, kind: 'PAYMENT' }))
    ];
  }

  /** @param {this['props']} properties */
  render({ where, balances }, { open = '', saved, refused }) {
    const { clubs, proposed, settings } = balances;
    if (clubs.length === 0) return empty(texts.noTeams, texts.noTeamsHelp);
    const debtors = clubs.filter(x => Number(x.balance) > 0);
    const form = { charge: ChargeForm, remind: ReminderForm }[open];
    return [
      div({ class: 'tiles' }, totalTile(balances, 'balance'), totalTile(balances, 'overdue')),
      proposed.length > 0 && hint(a({ href: toMoney(where, 'money', 'fines') }, texts.finesWaiting(proposed.length))),
      debtors.length > 0 &&
        !settings.bank_details &&
        !settings.payment_link &&
        hint(a({ href: toMoney(where, 'money', 'details') }, texts.detailsMissing)),
      saved && !saved.isInList && this.confirm(saved),
      problem(refused),
      form
        ? section({ class: 'card stack' }, h2({}, texts[open]), el(form, { ...this.formProperties(open), debtors }))
        : buttonRow(
            action(texts.charge, this.opener('charge'), 'main'),
            sendsMail() && debtors.length > 0 && action(texts.remind, this.opener('remind'))
          ),
      section(
        { class: 'card directory' },
        h2({}, texts.whoOwes),
        rowList(
          clubs,
          x => this.clubRow(x),
          x => x.team
        )
      ),
      // The club's row moves when it has paid, so this confirmation stays in view.
      saved?.isInList && div({ class: 'money-saved' }, this.confirm(saved))
    ];
  }
}
