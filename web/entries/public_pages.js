// #/enter/LEAGUE has a league's open forms. #/entry/CODE, the link in an email, has one application.
import { action, areaField, buttonRow, hint, linkRow, problem, rowList } from '../components/controls.js';
import { postSecret } from '../components/credentials.js';
import { read } from '../components/data.js';
import { a, Component, div, el, h2, p } from '../components/elements.js';
import { texts as frameTexts, language } from '../components/language.js';
import { empty, heading, instead } from '../components/pieces.js';
import { field, SecretForm } from '../components/secret_form.js';
import { money } from '../shared/money_words.js';
import { to } from '../shared/route.js';
import { day } from '../shared/words.js';
import { entryText, longestText } from './entry_text.js';
import { texts } from './texts/applying.js';

/** @typedef {import('../shared/route.js').Where} Where */

const fieldNames = ['team_name', 'club_name', 'stadium', 'name', 'mail', 'contact', 'text'];

/** @param {string} pyramid */
const pathOf = pyramid => /** @type {const} */ (`/v1/pyramids/${encodeURIComponent(pyramid)}/`);

/** @param {Record<string, string>} last The previous application, so that a club types its details once. */
function applicationFields(last) {
  const line = (name, more = {}) =>
    field(name, texts.fields[name], { maxlength: 100, autocomplete: 'off', defaultValue: last[name], ...more });
  return [
    line('team_name'),
    line('club_name', { required: false }),
    line('stadium', { required: false }),
    line('name', { autocomplete: 'name' }),
    line('mail', { type: 'email', autocomplete: 'email', maxlength: 254 }),
    line('contact', { type: 'tel', autocomplete: 'tel', required: false }),
    areaField({ label: texts.fields.text, name: 'text', maxlength: longestText, change: () => {} })
  ];
}

/** @typedef {{where: Where}} EnterPageProperties */

/** @extends {Component<EnterPageProperties>} */
export class EnterPage extends Component {
  constructor(properties) {
    super(properties);
    this.state = { last: /** @type {Record<string, string>} */ ({}), isSent: false };
  }

  /**
   * @param {Api.EntryForm} form
   * @param {Record<string, HTMLInputElement>} fields
   */
  async apply(form, fields) {
    const last = Object.fromEntries(fieldNames.map(x => [x, fields[x].value.trim()]));
    await postSecret(`${pathOf(this.props.where.pyramid)}entry-forms/${form.form}/applications`, { ...last, language });
    this.setState({ last });
  }

  /** @param {Api.EntryForm} form */
  formCard(form) {
    const { pyramid } = this.props.where;
    const { terms } = form;
    const free = terms.capacity - form.taken;
    if (free <= 0 && form.waiting >= terms.waiting_list) return empty(terms.title, texts.full);
    const hasNotice = read(`${pathOf(pyramid)}legal`).data?.privacy_notice;
    return div(
      { class: 'card stack' },
      h2({}, terms.title),
      entryText(terms.text),
      p({}, texts.closes(day(terms.last_day)), ' ', Number(terms.fee?.minor_units) > 0 && texts.fee(money(terms.fee))),
      free > 0 ? p({}, texts.free(free)) : hint(texts.onlyWaiting),
      el(
        SecretForm,
        {
          send: fields => this.apply(form, fields),
          entered: () => this.setState({ isSent: true }, () => scrollTo(0, 0)),
          words: { submit: texts.send, busy: texts.sending, done: '', notReached: frameTexts.notReached }
        },
        ...applicationFields(this.state.last),
        p({ class: 'quiet' }, texts.privacy),
        hasNotice && a({ class: 'more', href: to('privacy', pyramid), target: '_blank' }, frameTexts.frame.privacy)
      )
    );
  }

  content() {
    const { pyramid, rest } = this.props.where;
    if (this.state.isSent) {
      const again = action(texts.again, () => this.setState({ isSent: false }));
      return div({ role: 'status' }, empty(texts.sent, texts.sentHelp(this.state.last.mail), again));
    }
    const source = read(`${pathOf(pyramid)}open-entry-forms`);
    if (!source.data) return instead(source, texts.theForm, 6);
    const forms = source.data.forms.filter(x => !rest[0] || String(x.form) === rest[0]);
    if (forms.length === 0) return empty(texts.closed, texts.closedHelp);
    if (!source.data.sends_email) return empty(texts.unavailable, texts.noEmail);
    if (forms.length === 1) return this.formCard(forms[0]);
    /** @param {Api.EntryForm} x */
    const link = ({ form, terms }) =>
      linkRow({ title: terms.title, detail: texts.closes(day(terms.last_day)), href: to('enter', pyramid, form) });
    return div({ class: 'card' }, rowList(forms, link));
  }

  render() {
    return div({ class: 'narrow' }, heading(texts.title), this.content());
  }
}

/** @typedef {{code: string}} ApplicationProperties */

/**
 * Opening the link changes nothing, because mail scanners open links too.
 * @extends {Component<ApplicationProperties>}
 */
class Application extends Component {
  constructor(properties) {
    super(properties);
    this.state = {
      entry: /** @type {Api.EntryApplication | null} */ (null),
      wrong: '',
      isBusy: true,
      isLeaving: false
    };
  }

  componentDidMount() {
    this.post('check');
  }

  /** @param {'check' | 'confirmation' | 'withdrawal'} step */
  async post(step) {
    this.setState({ isBusy: true, wrong: '' });
    const outcome = await postSecret(`/v1/entry/${step}`, { code: this.props.code }).then(
      entry => ({ entry }),
      why => ({ wrong: why instanceof TypeError ? frameTexts.notReached : why.message })
    );
    this.setState({ ...outcome, isBusy: false, isLeaving: false });
  }

  /** @param {Api.EntryApplication} entry */
  buttons({ stage }) {
    const busy = { disabled: this.state.isBusy };
    if (stage === 'UNCONFIRMED') return buttonRow(action(texts.confirm, () => this.post('confirmation'), 'main', busy));
    if (stage !== 'PENDING' && stage !== 'WAITING') return null;
    if (!this.state.isLeaving)
      return buttonRow(action(texts.withdraw, () => this.setState({ isLeaving: true }), 'danger'));
    return [
      hint(texts.withdrawHelp),
      buttonRow(
        action(texts.keep, () => this.setState({ isLeaving: false })),
        action(texts.withdraw, () => this.post('withdrawal'), 'main danger', busy)
      )
    ];
  }

  render() {
    const { entry, wrong } = this.state;
    if (!entry) return wrong ? empty(texts.unusable, wrong) : div({ class: 'loading', role: 'status' }, texts.checking);
    return div(
      { class: 'card stack' },
      h2({}, entry.title),
      entryText(
        [...new Set([entry.team_name, entry.club_name]), entry.applicant.name, entry.applicant.mail].join('\n')
      ),
      p({ role: 'status' }, texts.stages[entry.stage === 'UNFINISHED' ? 'PENDING' : entry.stage]),
      entryText(entry.reason),
      problem(wrong),
      this.buttons(entry)
    );
  }
}

/** @param {{where: Where}} properties */
export function ApplicationPage({ where }) {
  const [code = ''] = where.rest;
  return div({ class: 'narrow' }, heading(texts.application), el(Application, { code, key: code }));
}
