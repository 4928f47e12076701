// The treasurer's forms for a club: payments, refunds, write-offs, fines, reversals and reminders.
import { action, buttonRow, checkField, pair, selectField, textField } from '../components/controls.js';
import { read } from '../components/data.js';
import { Component, div, el, p } from '../components/elements.js';
import { phraseText } from '../components/phrases.js';
import { exactMoney } from '../shared/money_words.js';
import { amountField, fromMinorUnits } from '../signed_in/amounts.js';
import { teamPath } from '../signed_in/catalogue.js';
import { Form } from '../signed_in/forms.js';
import { send } from '../signed_in/outbox.js';
import { reminderOutcomes } from '../signed_in/reminder_outcomes.js';
import { unpaidInvoices } from './invoices.js';
import {
  amountText,
  bound,
  currencyOf,
  moneyPath,
  refreshSoon,
  sendOrFallBack,
  statementPath,
  typedAmount
} from './money_data.js';
import { texts } from './texts/treasury.js';

/**
 * @typedef {object} Properties
 * @property {import('../shared/route.js').Where} where
 * @property {{currency: string, date: string}} balances
 * @property {(text: string) => void} done
 * @property {() => void} cancel
 */

/**
 * @typedef {Properties & {club: Api.ClubBalance, kind: string, invoice?: Api.ClubStatement_Line,
 *   reduce?: () => void}} PaymentFormProperties `reduce` opens the form for a credit note.
 */

/** @extends {Component<PaymentFormProperties>} */
export class PaymentForm extends Component {
  constructor(properties) {
    super(properties);
    const { club, kind, balances, invoice } = this.props;
    const open = Math.max(0, Number(invoice?.unpaid ?? club.balance) * (kind === 'REFUND' ? -1 : 1));
    /** @type {Record<string, any>} */
    this.state = { amount: fromMinorUnits(open, currencyOf(balances)), date: balances.date };
    if (invoice) this.state.invoice = String(invoice.entry.entry);
  }

  /** @returns {Api.ClubStatement_Line[]} */
  invoices() {
    const { where, club, kind } = this.props;
    const statement = kind === 'PAYMENT' && read(statementPath(where, club.team)).data;
    return statement ? unpaidInvoices(statement) : [];
  }

  /**
   * @param {Api.ClubStatement_Line[]} invoices
   * @param {string} chosen
   */
  invoiceField(invoices, chosen) {
    /** @param {Api.ClubStatement_Line} x */
    const describe = x =>
      texts.invoiceOption(x.entry.document, phraseText(x.phrase, x.text), amountText(x.unpaid, this.props.balances));
    return selectField({
      ...bound(this, 'invoice', texts.forInvoice),
      value: chosen,
      options: [['', texts.dueFirst], ...invoices.map(x => [String(x.entry.entry), describe(x)])],
      note: chosen && this.state.invoice === undefined && texts.invoiceMatches
    });
  }

  /** @param {number} units A refund is money paid out, so beyond the club's credit it adds to the debt. */
  refundWarning(units) {
    const { club, kind, balances, reduce } = this.props;
    const balance = Number(club.balance);
    if (kind !== 'REFUND' || (balance < 0 && !(balance + units > 0))) return null;
    const warning = balance < 0 ? texts.refundAboveCredit : texts.refundWithoutCredit;
    return div(
      { class: 'consequences', role: 'alert' },
      p({}, warning(club.name, amountText(-balance, balances))),
      units > 0 && p({}, texts.owedAfterRefund(amountText(balance + units, balances))),
      reduce && buttonRow(action(texts.reduce.instead, reduce, 'main'))
    );
  }

  /** @param {this['props']} properties */
  render({ where, balances, club, kind, done, cancel }, { amount, date, title = '', invoice }) {
    const item = {
      team: club.team,
      kind,
      ...(kind === 'WRITE_OFF' && { by_due_date: true }),
      date,
      title: title.trim(),
      amount: typedAmount(amount, currencyOf(balances))
    };
    const units = Number(item.amount.minor_units);
    const invoices = this.invoices();
    const chosen = invoice ?? String(invoices.find(x => Number(x.unpaid) === units)?.entry.entry ?? '');
    const body = { payments: [chosen ? { ...item, entry: Number(chosen) } : item] };
    const label = `${texts.record[kind]}: ${club.name}`;
    const warning = this.refundWarning(units);
    return el(
      Form,
      {
        submit: warning ? texts.refundAnyway : texts.record[kind],
        isDestructive: kind === 'WRITE_OFF' || Boolean(warning),
        save: () =>
          sendOrFallBack({ method: 'POST', path: `${moneyPath(where)}/payments`, body, label }, { payments: [item] }),
        done: () => done(texts.recorded[kind](exactMoney(item.amount), club.name)),
        cancel
      },
      pair(
        amountField({
          ...bound(this, 'amount', texts.amount),
          currency: currencyOf(balances),
          required: true,
          onFocus: x => x.currentTarget.select()
        }),
        textField({ ...bound(this, 'date', texts.date), type: 'date', max: balances.date, required: true })
      ),
      warning,
      invoices.length > 1 && this.invoiceField(invoices, chosen),
      textField({ ...bound(this, 'title', texts.note), maxlength: 100, note: texts.clubSees })
    );
  }
}

