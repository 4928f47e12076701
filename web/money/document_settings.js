// What invoices and receipts say about the league, and how they are numbered.
import { areaField, confirmation, hint, numberField, pair } from '../components/controls.js';
import { read } from '../components/data.js';
import { a, Component, el, h2, p, section } from '../components/elements.js';
import { Form } from '../signed_in/forms.js';
import { send } from '../signed_in/outbox.js';
import { bound, moneyPath, toMoney } from './money_data.js';
import { texts as all } from './texts/treasury.js';

/** @import { Where } from '../shared/route.js' */

/** The treasurer is asked to close a year once the accounts are this full, in per cent. */
const warningPercent = 50;

/** @param {Where} where */
const statusOf = where => read(`${moneyPath(where)}/status`).data;

/** @param {Where} where Warns of numbers that a restore may use again, and of accounts that are filling up. */
export function accountWarnings(where) {
  const status = statusOf(where);
  if (!status) return null;
  const warn = (text, tab, link) => hint(`${text} `, a({ href: toMoney(where, 'money', tab) }, link));
  return [
    status.numbers_in_doubt && warn(all.numbers.restored, 'details', all.numbers.check),
    status.percent_full >= warningPercent && warn(all.years.full(status.percent_full), 'summary', all.years.title)
  ];
}

/** @typedef {{where: Where, settings: Api.MoneySettings}} LetterheadFormProperties */

/** @extends {Component<LetterheadFormProperties>} */
export class LetterheadForm extends Component {
  constructor(properties) {
    super(properties);
    const { address = '', tax_note: note = '' } = this.props.settings;
    /** @type {Record<string, any>} */
    this.state = { address, tax_note: note };
  }

  /** @param {this['props']} properties */
  render({ where }, { address, tax_note: note, saved }) {
    const texts = all.letterhead;
    const body = { settings: { address: address.trim(), tax_note: note.trim() } };
    return section(
      { class: 'card stack' },
      h2({}, texts.title),
      el(
        Form,
        {
          submit: texts.save,
          save: () => send({ method: 'PATCH', path: `${moneyPath(where)}/settings`, body, label: texts.title }),
          done: () => this.setState({ saved: texts.saved })
        },
        areaField({ ...bound(this, 'address', texts.address), maxlength: 500, note: texts.addressHelp }),
        areaField({ ...bound(this, 'tax_note', texts.taxNote), maxlength: 500, rows: 2, note: texts.taxNoteHelp }),
        confirmation(saved)
      )
    );
  }
}

/** @typedef {{where: Where}} NumbersFormProperties */

/** @extends {Component<NumbersFormProperties>} */
export class NumbersForm extends Component {
  /** @param {this['props']} properties */
  render({ where }, state) {
    const [texts, status] = [all.numbers, statusOf(where)];
    if (!status) return null;
    const kinds = Object.keys(texts.kinds);
    const edited = kinds.filter(x => state[x] !== undefined);
    const body = { next_numbers: Object.fromEntries(edited.map(x => [x, Number(state[x])])) };
    /** @param {string} kind */
    const field = kind =>
      numberField({
        ...bound(this, kind, texts.kinds[kind]),
        value: state[kind] ?? status.next_numbers[kind],
        required: true
      });
    return section(
      { class: 'card stack' },
      h2({}, texts.title),
      el(
        Form,
        {
          submit: texts.save,
          save: () => send({ method: 'PUT', path: `${moneyPath(where)}/numbers`, body, label: texts.title }),
          done: () => this.setState({ saved: texts.saved })
        },
        p({}, status.numbers_in_doubt ? texts.restoredHelp : texts.help),
        pair(...kinds.map(field)),
        confirmation(state.saved)
      )
    );
  }
}
