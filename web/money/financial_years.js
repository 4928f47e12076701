// Lists the closed financial years, and closes the next.
import { action, buttonRow, confirmation, textField } from '../components/controls.js';
import { Component, el, h2, p, section } from '../components/elements.js';
import { birthday } from '../shared/words.js';
import { Form } from '../signed_in/forms.js';
import { send } from '../signed_in/outbox.js';
import { later } from '../signed_in/weeks.js';
import { bound, moneyPath } from './money_data.js';
import { texts as all } from './texts/treasury.js';

const texts = all.years;

/**
 * The first date after some closed years. Empty if there are none.
 * @param {string[]} closed Their last dates.
 */
export const dateAfter = closed => (closed.length > 0 ? later(closed[closed.length - 1], 1) : '');

/**
 * @typedef {{where: import('../shared/route.js').Where, balances: Api.ClubBalances,
 *   show: (period: {from: string, to: string}) => void}} FinancialYearsProperties
 */

/** @extends {Component<FinancialYearsProperties>} */
export class FinancialYears extends Component {
  /** @param {string} date */
  form(date) {
    const { where, balances } = this.props;
    const path = /** @type {const} */ (`${moneyPath(where)}/closed-years`);
    return el(
      Form,
      {
        submit: date ? texts.submit(birthday(date)) : texts.title,
        isDestructive: true,
        save: () => send({ method: 'POST', path, body: { date }, label: texts.title }),
        done: () => this.setState({ isOpen: false, date: '', saved: texts.closed(birthday(date)) }),
        cancel: () => this.setState({ isOpen: false })
      },
      p({}, texts.help),
      textField({
        ...bound(this, 'date', texts.lastDate),
        type: 'date',
        min: dateAfter(balances.closed_years),
        max: balances.date,
        required: true
      })
    );
  }

  /** @param {this['props']} properties */
  render({ balances: { closed_years: closed }, show }, { isOpen, date = '', saved }) {
    const years = closed.map((to, i) =>
      action(texts.show(birthday(to)), () => show({ from: dateAfter(closed.slice(0, i)), to }), 'small')
    );
    return section(
      { class: 'card stack screen-only' },
      h2({}, texts.heading),
      years.length > 0 && buttonRow(...years.reverse()),
      confirmation(saved),
      isOpen ? this.form(date) : buttonRow(action(texts.title, () => this.setState({ isOpen: true, saved: '' })))
    );
  }
}
