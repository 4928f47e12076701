// Forms for passwords and one-time codes.
import { problem } from './controls.js';
import { button, Component, form, input, label, p, span } from './elements.js';
import { keep } from './account.js';
import { postSecret, signIn } from './credentials.js';
import { clear } from './data.js';
import { texts } from './language.js';
import './texts/account.js';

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

/** The field `second`, for the code of a second sign-in factor. */
export const codeField = (more = {}) =>
  field('second', texts.account.code, {
    autocomplete: 'one-time-code',
    autocapitalize: 'none',
    spellcheck: false,
    ...more
  });

/** As a field's `ref`, moves the focus to it when it appears. */
export const takeFocus = element => void queueMicrotask(() => element?.focus());

/**
 * A form that sends secrets, and says why they were not taken. `send` gets its fields. `words` has
 * `submit`, `busy`, `done` and `notReached`. If `send` ends with a sign-in that needs a second factor,
 * the form asks for the code and repeats only the sign-in.
 */
export class SecretForm extends Component {
  constructor(properties) {
    super(properties);
    /** @type {{busy: boolean, wrong: string, isDone: boolean, withCode: ((code: string) => any) | null}} */
    this.state = { busy: false, wrong: '', isDone: false, withCode: null };
  }

  async submit(event) {
    event.preventDefault();
    const whole = event.currentTarget;
    this.setState({ busy: true, wrong: '', isDone: false });
    try {
      const { withCode } = this.state;
      await (withCode ? withCode(whole.elements.second.value) : this.props.send(whole.elements));
      whole.reset();
      this.setState({ busy: false, isDone: true, withCode: null });
      clear();
      this.props.entered();
    } catch (/** @type {any} */ why) {
      this.setState({
        busy: false,
        withCode: why.withCode ?? this.state.withCode,
        wrong: why instanceof TypeError ? this.props.words.notReached : why.message
      });
    }
  }

  render({ children, words }, { busy, wrong, isDone, withCode }) {
    return form(
      { class: 'stack', onSubmit: event => this.submit(event) },
      withCode ? codeField({ ref: takeFocus }) : children,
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
