// The treasurer's forms for a club: payments, refunds, write-offs, fines, reversals and reminders.
import { checkField, pair, selectField, textField } from '../components/controls.js';
import { Component, el, p } from '../components/elements.js';
import { exactMoney } from '../shared/money_words.js';
import { amountField, fromMinorUnits } from '../signed_in/amounts.js';
import { teamPath } from '../signed_in/catalogue.js';
import { Form } from '../signed_in/forms.js';
import { send } from '../signed_in/outbox.js';
import { reminderOutcomes } from '../signed_in/reminder_outcomes.js';
import { bound, currencyOf, moneyPath, refreshSoon, typedAmount } from './money_data.js';
import { texts } from './texts/treasury.js';

/**
 * @typedef {object} Properties
 * @property {import('../shared/route.js').Where} where
 * @property {{currency: string, date: string}} balances
 * @property {(text: string) => void} done
 * @property {() => void} cancel
 */

/** @typedef {Properties & {club: Api.ClubBalance, kind: string}} PaymentFormProperties */

/** @extends {Component<PaymentFormProperties>} */
export class PaymentForm extends Component {
  constructor(properties) {
    super(properties);
    const { club, kind, balances } = this.props;
    const open = Math.max(0, Number(club.balance) * (kind === 'REFUND' ? -1 : 1));
    this.state = { amount: fromMinorUnits(open, currencyOf(balances)), date: balances.date };
  }

  /** @param {this['props']} properties */
  render({ where, balances, club, kind, done, cancel }, { amount, date, title = '' }) {
    const item = {
      team: club.team,
      kind,
      ...(kind === 'WRITE_OFF' && { by_due_date: true }),
      date,
      title: title.trim(),
      amount: typedAmount(amount, currencyOf(balances))
    };
    const label = `${texts.record[kind]}: ${club.name}`;
    return el(
      Form,
      {
        submit: texts.record[kind],
        isDestructive: kind === 'WRITE_OFF',
        save: () => send({ method: 'POST', path: `${moneyPath(where)}/payments`, body: { payments: [item] }, label }),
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

/** @typedef {Properties & {entry: Api.MoneyEntry}} ReversalFormProperties */

/** @extends {Component<ReversalFormProperties>} */
export class ReversalForm extends Component {
  /** @param {this['props']} properties */
  render({ where, entry, done, cancel }, { reason = '' }) {
    const label = texts.reverseDocument(entry.document);
    const body = { reason: reason.trim() };
    return el(
      Form,
      {
        submit: label,
        isDestructive: true,
        save: () => send({ method: 'POST', path: `${moneyPath(where)}/entries/${entry.entry}/reversal`, body, label }),
        done: () => done(texts.wasReversed(entry.document)),
        cancel
      },
      p({}, texts.reverseHelp),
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
