// A form that previews a team decision on the server, asks what the preview needs to know, and sends its plan.
import { checkField, problem, selectField, textField } from '../components/controls.js';
import { classes, Component, div, el, li, p, strong, ul } from '../components/elements.js';
import { loadStyle } from '../components/load_style.js';
import { phraseText } from '../components/phrases.js';
import { exactMoney } from '../shared/money_words.js';
import { audienceNote } from '../signed_in/audience.js';
import { Form } from '../signed_in/forms.js';
import { ask, send } from '../signed_in/outbox.js';
import { texts } from './texts/decisions.js';

loadStyle('/page/decisions/decisions.css');

/** A preview waits this long for the next letter of a name. */
const typingPauseMs = 250;

/** @typedef {Api.DecisionConsequences} Preview */
/** @typedef {Api.DecisionConsequences_Fee} Fee */
/** @typedef {import('../signed_in/outbox.js').Outcome} Outcome */

/** @param {string} pyramid */
const decisionsPath = pyramid => /** @type {const} */ (`/v1/pyramids/${encodeURIComponent(pyramid)}/team-decisions`);

/** @param {Fee} fee */
const keyOfFee = fee => `${fee.entry}/${fee.team}`;

/**
 * The amounts that can be given back, with their texts.
 * @param {Fee} fee
 * @returns {string[][]}
 */
function reductionsOf({ amount, unpaid }) {
  const whole = Number(amount.minor_units);
  /** @type {Map<number, string>} */
  const options = new Map();
  for (const [name, units] of Object.entries({
    keep: 0,
    all: whole,
    unpaid: Number(unpaid),
    half: Math.floor(whole / 2)
  }))
    if (!options.has(units))
      options.set(units, texts.fee[name](exactMoney({ ...amount, minor_units: units || whole })));
  return [...options].map(([units, words]) => [String(units), words]);
}

/** @param {Preview} preview */
function consequences({ notes }) {
  /** @param {Api.DecisionConsequences_Note} x */
  const line = x => li({ class: classes(x.is_warning && 'decision-warning') }, phraseText(x.phrase, x.text));
  return div(
    { class: 'panel decision-preview', key: 'preview', 'aria-live': 'polite' },
    strong({}, texts.preview),
    ...[...new Set(notes.map(x => x.area))].map(area =>
      div(
        { key: area },
        p({ class: 'decision-area' }, texts.areas[area]),
        ul({}, ...notes.filter(x => x.area === area).map(line))
      )
    )
  );
}

/**
 * @typedef {object} PreviewedFormProperties Its children are the fields that make up `request`.
 * @property {string} pyramid
 * @property {object | null} request The body of teamdecision.preview. Null until enough is chosen.
 * @property {string} subject Answers are forgotten when this changes.
 * @property {string} submit
 * @property {boolean} [asksAboutFees] An unpaid fee must then be kept or reduced explicitly.
 * @property {(sentence: string, plan: Api.DecisionPlan) => void} done
 * @property {() => void} cancel
 * @property {any} [children]
 */

/** @extends {Component<PreviewedFormProperties>} */
export class PreviewedForm extends Component {
  state = {
    subject: '',
    /** @type {Record<string, boolean>} Fields of the request. */
    answers: {},
    /** @type {Record<string, string>} Minor units, by `keyOfFee`. */
    reductions: {},
    reason: '',
    /** @type {Preview | null} */
    preview: null,
    wrong: ''
  };

  /** The latest request, as JSON. */
  asked = '';

  /** @type {Promise<Outcome | undefined> | undefined} Its answer. */
  answer;

  /**
   * @param {PreviewedFormProperties} properties
   * @param {PreviewedForm['state']} state
   */
  static getDerivedStateFromProps({ subject }, state) {
    return subject === state.subject ? null : { subject, answers: {}, reductions: {}, preview: null, wrong: '' };
  }

  componentDidMount() {
    this.refresh();
  }

  componentDidUpdate() {
    this.refresh();
  }

  componentWillUnmount() {
    this.asked = '';
  }

  refresh() {
    const { request, pyramid } = this.props;
    const reductions = Object.entries(this.state.reductions).map(([key, minor_units]) => {
      const [entry, team] = key.split('/');
      return { entry: Number(entry), team, minor_units };
    });
    const body = { ...request, ...this.state.answers, reductions };
    const asked = request ? JSON.stringify(body) : '';
    if (asked === this.asked) return;
    this.asked = asked;
    this.answer = request ? this.load(pyramid, body, asked) : undefined;
  }

