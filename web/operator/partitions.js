// The table of partitions: which node leads each one, and how far behind the others are.
import { dataTable } from '../components/data_table.js';
import { classes, h2, p, section, span, unseen } from '../components/elements.js';
import { number } from '../components/formats.js';
import { badge, instead } from '../components/pieces.js';
import { bytes } from './units.js';

/** Lags, in log entries, that deserve a warning and an alarm. */
export const lagLimits = { warn: 10, bad: 100 };

/**
 * How far the slowest replica is behind what the leader has committed.
 * @param {Api.ClusterPartitions['partitions'][number]} partition
 */
export function lagOf(partition) {
  const leader = partition.replicas[String(partition.leader)];
  if (!leader) return 0;
  return Math.max(0, ...Object.values(partition.replicas).map(x => leader.commit_index - x.applied_index));
}

const roleMarks = { leader: 'L', follower: 'F', candidate: 'C', stopped: '×' };

function replicaMark(replica) {
  if (!replica) return span({ class: 'quiet' }, unseen('no replica'), span({ 'aria-hidden': 'true' }, '–'));
  const { role, installing, failure } = replica;
  const words = failure || (installing ? role + ', installing a snapshot' : role);
  return span(
    { class: classes('role', role, installing && 'installing', failure && 'failed'), title: words },
    span({ 'aria-hidden': 'true' }, roleMarks[role] ?? '?'),
    unseen(words)
  );
}

function legend() {
  const entry = (role, words = role, more = '') =>
    span({}, span({ class: classes('role', role, more), 'aria-hidden': 'true' }, roleMarks[role]), ' ' + words);
  return p(
    { class: 'legend' },
    entry('leader'),
    entry('follower'),
    entry('candidate'),
    entry('follower', 'installing a snapshot', 'installing')
  );
}

/** @param {Api.ClusterPartitions['partitions'][number]} x */
const leadingReplica = x => x.replicas[String(x.leader)] ?? Object.values(x.replicas)[0];

/** @type {import('../components/data_table.js').Column<Api.ClusterPartitions['partitions'][number]>} */
const pinColumn = {
  title: 'Pinned to',
  class: 'mid',
  help: 'The leader that an operator has chosen',
  cell: ({ pin }) => (pin ? badge(`node ${pin.node}`, pin.yielding ? 'under-way' : 'good') : '–')
};

/** @param {Api.ClusterPartitions['partitions'][number]} x */
const yieldingPin = ({ partition, pin }) =>
  pin?.yielding && p({ class: 'legend' }, `The pin of partition ${partition} is yielding, because ${pin.reason}.`);

/**
 * @param {number[]} nodes
 * @param {boolean} hasPins
 */
const columnsFor = (nodes, hasPins) => [
  { title: 'Partition', class: 'n', cell: x => x.partition },
  { title: 'Leader', class: 'n', cell: x => x.leader ?? 'none' },
  ...(hasPins ? [pinColumn] : []),
  { title: 'Term', class: 'n', cell: x => leadingReplica(x)?.term ?? '–' },
  ...nodes.map(id => ({ title: `Node ${id}`, class: 'mid', cell: x => replicaMark(x.replicas[id]) })),
  { title: 'Committed', class: 'n', cell: x => number(leadingReplica(x)?.commit_index ?? 0) },
  {
    title: 'Lag',
    class: 'n',
    cell: x => number(lagOf(x)),
    cellClass: x => lagOf(x) > lagLimits.warn && 'minus'
  },
  { title: 'Log', class: 'n', cell: x => bytes(leadingReplica(x)?.log_bytes ?? 0) }
];

/**
 * @param {{data: Api.ClusterPartitions, problem: any}} source The partitions, as `read` gives them.
 * @param {number[]} nodes
 */
export const partitionsCard = (source, nodes) =>
  section(
    { class: 'card flush' },
    h2({ class: 'inset' }, 'Partitions'),
    instead(source, 'the partitions', 6) ??
      dataTable({
        name: 'Partitions',
        caption: 'Partitions by node',
        class: 'partitions',
        columns: columnsFor(
          [...nodes].sort((x, y) => x - y),
          source.data.partitions.some(x => x.pin)
        ),
        rows: source.data.partitions,
        keyOf: x => x.partition,
        rowClass: x => x.leader === null && 'sick-row'
      }),
    source.data?.partitions.map(yieldingPin),
    legend()
  );
