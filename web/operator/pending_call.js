// One pending call of an effect, with the buttons that retry and fail it.
import { hashLink } from '../components/address.js';
import { action, buttonRow, panel, textField } from '../components/controls.js';
import { Component, div, h2, li, p, span, strong } from '../components/elements.js';
import { badge, linkButton } from '../components/pieces.js';
import { dayAndTime, duration, plural } from './units.js';

/** @typedef {(verb: string, body: object, done: string) => Promise<void>} Act Sends a command, then shows `done`. */
/** @typedef {Api.EffectsReport['calls'][number]} Call */

/**
 * @param {Call} call
 * @param {boolean} isPaused
 */
const callFacts = (call, isPaused) => [
  p(
    {},
    strong({}, call.effect),
    ` · ${plural(call.attempts, 'attempt')} on ${call.node}`,
    !isPaused && Number(call.retry_in_ms) > 0 && ` · next in ${duration(Number(call.retry_in_ms))}`,
    !isPaused && call.waits_for_rate && ' · waiting for the rate'
  ),
  call.idempotency_key &&
    p(
      { class: 'quiet' },
      `Called ${dayAndTime(Number(call.called_ms))} · idempotency key `,
      span({ class: 'address' }, call.idempotency_key)
    ),
  call.state === 'held' && p({}, 'This call was loaded from a file or a backup, and may already have run.'),
  call.error && p({ class: 'bad-words' }, call.error)
];

export class PendingCall extends Component {
  /** @param {{call: Call, isPaused: boolean, act: Act}} properties */
  constructor(properties) {
    super(properties);
    /** @type {{isAsking: boolean, reason: string}} */
    this.state = { isAsking: false, reason: '' };
  }

  failurePanel() {
    const { id } = this.props.call;
    const { reason } = this.state;
    const [, kind, key, call] = /^([^/]+)\/(.+)#(\d+)$/u.exec(id) ?? [];
    const close = () => this.setState({ isAsking: false });
    const fail = () => {
      close();
      this.props.act('fail', { kind, key, call, reason }, `Ended the call ${id} with a refusal.`);
    };
    return panel(
      p({}, 'The caller gets a refusal, even if an attempt has taken effect. This cannot be undone.'),
      textField({
        label: 'Reason (optional)',
        name: 'reason',
        value: reason,
        maxlength: 200,
        change: text => this.setState({ reason: text })
      }),
      buttonRow(action('Confirm failure', fail, 'main small'), action('Keep call', close, 'small'))
    );
  }

  render() {
    const { call, isPaused, act } = this.props;
    const { id, state } = call;
    /** @type {(words: string, onClick: () => void) => any} */
    const button = (words, onClick) => action(words, onClick, 'small', { 'aria-label': `${words} ${id}` });
    const canRetry = !isPaused && (state === 'held' || (state === 'waiting' && call.error && !call.waits_for_rate));
    // An entity's state asks for call 0, and would do so again.
    const canFail = state !== 'recording' && !id.endsWith('#0');
    return li(
      { class: 'card letter' },
      div({ class: 'node-head' }, h2({ class: 'address' }, id), badge(state, call.error ? 'bad' : undefined)),
      ...callFacts(call, isPaused),
      buttonRow(
        canRetry && button('Retry call', () => act('retry', { id }, `Retrying the call ${id}.`)),
        canFail && button('Fail call', () => this.setState({ isAsking: true })),
        call.flow && linkButton('View flow', hashLink('cluster', 'flows', call.flow), 'small')
      ),
      this.state.isAsking && this.failurePanel()
    );
  }
}