  /**
   * @param {string} pyramid
   * @param {any} body
   * @param {string} asked
   * @returns {Promise<Outcome | undefined>}
   */
  async load(pyramid, body, asked) {
    // Once the form is closed, `answer` is still this call's own promise.
    const newerAnswer = () => (this.asked ? this.answer : undefined);
    if (document.activeElement?.matches('[type=text]'))
      await new Promise(resolve => {
        setTimeout(resolve, typingPauseMs);
      });
    if (asked !== this.asked) return newerAnswer();
    const outcome = await ask({ method: 'POST', path: `${decisionsPath(pyramid)}/preview`, body });
    if (asked !== this.asked) return newerAnswer();
    // The questions stay, so that the answer that was refused can be changed.
    this.setState(outcome.ok ? { preview: outcome.body, wrong: '' } : { wrong: outcome.body.detail });
    return outcome;
  }

  /** @param {Preview} preview */
  hasOpenQuestion({ fees }) {
    return fees.some(x => this.mustAnswer(x) && !(keyOfFee(x) in this.state.reductions));
  }

  /** @param {Fee} fee */
  mustAnswer(fee) {
    return Boolean(this.props.asksAboutFees) && Number(fee.unpaid) > 0;
  }

  async save() {
    const previewed = await this.answer;
    if (!previewed?.ok) {
      // The preview shows why. Another tap asks again, in case the connection was lost.
      this.asked = '';
      return undefined;
    }
    if (this.hasOpenQuestion(previewed.body)) return undefined;
    const { pyramid, submit } = this.props;
    const plan = { ...previewed.body.plan, reason: this.state.reason.trim() };
    const outcome = await send({ method: 'POST', path: decisionsPath(pyramid), body: { plan }, label: submit });
    if (!outcome.ok) this.asked = '';
    return { ...outcome, body: { ...outcome.body, plan } };
  }

  /**
   * @param {string} name A field of the request.
   * @param {boolean} value
   * @param {{label: string, yes: string, no: string}} words
   */
  choice(name, value, { label, yes, no }) {
    return selectField({
      label,
      name,
      value: String(this.state.answers[name] ?? value),
      options: [
        ['false', no],
        ['true', yes]
      ],
      change: x => this.setState({ answers: { ...this.state.answers, [name]: x === 'true' } })
    });
  }

  /**
   * @param {string} name A field of the request.
   * @param {boolean} value
   * @param {string} label
   */
  box(name, value, label) {
    const change = x => this.setState({ answers: { ...this.state.answers, [name]: x } });
    return checkField({ label, name, value: this.state.answers[name] ?? value, change });
  }

  /** @param {Fee} fee */
  feeField(fee) {
    const key = keyOfFee(fee);
    const isAsked = this.mustAnswer(fee);
    const unpaid = exactMoney({ ...fee.amount, minor_units: fee.unpaid });
    return selectField({
      label: texts.fee.label(fee.title),
      name: `fee-${key}`,
      required: true,
      value: this.state.reductions[key] ?? (isAsked ? '' : String(fee.reduction)),
      options: [...(isAsked && !(key in this.state.reductions) ? [['', texts.choose]] : []), ...reductionsOf(fee)],
      note: Number(fee.unpaid) > 0 ? texts.fee.owed(unpaid) : texts.fee.paid,
      change: x => this.setState({ reductions: { ...this.state.reductions, [key]: x } })
    });
  }

  /** @param {Preview} preview */
  questions(preview) {
    const { last_season } = preview;
    return [
      last_season && this.box('from_last_season', false, texts.lastSeason(last_season)),
      preview.asks_when && this.choice('from_next_season', preview.plan.from_next_season, texts.when),
      preview.asks_results && this.choice('results_stand', preview.results_stand, texts.results),
      ...preview.fees.map(x => this.feeField(x)),
      preview.asks_access && this.box('end_access', preview.end_access, texts.endAccess)
    ];
  }

  /**
   * @param {PreviewedFormProperties} properties
   * @param {PreviewedForm['state']} state
   */
  render({ children, request, submit, done, cancel }, { preview, wrong, reason }) {
    return el(
      Form,
      {
        submit,
        cancel,
        isDestructive: true,
        save: () => this.save(),
        done: answer => done(phraseText(answer.phrase, answer.text), answer.plan)
      },
      children,
      request && preview && this.questions(preview),
      textField({
        label: texts.reason,
        name: 'reason',
        maxlength: 300,
        value: reason,
        note: audienceNote('team.withdraw', 'reason'),
        change: x => this.setState({ reason: x })
      }),
      request && (problem(wrong) ?? (preview ? consequences(preview) : p({ class: 'quiet' }, texts.loading)))
    );
  }
}
