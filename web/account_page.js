// Signing in and out.
import {
  a,
  button,
  Component,
  div,
  el,
  form,
  h2,
  input,
  label,
  p,
  span,
  strong,
  details,
  summary
} from './elements.js';
import { holder, keep, signIn, signOut } from './account.js';
import { clear, read } from './data.js';
import { texts } from './language.js';
import { loadOffice } from './lazy.js';
import { LostPassword } from './lost_password.js';
import { heading } from './pieces.js';

export class AccountPage extends Component {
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
    } catch (why) {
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

  render(_, { busy, wrong }) {
    const words = texts.account;
    const now = holder();
    const office = now && loadOffice();
    if (now)
      return div(
        { class: 'narrow' },
        heading(words.title),
        div(
          { class: 'card' },
          p({}, words.signedIn, strong({}, now.account), '.'),
          p(
            { class: 'quiet' },
            now.stays ? words.stays : words.token
          ),
          office?.me() && p({}, office.texts.roles[office.me().role]),
          p({}, a({ href: '#/cluster' }, words.machines)),
          button(
            {
              type: 'button',
              class: 'button',
              onClick: () => {
                signOut();
                clear();
                this.setState({});
              }
            },
            words.signOut
          )
        ),
        office &&
          div(
            { class: 'card' },
            h2({}, words.another),
            el(office.PasswordForm, {
              key: now.account,
              account: now.account,
              entered: () => this.setState({})
            })
          ),
        office && el(office.MailForm, { key: 'mail of ' + now.account, account: now.account })
      );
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
        read('/v1/first-account').data?.mail && el(LostPassword, {}),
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
            p({ class: 'quiet' }, words.tokenHelp),
            button({ class: 'button', type: 'submit' }, words.use)
          )
        )
      )
    );
  }
}
