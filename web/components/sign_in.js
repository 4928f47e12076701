// The sign-in page: with an email address or user name and a password, or with a token.
import { button, Component, details, div, form, h2, input, label, p, summary } from './elements.js';
import { isInstalled, keep } from './account.js';
import { signIn } from './credentials.js';
import { action, problem, row, rowList } from './controls.js';
import { clear } from './data.js';
import { texts } from './language.js';
import { heading } from './pieces.js';
import { codeField, field, takeFocus } from './secret_form.js';

/** The field `account`, for an email address or a user name. */
export const userField = () =>
  field('account', texts.account.user, {
    maxlength: 320,
    autocomplete: 'username',
    autocapitalize: 'none',
    inputmode: 'email',
    spellcheck: false
  });

function tokenForm(help, done) {
  const words = texts.account;
  const onSubmit = event => {
    event.preventDefault();
    const token = event.currentTarget.elements.token.value.trim();
    if (!token) return;
    keep(words.ofToken, token);
    done();
  };
  return details(
    {},
    summary({}, words.withToken),
    form(
      { class: 'stack', onSubmit },
      field('token', words.aToken, { type: 'password', maxlength: 600, autocomplete: 'off' }),
      p({ class: 'quiet' }, help),
      button({ class: 'button', type: 'submit' }, words.use)
    )
  );
}

/**
 * Calls `entered` after signing in. `tokenHelp` says where to get a token; children are shown below
 * the form. `groupOf` may name what an account belongs to, for people who have several.
 */
export class SignInPage extends Component {
  constructor(properties) {
    super(properties);
    this.state = { busy: false, wrong: '', choices: [], codeFor: '' };
  }

  /** @param {any} fields Of the form. @param {string} user */
  async enter(fields, user) {
    this.setState({ busy: true, wrong: '' });
    try {
      const choices = await signIn(user, fields.password.value, fields.stays.checked, fields.second?.value);
      this.setState({ busy: false, choices });
      if (!choices.length) this.done();
    } catch (/** @type {any} */ why) {
      if (why.needsCode) this.setState({ codeFor: user, choices: [] });
      this.setState({ busy: false, wrong: why instanceof TypeError ? texts.notReached : why.message });
    }
  }

  done() {
    clear();
    this.props.entered();
  }

  choiceList() {
    const words = texts.account;
    const choice = ({ account, name }) =>
      row(
        { title: name, detail: [this.props.groupOf?.(account), account].filter(Boolean).join(' · ') },
        action(words.signIn, event => this.enter(event.currentTarget.form.elements, account), 'main', {
          disabled: this.state.busy,
          'aria-label': words.signInAs(`${name} (${account})`)
        })
      );
    return div({ role: 'status' }, h2({}, words.choose), rowList(this.state.choices, choice));
  }

  render({ children, tokenHelp }, { busy, wrong, choices, codeFor }) {
    const words = texts.account;
    const onSubmit = event => {
      event.preventDefault();
      const fields = event.currentTarget.elements;
      this.enter(fields, codeFor || fields.account.value);
    };
    const onInput = event =>
      !['stays', 'second'].includes(event.target.name) && this.setState({ choices: [], codeFor: '' });
    const password = { type: 'password', maxlength: 1024, autocomplete: 'current-password' };
    return div(
      { class: 'narrow' },
      heading(words.signIn),
      div(
        { class: 'card' },
        form(
          { class: 'stack', onSubmit, onInput },
          userField(),
          field('password', words.password, password),
          codeFor && codeField({ ref: takeFocus }),
          label(
            { class: 'check' },
            input({ name: 'stays', type: 'checkbox', defaultChecked: isInstalled() }),
            words.stay
          ),
          problem(wrong),
          choices.length > 0
            ? this.choiceList()
            : button({ class: 'button main', type: 'submit', disabled: busy }, busy ? words.busy : words.signIn)
        ),
        children,
        tokenForm(tokenHelp, () => this.done())
      )
    );
  }
}
