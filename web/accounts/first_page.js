// Getting in for the first time: the first account of a league, and whoever was invited.
import { div, el, input, p } from '../components/elements.js';
import { isInstalled } from '../components/account.js';
import { postSecret, signIn } from '../components/credentials.js';
import { heading } from '../components/pieces.js';
import { codeField, fewestLetters, field, makeFirst, passwordField, SecretForm } from '../components/secret_form.js';
import { me } from '../signed_in/catalogue.js';
import { texts } from '../signed_in/texts/office.js';

const newPassword = () => passwordField(texts.first.password, texts.first.passwordHelp(fewestLetters));

/** @param {string} submit */
const wordsOf = (submit, done = texts.form.done) => ({
  submit,
  busy: texts.form.busy,
  done,
  notReached: texts.outbox.notReached
});

const page = (title, properties, ...children) =>
  div({ class: 'narrow' }, heading(title), div({ class: 'card' }, el(SecretForm, properties, ...children)));

/** #/first/CODE, as the start of the program prints it. */
export const FirstAccountPage = ({ code, entered }) =>
  page(
    texts.first.title,
    { send: makeFirst, entered, words: wordsOf(texts.first.begin) },
    p({ class: 'quiet' }, texts.first.help),
    field('code', texts.first.code, {
      defaultValue: code,
      autocomplete: 'off',
      spellcheck: false,
      class: 'code'
    }),
    field('name', texts.first.name, { autocomplete: 'name' }, texts.audience.administrators),
    field(
      'account',
      texts.first.account,
      { defaultValue: 'admin', autocomplete: 'username', autocapitalize: 'none', spellcheck: false },
      texts.first.accountHelp
    ),
    newPassword()
  );

/** #/invitation/CODE, for an invitation or a password reset. The code begins with the account that it is for. */
export function InvitationPage({ code, entered }) {
  const account = code.slice(0, code.indexOf(':'));
  const send = async ({ password }) => {
    await postSecret(`/v1/accounts/${encodeURIComponent(account)}/activation`, {
      invitation: code,
      password: password.value
    });
    await signIn(account, password.value, isInstalled());
  };
  return page(
    texts.first.choose,
    { send, entered, words: wordsOf(texts.first.accept) },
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
  const send = async ({ old, password, second }) => {
    await postSecret(
      `/v1/accounts/${encodeURIComponent(account)}/password`,
      { password: old.value, new_password: password.value },
      'PUT'
    );
    await signIn(account, password.value, undefined, second?.value);
  };
  return el(
    SecretForm,
    { send, entered, words: wordsOf(texts.first.change, texts.first.changed) },
    field('old', texts.first.oldPassword, {
      type: 'password',
      autocomplete: 'current-password',
      maxlength: 1024
    }),
    newPassword(),
    me()?.second_factor && codeField()
  );
}
