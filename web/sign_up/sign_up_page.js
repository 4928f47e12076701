// #/sign-up asks for an email address. #/sign-up/CODE, the link in the email, creates the league.
import { isInstalled, keep } from '../components/account.js';
import { action, buttonRow } from '../components/controls.js';
import { postSecret, signIn } from '../components/credentials.js';
import { read } from '../components/data.js';
import { Component, div, el, p } from '../components/elements.js';
import { texts as frameTexts, language } from '../components/language.js';
import { empty, heading, instead, linkButton } from '../components/pieces.js';
import { fewestLetters, field, passwordField, SecretForm } from '../components/secret_form.js';
import { replace } from '../shared/route.js';
import { texts } from './texts/sign_up.js';

/** @typedef {Record<string, HTMLInputElement>} Fields */

/**
 * @param {{submit: string, busy: string, send: (fields: Fields) => Promise<void>, entered: () => void}} form
 * @param {any[]} fields
 */
const formCard = ({ submit, busy, send, entered }, ...fields) =>
  div(
    { class: 'card' },
    el(SecretForm, { send, entered, words: { submit, busy, done: '', notReached: frameTexts.notReached } }, ...fields)
  );

/** @extends {Component<{}>} */
class LinkRequest extends Component {
  constructor(properties) {
    super(properties);
    this.state = { address: '', isSent: false };
  }

  render(_, { address, isSent }) {
    if (isSent) {
      const again = action(texts.again, () => this.setState({ isSent: false }));
      return div({ role: 'status' }, empty(texts.sent, texts.sentHelp(address), again));
    }
    const server = read('/v1/first-account');
    if (!server.data) return instead(server, texts.thePage, 3);
    if (!server.data.sign_up) return empty(texts.closed, texts.closedHelp, linkButton(texts.signIn, '#/account'));
    /** @param {Fields} fields */
    const send = async ({ mail }) =>
      this.setState({ address: (await postSecret('/v1/sign-up', { mail: mail.value, language })).mail });
    const kind = { type: 'email', autocomplete: 'email', maxlength: 254, defaultValue: address };
    return formCard(
      { submit: texts.send, busy: texts.sending, send, entered: () => this.setState({ isSent: true }) },
      p({}, texts.intro),
      field('mail', texts.mail, kind, texts.mailHelp)
    );
  }
}

/** @typedef {{code: string}} ConfirmationProperties */

/**
 * Opening the link changes nothing, because mail scanners open links too.
 * @extends {Component<ConfirmationProperties>}
 */
class Confirmation extends Component {
  constructor(properties) {
    super(properties);
    this.state = { isChecked: false, address: '', wrong: '' };
    this.leagueName = '';
  }

  componentDidMount() {
    postSecret('/v1/sign-up/check', { code: this.props.code }).then(
      ({ mail }) => this.setState({ isChecked: true, address: mail }),
      // After any other failure, sending the form will tell.
      why => this.setState({ isChecked: true, wrong: why.cause === 404 ? why.message : '' })
    );
  }

  /** @param {Fields} fields */
  async confirm({ league, name, password }) {
    this.leagueName = league.value.trim();
    const answer = await postSecret('/v1/sign-up/confirmation', {
      code: this.props.code,
      league_name: this.leagueName,
      name: name.value.trim(),
      password: password.value
    });
    // The answer's token expires after a quarter of an hour.
    await signIn(answer.account, password.value, isInstalled()).catch(() =>
      keep(answer.account, answer.token, answer.id)
    );
  }

  render(_, { isChecked, address, wrong }) {
    if (!isChecked) return div({ class: 'loading', role: 'status' }, texts.checking);
    if (wrong)
      return empty(
        texts.unusable,
        wrong,
        buttonRow(linkButton(texts.signIn, '#/account'), linkButton(texts.again, '#/sign-up'))
      );
    return formCard(
      {
        submit: texts.confirm,
        busy: texts.confirming,
        send: fields => this.confirm(fields),
        entered: () => replace(`#/office/new?${new URLSearchParams({ name: this.leagueName })}`)
      },
      field('league', texts.leagueName, { maxlength: 100, autocomplete: 'off' }, texts.leagueHelp),
      field('name', texts.name, { maxlength: 100, autocomplete: 'name' }),
      address &&
        field('mail', texts.mail, { value: address, readonly: true, autocomplete: 'username' }, texts.mailHelp),
      passwordField(texts.password, texts.passwordHelp(fewestLetters))
    );
  }
}

/** @param {{where: import('../shared/route.js').Where}} properties */
export function SignUpPage({ where }) {
  const [code] = where.rest;
  return div(
    { class: 'narrow' },
    heading(texts.title),
    code ? el(Confirmation, { code, key: code }) : el(LinkRequest, {})
  );
}