/** @typedef {Properties & {club: Api.ClubBalance}} ClubFineFormProperties */

/** @extends {Component<ClubFineFormProperties>} */
export class ClubFineForm extends Component {
  /** @param {this['props']} properties */
  render({ where, balances, club, done, cancel }, { team = club.team, amount = '', reason = '' }) {
    const body = { reason: reason.trim(), amount: typedAmount(amount, currencyOf(balances)) };
    return el(
      Form,
      {
        submit: texts.issueFine,
        save: () => send({ method: 'POST', path: `${teamPath(where, team)}/fines`, body, label: texts.issueFine }),
        done: () => {
          refreshSoon();
          done(texts.fined(exactMoney(body.amount), club.name));
        },
        cancel
      },
      club.teams.length > 1 &&
        selectField({
          ...bound(this, 'team', texts.team),
          value: team,
          options: club.teams.map(x => [x.team, x.name])
        }),
      amountField({ ...bound(this, 'amount', texts.amount), currency: currencyOf(balances), required: true }),
      textField({ ...bound(this, 'reason', texts.reason), required: true, maxlength: 100, note: texts.reasonHelp })
    );
  }
}

/** @typedef {Properties & {entry: Api.MoneyEntry, batchSize: number}} ReversalFormProperties */

/** @extends {Component<ReversalFormProperties>} */
export class ReversalForm extends Component {
  /** @param {this['props']} properties */
  render({ where, entry, batchSize, done, cancel }, { reason = '', wholeBatch = false }) {
    const label = wholeBatch ? texts.reverseBatch(batchSize) : texts.reverseDocument(entry.document);
    const body = { reason: reason.trim() };
    const save = wholeBatch
      ? () =>
          send({ method: 'POST', path: `${moneyPath(where)}/reversals`, body: { ...body, batch: entry.batch }, label })
      : () => send({ method: 'POST', path: `${moneyPath(where)}/entries/${entry.entry}/reversal`, body, label });
    return el(
      Form,
      {
        submit: label,
        isDestructive: true,
        save,
        done: () => done(wholeBatch ? texts.chargeUndone : texts.wasReversed(entry.document)),
        cancel
      },
      p({}, texts.reverseHelp),
      batchSize > 1 && checkField(bound(this, 'wholeBatch', texts.wholeBatch(batchSize - 1))),
      textField({ ...bound(this, 'reason', texts.note), maxlength: 100, note: texts.clubSees })
    );
  }
}

/** @typedef {Properties & {debtors: Api.ClubBalance[]}} ReminderFormProperties */

/** @extends {Component<ReminderFormProperties>} */
export class ReminderForm extends Component {
  /** @param {Api.Reminder[]} reminders */
  outcome(reminders) {
    const others = reminders.filter(x => x.outcome !== 'QUEUED');
    const names = new Map(this.props.debtors.map(x => [x.team, x.name]));
    return `${texts.reminded(reminders.length - others.length)} ${reminderOutcomes(others, names)}`;
  }

  /** @param {this['props']} properties */
  render({ where, debtors, done, cancel }, { onlyOverdue = false }) {
    const overdue = debtors.filter(x => Number(x.overdue) > 0);
    const body = { teams: debtors.map(x => x.team), only_overdue: onlyOverdue };
    return el(
      Form,
      {
        submit: texts.remindCount((onlyOverdue ? overdue : debtors).length),
        save: () => send({ method: 'POST', path: `${moneyPath(where)}/reminders`, body, label: texts.remind }),
        done: reply => done(this.outcome(reply.reminders)),
        cancel
      },
      p({}, texts.remindHelp),
      overdue.length > 0 && overdue.length < debtors.length && checkField(bound(this, 'onlyOverdue', texts.onlyOverdue))
    );
  }
}
