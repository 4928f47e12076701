// Forms for passwords and one-time codes.
import { problem } from './controls.js';
import { button, Component, form, input, label, p, span } from './elements.js';
import { keep } from './account.js';
import { postSecret, signIn } from './credentials.js';
import { clear } from './data.js';

export const fewestLetters = 8;

/** A required input with its label and, optionally, a line of help. */
export const field = (name, words, more, help) =>
  label(
    { class: 'field' },
    span({}, words),
    input({ name, required: true, maxlength: 200, ...more }),
    help && span({ class: 'quiet' }, help)
  );

/**
 * The field `password`, for choosing one.
 * @param {string} words
 * @param {string} help
 */
export const passwordField = (words, help) =>
  field(
    'password',
    words,
    { type: 'password', autocomplete: 'new-password', minlength: fewestLetters, maxlength: 1024 },
    help
  );

/**
 * A form that sends secrets, and says why they were not taken. `send` gets its fields. `words` has
 * `submit`, `busy`, `done` and `notReached`.
 */
export class SecretForm extends Component {
  constructor(properties) {
    super(properties);
    this.state = { busy: false, wrong: '', isDone: false };
  }

  async submit(event) {
    event.preventDefault();
    const whole = event.currentTarget;
    this.setState({ busy: true, wrong: '', isDone: false });
    try {
      await this.props.send(whole.elements);
      whole.reset();
      this.setState({ busy: false, isDone: true });
      clear();
      this.props.entered();
    } catch (/** @type {any} */ why) {
      this.setState({
        busy: false,
        wrong: why instanceof TypeError ? this.props.words.notReached : why.message
      });
    }
  }

  render({ children, words }, { busy, wrong, isDone }) {
    return form(
      { class: 'stack', onSubmit: event => this.submit(event) },
      children,
      problem(wrong),
      isDone && p({ role: 'status' }, words.done),
      button({ class: 'button main', type: 'submit', disabled: busy }, busy ? words.busy : words.submit)
    );
  }
}

/** Creates the first account from the fields of a form, and signs in. */
export async function makeFirst({ code, name, account, password }) {
  const answer = await postSecret('/v1/first-account', {
    code: code.value.trim(),
    name: name.value.trim(),
    account: account.value.trim().toLowerCase(),
    password: password.value
  });
  // The token of the answer expires after a quarter of an hour.
  await signIn(answer.account, password.value).catch(() => keep(answer.account, answer.token, answer.id));
}
