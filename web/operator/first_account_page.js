// Creates the first account, an operator, with the one-time code that the server printed.
import { div, el, p } from '../components/elements.js';
import { texts } from '../components/language.js';
import { heading } from '../components/pieces.js';
import { fewestLetters, field, makeFirst, passwordField, SecretForm } from '../components/secret_form.js';

/** @param {{code: string, entered: () => void}} properties */
export function FirstAccountPage({ code, entered }) {
  const words = {
    submit: 'Create account',
    busy: 'Creating account…',
    done: 'Account created.',
    notReached: texts.notReached
  };
  return div(
    { class: 'narrow' },
    heading('Create the first account'),
    div(
      { class: 'card' },
      el(
        SecretForm,
        { send: makeFirst, entered, words },
        p({ class: 'quiet' }, 'There are no accounts yet. The first account is an operator.'),
        field(
          'code',
          'Set-up code',
          { defaultValue: code, autocomplete: 'off', spellcheck: false },
          'The server printed this code when it started. It works once.'
        ),
        field('name', 'Your name', { autocomplete: 'name' }),
        field(
          'account',
          'User name',
          { autocomplete: 'username', autocapitalize: 'none', spellcheck: false },
          'You sign in with this name. Use lower-case letters, digits, hyphens and dots.'
        ),
        passwordField('Password', `At least ${fewestLetters} characters.`)
      )
    )
  );
}
