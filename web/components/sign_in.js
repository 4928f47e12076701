// The sign-in page: with a password, or with a token.
import {
  button,
  Component,
  details,
  div,
  form,
  input,
  label,
  p,
  span,
  summary
} from './elements.js';
import { keep, signIn } from './account.js';
import { clear } from './data.js';
import { texts } from './language.js';
import { heading } from './pieces.js';

/**
 * Calls `entered` after signing in. `tokenHelp` says where to get a token; children are shown below
 * the form.
 */
export class SignInPage extends Component {
  constructor(properties) {
    super(properties);
    this.state = { busy: false, wrong: '' };
  }

  async enter(event) {
    event.preventDefault();
    const { account, password, stays } = event.currentTarget.elements;
    this.setState({ busy: true, wrong: '' });
    try {
      await signIn(account.value.trim(), password.value, stays.checked);
      this.done();
    } catch (/** @type {any} */ why) {
      this.setState({
        busy: false,
        wrong: why instanceof TypeError ? texts.notReached : why.message
      });
    }
  }

  done() {
    this.setState({ busy: false, wrong: '' });
    clear();
    this.props.entered();
  }

  render({ children, tokenHelp }, { busy, wrong }) {
    const words = texts.account;
    return div(
      { class: 'narrow' },
      heading(words.signIn),
      div(
        { class: 'card' },
        form(
          { class: 'stack', onSubmit: event => this.enter(event) },
          label(
            { class: 'field' },
            span({}, words.account),
            input({
              name: 'account',
              required: true,
              maxlength: 200,
              autocomplete: 'username',
              autocapitalize: 'none',
              spellcheck: false
            })
          ),
          label(
            { class: 'field' },
            span({}, words.password),
            input({
              name: 'password',
              type: 'password',
              required: true,
              maxlength: 1024,
              autocomplete: 'current-password'
            })
          ),
          label({ class: 'check' }, input({ name: 'stays', type: 'checkbox' }), words.stay),
          p({ class: 'bad-words', role: 'alert' }, wrong),
          button(
            { class: 'button main', type: 'submit', disabled: busy },
            busy ? words.busy : words.signIn
          )
        ),
        children,
        details(
          {},
          summary({}, words.withToken),
          form(
            {
              class: 'stack',
              onSubmit: event => {
                event.preventDefault();
                const text = event.currentTarget.elements.token.value.trim();
                if (text) {
                  keep(words.ofToken, text);
                  this.done();
                }
              }
            },
            label(
              { class: 'field' },
              span({}, words.aToken),
              input({
                name: 'token',
                type: 'password',
                required: true,
                maxlength: 600,
                autocomplete: 'off',
                spellcheck: false
              })
            ),
            p({ class: 'quiet' }, tokenHelp),
            button({ class: 'button', type: 'submit' }, words.use)
          )
        )
      )
    );
  }
}
