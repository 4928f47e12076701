// The holder's consent to show their telephone number to the officials of their matches.
import { action, buttonRow, problem, textField } from '../components/controls.js';
import { expire, read, redraw } from '../components/data.js';
import { button, Component, form, p } from '../components/elements.js';
import { card } from '../components/pieces.js';
import { note } from '../signed_in/audience.js';
import { send } from '../signed_in/outbox.js';
import { texts } from './texts/match_day.js';

const longestNumber = 30;

/** @typedef {{account: string}} SharedPhoneProperties */

/** @extends {Component<SharedPhoneProperties>} */
export class SharedPhone extends Component {
  get path() {
    return /** @type {const} */ (`/v1/accounts/${encodeURIComponent(this.props.account)}/phone`);
  }

  /** @param {string} phone */
  async share(phone) {
    const outcome = await send({ method: 'PUT', path: this.path, body: { phone }, label: texts.phone.title });
    this.setState(outcome.ok ? { typed: phone, refused: '' } : { refused: outcome.body.detail });
    expire(this.path);
    redraw();
  }

  /** @param {this['props']} properties */
  render({ account }, { typed, refused }) {
    const words = texts.phone;
    // An account without a league has no matches.
    const shared = account.includes('/') && read(this.path).data;
    if (!shared) return null;
    const value = typed ?? shared.phone;
    const onSubmit = event => {
      event.preventDefault();
      this.share(value.trim());
    };
    return card(
      words.title,
      form(
        { class: 'stack', onSubmit },
        p({ 'aria-live': 'polite' }, shared.phone ? words.shared(shared.phone) : words.notShared),
        textField({
          label: words.number,
          name: 'phone',
          type: 'tel',
          required: true,
          maxlength: longestNumber,
          autocomplete: 'tel',
          value,
          note: note(words.help),
          change: text => this.setState({ typed: text })
        }),
        problem(refused),
        buttonRow(
          button({ type: 'submit', class: 'button' }, words.share),
          shared.phone && action(words.stop, () => this.share(''))
        )
      )
    );
  }
}
