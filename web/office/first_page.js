// Getting in for the first time: the first account of a league, and whoever was invited.
import { button, Component, div, el, form, input, label, p, span } from '../elements.js';
import { keep, postSecret, signIn } from '../account.js';
import { clear } from '../data.js';
import { heading } from '../pieces.js';
import { keyOf } from './keys.js';
import { texts } from './texts.js';

const fewestLetters = 8;

const field = (name, words, more, help) =>
  label(
    { class: 'field' },
    span({}, words),
    input({ name, required: true, maxlength: 200, ...more }),
    help && span({ class: 'quiet' }, help)
  );

const newPassword = () =>
  field(
    'password',
    texts.first.password,
    {
      type: 'password',
      autocomplete: 'new-password',
      minlength: fewestLetters,
      maxlength: 1024
    },
    texts.first.passwordHelp(fewestLetters)
  );

/** A form that sends secrets, and says why they were not taken. `send` gets its fields. */
class SecretForm extends Component {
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
        wrong: why instanceof TypeError ? texts.outbox.notReached : why.message
      });
    }
  }

  render({ children, submit = texts.first.begin }, { busy, wrong, isDone }) {
    return form(
      { class: 'stack', onSubmit: event => this.submit(event) },
      children,
      wrong && p({ class: 'bad-words', role: 'alert' }, wrong),
      isDone && p({ role: 'status' }, texts.form.done),
      button(
        { class: 'button main', type: 'submit', disabled: busy },
        busy ? texts.form.busy : submit
      )
    );
  }
}

const page = (title, properties, ...children) =>
  div(
    { class: 'narrow' },
    heading(title),
    div({ class: 'card' }, el(SecretForm, properties, ...children))
  );

async function makeFirst({ code, name, account, password }) {
  const answer = await postSecret('/v1/first-account', {
    code: code.value.trim(),
    name: name.value.trim(),
    account: account.value.trim().toLowerCase(),
    password: password.value
  });
  // The token of the answer would end a quarter of an hour into the making of the league.
  await signIn(answer.account, password.value).catch(() =>
    keep(answer.account, answer.token, answer.id)
  );
}

/** #/first/CODE, as the start of the program prints it. */
export const FirstAccountPage = ({ code, entered }) =>
  page(
    texts.first.title,
    { send: makeFirst, entered },
    p({ class: 'quiet' }, texts.first.help),
    field('code', texts.first.code, {
      defaultValue: code,
      autocomplete: 'off',
      spellcheck: false,
      class: 'code'
    }),
    field(
      'name',
      texts.first.name,
      {
        autocomplete: 'name',
        onInput: event => {
          // A suggestion, until somebody writes his own.
          const account = event.currentTarget.form.elements.account;
          if (!account.dataset.own) account.value = keyOf(event.currentTarget.value);
        }
      },
      texts.audience.administrators
    ),
    field(
      'account',
      texts.first.account,
      {
        autocomplete: 'username',
        autocapitalize: 'none',
        spellcheck: false,
        onInput: event => {
          event.currentTarget.dataset.own = 'yes';
        }
      },
      texts.first.accountHelp
    ),
    newPassword()
  );

/** #/invitation/CODE: the code begins with the account that it is for. */
export function InvitationPage({ code, entered }) {
  const account = code.slice(0, code.indexOf(':'));
  const send = async ({ password }) => {
    await postSecret(`/v1/accounts/${encodeURIComponent(account)}/activation`, {
      invitation: code,
      password: password.value
    });
    await signIn(account, password.value);
  };
  return page(
    texts.first.welcome,
    { send, entered },
    p({}, texts.first.invited(account)),
    // For the browser's own list of passwords.
    input({
      class: 'unseen',
      name: 'account',
      value: account,
      autocomplete: 'username',
      readonly: true,
      tabindex: '-1',
      'aria-hidden': 'true'
    }),
    newPassword()
  );
}

/** A new password in the place of the old one; the account stays signed in here. */
export function PasswordForm({ account, entered }) {
  const send = async ({ old, password }) => {
    await postSecret(
      `/v1/accounts/${encodeURIComponent(account)}/password`,
      { password: old.value, new_password: password.value },
      'PUT'
    );
    await signIn(account, password.value);
  };
  return el(
    SecretForm,
    { send, entered, submit: texts.first.change },
    field('old', texts.first.oldPassword, {
      type: 'password',
      autocomplete: 'current-password',
      maxlength: 1024
    }),
    newPassword()
  );
}
