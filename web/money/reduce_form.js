// Reduces one team's share of a fee or fine with a credit note.
import { action, buttonRow, selectField, textField } from '../components/controls.js';
import { Component, el, p } from '../components/elements.js';
import { phraseText } from '../components/phrases.js';
import { amountField, fromMinorUnits } from '../signed_in/amounts.js';
import { Form } from '../signed_in/forms.js';
import { send } from '../signed_in/outbox.js';
import { reducibleShares } from './invoices.js';
import { amountText, bound, currencyOf, moneyPath, typedAmount } from './money_data.js';
import { texts as all } from './texts/treasury.js';

const texts = all.reduce;

/**
 * @typedef {object} ReduceFormProperties
 * @property {import('../shared/route.js').Where} where
 * @property {Api.ClubStatement} statement
 * @property {Api.MoneyEntry} [entry] The invoice, if one is open.
 * @property {(text: string) => void} done
 * @property {() => void} cancel
 */

/** @extends {Component<ReduceFormProperties>} */
export class ReduceForm extends Component {
  /** @param {import('./invoices.js').Share} share */
  describe({ line, name, left }) {
    const what = phraseText(line.phrase, line.text);
    return texts.share(name, what, amountText(left, this.props.statement), line.entry.document);
  }

  /** @param {number} left In minor units. */
  shortcuts(left) {
    const { statement } = this.props;
    const offer = (words, units) =>
      units > 0 &&
      action(
        words(amountText(units, statement)),
        () => this.setState({ amount: fromMinorUnits(units, currencyOf(statement)) }),
        'small'
      );
    return buttonRow(offer(texts.half, Math.round(left / 2)), offer(texts.all, left));
  }

  /** @param {number} units The reduction. */
  outcome(units) {
    const { statement } = this.props;
    const balance = Number(statement.club.balance) - units;
    const words = balance < 0 ? texts.creditAfter : texts.owedAfter;
    return words(statement.club.name, amountText(Math.abs(balance), statement));
  }

  /** @param {this['props']} properties */
  render({ where, statement, entry, done, cancel }, { charge = '', amount = '', reason = '' }) {
    const shares = reducibleShares(statement, entry);
    const share = shares.length === 1 ? shares[0] : shares.find(x => x.id === charge);
    const currency = currencyOf(statement);
    const body = { team: share?.team, amount: typedAmount(amount, currency), reason: reason.trim() };
    const units = Number(body.amount.minor_units);
    const path = /** @type {const} */ (`${moneyPath(where)}/entries/${share?.line.entry.entry ?? 0}/credit-notes`);
    return el(
      Form,
      {
        submit: texts.submit,
        save: () => send({ method: 'POST', path, body, label: texts.title }),
        done: ({ entries: [note] }) =>
          done(texts.done(note.document, amountText(-note.parts[0].amount, statement), share?.name ?? '')),
        cancel
      },
      selectField({
        ...bound(this, 'charge', texts.charge),
        value: share?.id ?? '',
        required: true,
        options: [...(shares.length === 1 ? [] : [['', texts.choose]]), ...shares.map(x => [x.id, this.describe(x)])]
      }),
      amountField({ ...bound(this, 'amount', texts.amount), currency, required: true }),
      share && this.shortcuts(share.left),
      textField({ ...bound(this, 'reason', all.note), maxlength: 100, note: all.clubSees }),
      share && units > 0 && units <= share.left && p({ role: 'status' }, this.outcome(units))
    );
  }
}
