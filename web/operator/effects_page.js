// The application's effects and their pending calls, which an operator can pause, retry and fail.
import { action, buttonRow, confirmation, problem } from '../components/controls.js';
import { postSecret } from '../components/credentials.js';
import { expire, read } from '../components/data.js';
import { Component, div, el, h2, p, section, ul } from '../components/elements.js';
import { number } from '../components/formats.js';
import { badge, empty, instead } from '../components/pieces.js';
import { absent } from './absent.js';
import { PendingCall } from './pending_call.js';
import { plural } from './units.js';

/** @typedef {import('./pending_call.js').Act} Act */

const callsPerPage = 20;

const restoreWarning = 'The old cluster may already have run these calls before the restore.';

/**
 * @param {Api.EffectsReport['effects'][number]} summary
 * @param {Act} act
 */
function effectCard(summary, act) {
  const { effect, paused, pending, running, failing, held, waiting_for_rate: waitingForRate } = summary;
  const pause = () => act('pause', { effect }, `Paused ${effect}. Running attempts continue.`);
  const resume = () => {
    if (!summary.paused_by_restore || confirm(`${restoreWarning} Resume ${effect}?`))
      act('resume', { effect }, `Resumed ${effect}.`);
  };
  const retry = () => {
    if (!held || confirm(`This also releases ${plural(held, 'held call')}, which may already have run. Continue?`))
      act('retry', { effect }, `Retrying the calls of ${effect}.`);
  };
  /** @type {(words: string, onClick: () => void) => any} */
  const button = (words, onClick) => action(words, onClick, 'small', { 'aria-label': `${words} ${effect}` });
  const activity = failing ? badge('failing', 'bad') : badge('active', 'good');
  return section(
    { key: effect, class: 'card' },
    div({ class: 'node-head' }, h2({ class: 'address' }, effect), paused ? badge('paused', 'under-way') : activity),
    p(
      { class: 'quiet' },
      `${number(pending)} pending · ${number(running)} running · ${number(failing)} failing`,
      held > 0 && ` · ${number(held)} held`,
      !paused && waitingForRate > 0 && ` · ${number(waitingForRate)} waiting for the rate`
    ),
    summary.paused_by_restore && p({}, `${restoreWarning} Fail any that must not run again, then resume the effect.`),
    buttonRow(
      paused ? button('Resume effect', resume) : button('Pause effect', pause),
      !paused && failing + held > 0 && button('Retry all calls', retry)
    )
  );
}

export class EffectsPage extends Component {
  constructor(properties) {
    super(properties);
    /** @type {{after: string[], done: string, failure: string}} */
    this.state = { after: [], done: '', failure: '' };
  }

  /** @type {Act} */
  async act(verb, body, done) {
    const outcome = await postSecret(`/v1/cluster/effects/${verb}`, body).then(
      () => ({ done, failure: '' }),
      why => ({ done: '', failure: why.cause ? why.message : 'The server cannot be reached. Try again.' })
    );
    expire('/v1/cluster/effects');
    this.setState(outcome, () =>
      document.querySelector('.effects > [role=alert]')?.scrollIntoView({ block: 'center' })
    );
  }

  render() {
    const { after, done, failure } = this.state;
    const start = encodeURIComponent(after.at(-1) ?? '');
    const source = read(`/v1/cluster/effects?limit=${callsPerPage}&after=${start}`);
    if (source.problem?.status === 501) return empty('Effects cannot be listed yet', source.problem.sentence);
    const missing = instead(source, 'the effects', 6);
    if (missing) return missing;
    const { effects, calls, next, missing_partitions: unlisted } = source.data;
    if (!effects.length) return empty('No effects', 'This application has not registered any effects.');
    const act = this.act.bind(this);
    const paused = new Set(effects.filter(x => x.paused).map(x => x.effect));
    return div(
      { class: 'effects' },
      confirmation(done),
      problem(failure),
      ...absent([], unlisted),
      div({ class: 'nodes' }, ...effects.map(x => effectCard(x, act))),
      calls.length + unlisted.length === 0 &&
        empty(after.length ? 'No more calls' : 'No pending calls', 'A call is listed here until it has a result.'),
      ul(
        { class: 'letters', 'aria-label': 'Pending calls' },
        ...calls.map(call => el(PendingCall, { key: call.id, call, isPaused: paused.has(call.effect), act }))
      ),
      buttonRow(
        after.length > 0 && action('Previous page', () => this.setState({ after: after.slice(0, -1) })),
        next && action('Next page', () => this.setState({ after: [...after, next] }))
      )
    );
  }
}
