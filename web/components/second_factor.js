// The card on the Account page that turns two-step sign-in on and off.
import { action, buttonRow } from './controls.js';
import { postSecret } from './credentials.js';
import { read } from './data.js';
import { a, code, Component, el, h2, li, p, section, ul } from './elements.js';
import { texts as common } from './language.js';
import { QrCode } from './qr_code.js';
import { codeField, field, SecretForm } from './secret_form.js';
import { texts } from './texts/factor.js';

const base32 = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567';

/** 160 bits, as RFC 4226 recommends. The key is generated here, so that no route has to return one. */
const newKey = () => Array.from(crypto.getRandomValues(new Uint8Array(32)), x => base32[x % base32.length]).join('');

/**
 * @param {string} account
 * @param {string} key
 */
function appLink(account, key) {
  const issuer = encodeURIComponent(location.hostname);
  return `otpauth://totp/${issuer}:${encodeURIComponent(account)}?secret=${key}&issuer=${issuer}`;
}

/** @typedef {{account: string}} SecondFactorCardProperties */

/** @extends {Component<SecondFactorCardProperties>} */
export class SecondFactorCard extends Component {
  /** @type {{key: string, isRemoving: boolean, codes: string[]}} */
  state = { key: '', isRemoving: false, codes: [] };

  get path() {
    return /** @type {const} */ (`/v1/accounts/${encodeURIComponent(this.props.account)}`);
  }

  /** The recovery codes are shown only once, so an update of the page must wait for them. */
  holdReload = event => {
    if (this.state.key || this.state.codes.length > 0) event.preventDefault();
  };

  componentDidMount() {
    addEventListener('touchline-before-reload', this.holdReload);
  }

  componentWillUnmount() {
    removeEventListener('touchline-before-reload', this.holdReload);
  }

  /**
   * @param {string} submit
   * @param {(fields: any) => Promise<any>} send
   * @param {any[]} more What follows the password.
   */
  form(submit, send, ...more) {
    const close = () => this.setState({ key: '', isRemoving: false });
    const words = { submit, busy: texts.busy, notReached: common.notReached };
    const password = { type: 'password', autocomplete: 'current-password', maxlength: 1024 };
    return [
      el(SecretForm, { send, entered: close, words }, field('own', common.account.password, password), ...more),
      action(texts.cancel, close)
    ];
  }

  enrolment() {
    const { key } = this.state;
    const send = async ({ own, second }) => {
      const body = { password: own.value, key, code: second.value };
      this.setState({ codes: (await postSecret(`${this.path}/second-factor`, body, 'PUT')).recovery_codes });
    };
    return [
      p({}, texts.addToApp),
      el(QrCode, { text: appLink(this.props.account, key), label: texts.qrCode }),
      a({ class: 'button', href: appLink(this.props.account, key) }, texts.openApp),
      p({}, texts.key, ': ', code({}, key.replace(/.{4}(?=.)/gu, '$& '))),
      this.form(
        texts.turnOn,
        send,
        field('second', texts.appCode, { inputmode: 'numeric', autocomplete: 'one-time-code' }),
        p({ class: 'quiet' }, texts.signsOut)
      )
    ];
  }

  recoveryCodes() {
    const { codes } = this.state;
    const file = encodeURIComponent([`${location.hostname} ${this.props.account}`, ...codes, ''].join('\n'));
    return [
      p({ role: 'status' }, texts.keepCodes),
      ul({}, ...codes.map(x => li({ key: x }, code({}, x)))),
      buttonRow(
        a({ class: 'button', download: 'recovery-codes.txt', href: `data:text/plain,${file}` }, texts.download),
        action(texts.kept, () => this.setState({ codes: [] }), 'main')
      )
    ];
  }

  content() {
    if (this.state.codes.length > 0) return this.recoveryCodes();
    if (this.state.key) return this.enrolment();
    const remove = ({ own, second }) =>
      postSecret(`${this.path}/second-factor/removal`, { password: own.value, code: second.value });
    if (this.state.isRemoving) return this.form(texts.turnOff, remove, codeField());
    const account = read(this.path).data;
    if (!account) return null;
    if (!account.second_factor)
      return [p({ class: 'quiet' }, texts.help), action(texts.setUp, () => this.setState({ key: newKey() }))];
    return [
      p({}, texts.isOn(account.second_factor.recovery_codes)),
      p({ class: 'quiet' }, texts.renew),
      action(texts.turnOff, () => this.setState({ isRemoving: true }))
    ];
  }

  render() {
    const content = this.content();
    return content && section({ class: 'card stack', 'aria-label': texts.title }, h2({}, texts.title), content);
  }
}
