// How clubs pay, and when they are reminded, with the settings of their documents.
import { areaField, confirmation, numberField, pair, selectField, textField } from '../components/controls.js';
import { a, Component, el, h2, p, section } from '../components/elements.js';
import { toLeague } from '../shared/route.js';
import { sendsMail } from '../signed_in/catalogue.js';
import { administers } from '../signed_in/committee.js';
import { Form } from '../signed_in/forms.js';
import { send } from '../signed_in/outbox.js';
import { LetterheadForm, NumbersForm } from './document_settings.js';
import { bound, currencyField, currencyOf, moneyPath } from './money_data.js';
import { texts as all } from './texts/treasury.js';

const texts = all.settings;

/** @typedef {{where: import('../shared/route.js').Where, balances: Api.ClubBalances}} SettingsTabProperties */

/** @extends {Component<SettingsTabProperties>} */
export class SettingsTab extends Component {
  constructor(properties) {
    super(properties);
    const { settings, currencies } = this.props.balances;
    /** @type {Record<string, any>} */
    this.state = {
      ...settings,
      currency: currencyOf({ currency: currencies[0] }),
      reminder_days: settings.reminder_days ?? 0
    };
  }

  save() {
    const { currency, bank_details: details = '', payment_link: link = '' } = this.state;
    const settings = {
      currency,
      bank_details: details.trim(),
      payment_link: link.trim(),
      payment_days: Number(this.state.payment_days),
      reminder_days: Number(this.state.reminder_days)
    };
    this.setState({ saved: '' });
    return send({
      method: 'PATCH',
      path: `${moneyPath(this.props.where)}/settings`,
      body: { settings },
      label: texts.title
    });
  }

  /** @param {this['props']} properties */
  render({ where, balances }, { saved, reminder_days: interval }) {
    const intervals = [...new Set([0, 7, 14, 28, Number(interval)])].map(x => [x, x ? texts.every(x) : texts.never]);
    return [
      section(
        { class: 'card stack' },
        h2({}, texts.title),
        el(
          Form,
          { save: () => this.save(), done: () => this.setState({ saved: texts.saved }) },
          areaField({ ...bound(this, 'bank_details', texts.bankDetails), maxlength: 500, note: texts.bankDetailsHelp }),
          textField({ ...bound(this, 'payment_link', texts.link), type: 'url', maxlength: 500, note: texts.linkHelp }),
          pair(numberField({ ...bound(this, 'payment_days', texts.days), required: true }), currencyField(this)),
          sendsMail()
            ? selectField({ ...bound(this, 'reminder_days', texts.reminders), options: intervals })
            : p({ class: 'quiet' }, texts.noEmail),
          confirmation(saved)
        )
      ),
      el(LetterheadForm, { where, settings: balances.settings }),
      el(NumbersForm, { where }),
      administers(where) && p({}, a({ href: toLeague(where, 'money', 'sponsors') }, texts.sponsors))
    ];
  }
}
