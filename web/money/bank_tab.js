// Imports a bank statement: the server suggests a club for each payment, and the treasurer confirms.
import { confirmation, hint, pair, problem, rowList, selectField } from '../components/controls.js';
import { Component, el, h2, input, label, p, section, span } from '../components/elements.js';
import { phraseText } from '../components/phrases.js';
import { Form } from '../signed_in/forms.js';
import { ask, send } from '../signed_in/outbox.js';
import { lineFields, paymentsOf, proposedLine } from './bank_line.js';
import { currencyOf, moneyPath } from './money_data.js';
import { texts as all } from './texts/treasury.js';

/** @typedef {import('./bank_line.js').Line} Line */
/** @typedef {{where: import('../shared/route.js').Where, balances: Api.ClubBalances}} Properties */

const texts = all.bank;
const maxFileBytes = 1000000;

/** @param {File} file */
const base64Of = async file =>
  btoa(Array.from(new Uint8Array(await file.arrayBuffer()), x => String.fromCharCode(x)).join(''));

/** @typedef {Properties & {matches: Api.BankMatches, done: (text?: string) => void}} MatchesProperties */

/** @extends {Component<MatchesProperties>} */
class Matches extends Component {
  constructor(properties) {
    super(properties);
    const lines = this.props.matches.lines.filter(x => x.outcome !== 'RECORDED');
    /** @type {{lines: Line[]}} */
    this.state = { lines: lines.map(x => proposedLine(x, this.props.balances.clubs)) };
  }

  /** @param {this['props']} properties */
  render({ where, balances, matches, done }) {
    const { lines } = this.state;
    const known = matches.lines.length - lines.length;
    const payments = lines.filter(x => x.isTicked).flatMap(paymentsOf);
    const clubs = balances.clubs.map(x => [x.team, x.name]).sort((x, y) => x[1].localeCompare(y[1]));
    const options = [['', texts.noClub], ...clubs];
    const submit = texts.record(payments.length);
    const save = () =>
      send({ method: 'POST', path: `${moneyPath(where)}/payments`, body: { payments }, label: submit });
    const fieldsOf = line =>
      lineFields(line, {
        options,
        clubs: balances.clubs,
        change: changes => this.setState({ lines: this.state.lines.map(x => (x === line ? { ...x, ...changes } : x)) })
      });
    const saved = reply => done(texts.recorded(reply.entries.filter(x => x.kind === 'PAYMENT').length));
    return [
      known > 0 && p({}, texts.alreadyRecorded(known)),
      lines.length === 0
        ? p({ role: 'status' }, texts.nothingNew)
        : el(
            Form,
            { submit, save, done: saved, cancel: done },
            rowList(lines, fieldsOf, x => x.bank_line)
          )
    ];
  }
}

/** @extends {Component<Properties>} */
export class BankTab extends Component {
  /** @param {Api.Given<Api.Request<'POST', '/v1/pyramids/{}/money/bank-statement'>>} request */
  async preview(request) {
    const { where, balances } = this.props;
    this.latest = request;
    this.setState({ request, matches: null, failed: '', saved: '', isBusy: true });
    const body = { ...request, currency: currencyOf(balances) };
    const reply = await ask({ method: 'POST', path: `${moneyPath(where)}/bank-statement`, body });
    if (this.latest === request)
      this.setState({ isBusy: false, ...(reply.ok ? { matches: reply.body } : { failed: reply.body.detail }) });
  }

  /** @param {HTMLInputElement} chooser */
  async choose(chooser) {
    const file = chooser.files?.[0];
    if (!file) return;
    if (file.size > maxFileBytes) this.setState({ matches: null, saved: '', failed: texts.tooLarge });
    else await this.preview({ file: await base64Of(file) });
  }

  /** @param {Api.BankMatches} matches */
  question({ question, columns }) {
    const { request } = this.state;
    const field = (name, options, typed) =>
      selectField({
        label: texts.questions[name],
        name,
        value: request[name] ?? '',
        required: true,
        options: [['', ''], ...options],
        change: x => this.setState({ request: { ...request, [name]: typed(x) } })
      });
    const numbered = columns.map((x, i) => [i + 1, `${i + 1}: ${x}`]);
    return el(
      Form,
      { submit: texts.readAgain, save: () => this.preview({ ...request }) },
      question === 'DATE_ORDER'
        ? field('date_order', Object.entries(texts.dateOrders), String)
        : pair(field('date_column', numbered, Number), field('amount_column', numbered, Number))
    );
  }

  /** @param {this['props']} properties */
  render(properties, { matches, failed, saved, isBusy, round = 0 }) {
    const done = (text = '') => this.setState({ matches: null, saved: text, round: round + 1 });
    return section(
      { class: 'card stack' },
      h2({}, texts.title),
      p({ class: 'quiet' }, texts.help),
      label(
        { class: 'field' },
        span({}, texts.file),
        input({ type: 'file', name: 'statement', key: round, onChange: x => this.choose(x.currentTarget) })
      ),
      isBusy && p({ role: 'status' }, texts.reading),
      problem(failed),
      confirmation(saved),
      matches?.notes.map(x => hint(phraseText(x.phrase, x.text))),
      matches &&
        (matches.question === 'NO_QUESTION' ? el(Matches, { ...properties, matches, done }) : this.question(matches))
    );
  }
}
