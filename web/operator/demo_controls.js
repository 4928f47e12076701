// The buttons that make an actor fail and kill a node. Only the demo cluster has them.
import { hashLink } from '../components/address.js';
import { action, buttonRow, problem } from '../components/controls.js';
import { postSecret } from '../components/credentials.js';
import { connection, expire, load, read, redraw, refresh, sourcesOf } from '../components/data.js';
import { a, Component, div, p } from '../components/elements.js';
import { card, notice } from '../components/pieces.js';
import { abortAfter } from '../components/timeout.js';
import { failureList, failuresOf } from './failures.js';
import { topHref } from './top_view.js';

const supervisorsPath = '/v1/cluster/supervisors';
const probeMs = 1000;
const failuresShown = 3;

/** @type {{node: number, at: number, failure: string} | null} The last node that this page was asked to kill. */
let lastKill = null;

/** @returns {any} */
const supervisorsSource = () => sourcesOf(() => read(supervisorsPath))[0];

/** @returns {Api.ClusterSupervisors['demo'] | undefined} Undefined outside the demo. */
const demo = () => supervisorsSource().data?.demo;

/** For pages that do not read the supervisors themselves. It asks only once. */
export function detectDemo() {
  const source = supervisorsSource();
  if (source.at === 0) load(source);
}

/** @param {number} node */
async function killNode(node) {
  const kill = { node, at: Date.now(), failure: '' };
  try {
    await postSecret(`/v1/demo/kill-node?node=${node}`, {});
  } catch (/** @type {any} */ why) {
    if (why.cause) kill.failure = why.message;
    // The node that serves this page may die before it answers.
    else if (node !== demo()?.gateway_node) kill.failure = 'The server cannot be reached. Try again.';
  }
  lastKill = kill;
  refresh();
  redraw();
  scrollTo(0, 0);
}

/** @param {number} node */
export const killButton = node =>
  demo() &&
  buttonRow(
    action(`Kill node ${node}`, () => killNode(node), 'small danger', { disabled: connection.state === 'lost' })
  );

/** @param {NonNullable<typeof lastKill>} kill */
function killNotice({ node, at, failure }) {
  if (failure) return notice('bad', `Node ${node} was not killed`, failure);
  const source = read('/v1/cluster/nodes');
  const isBack = source.data?.nodes.some(x => x.node === node && x.uptime_ms < source.seen - at);
  return isBack
    ? notice('good', `Node ${node} is back`, 'It copies what it missed, and then leads partitions again.')
    : notice(
        'warn',
        `Node ${node} was killed`,
        'The other nodes take over its actors. The demo starts it again after about 15 seconds.'
      );
}

/**
 * @param {number} node The node that serves this page.
 * @param {boolean} isAnswering
 */
const outageNotice = (node, isAnswering) =>
  isAnswering
    ? notice(
        'warn',
        'The cluster is not ready',
        'It needs two of its three nodes. The demo starts a killed node again after about 15 seconds.'
      )
    : notice(
        'warn',
        `Node ${node} serves this page, and is not responding`,
        'If it was killed, the other nodes carry on, and the demo starts it again after about 15 seconds. ' +
          'This page then reconnects.'
      );

const invitation = () =>
  p(
    { class: 'hint' },
    'This is a demo, so you can break it: choose one of the ',
    a({ href: topHref({}) }, 'busiest actors'),
    ' and make it fail, or kill one of the ',
    a({ href: hashLink('cluster', 'overview') }, 'nodes'),
    '.'
  );

/** Says what can be tried in the demo, and what has become of a killed node. */
export class DemoNotice extends Component {
  state = { isAnswering: false };

  componentDidMount() {
    this.timer = setInterval(() => this.probe(), probeMs);
  }

  componentWillUnmount() {
    clearInterval(this.timer);
  }

  /** The page's usual retries slow down, and would notice the node's return late. */
  async probe() {
    if (!demo() || document.hidden) return;
    if (connection.state !== 'lost') {
      if (this.state.isAnswering) this.setState({ isAnswering: false });
      return;
    }
    const reply = await fetch('/readyz', { signal: abortAfter(probeMs), cache: 'no-store' }).catch(() => null);
    this.setState({ isAnswering: reply !== null });
    if (reply?.ok) refresh();
  }

  render() {
    const node = demo()?.gateway_node;
    if (node === undefined) return null;
    return div(
      { class: 'demo', role: 'status' },
      invitation(),
      connection.state === 'lost' ? outageNotice(node, this.state.isAnswering) : lastKill && killNotice(lastKill)
    );
  }
}

/** The button that makes the actor at `address` fail, and its supervisor's report. */
export class FailureCard extends Component {
  /** @param {{address: string}} properties */
  constructor(properties) {
    super(properties);
    this.state = { failure: '' };
  }

  componentDidMount() {
    detectDemo();
  }

  async fail() {
    const query = new URLSearchParams({ address: this.props.address });
    const failure = await postSecret(`/v1/demo/fail-actor?${query}`, {}).then(
      () => '',
      why => (why.cause ? why.message : 'The server cannot be reached. Try again.')
    );
    expire(supervisorsPath);
    this.setState({ failure });
  }

  render() {
    if (!demo()) return null;
    const failures = failuresOf(read(supervisorsPath).data).filter(x => x.address === this.props.address);
    return card(
      'Try a failure',
      p({ class: 'quiet' }, 'Its supervisor restarts a failed actor from storage, and no message is lost.'),
      buttonRow(action('Make this actor fail', () => this.fail(), 'small danger')),
      problem(this.state.failure),
      div({ role: 'status' }, failureList(failures.slice(0, failuresShown)))
    );
  }
}
