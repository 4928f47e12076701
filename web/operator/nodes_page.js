// The cluster's overview: its health, its nodes and its partitions.
import { read } from '../components/data.js';
import { classes, dd, div, dl, dt, h2, p, section } from '../components/elements.js';
import { number } from '../components/formats.js';
import { badge, instead, notice } from '../components/pieces.js';
import { killButton } from './demo_controls.js';
import { addSample, loadCharts } from './load_charts.js';
import { lagLimits, lagOf, partitionsCard } from './partitions.js';
import { placementCard } from './placement.js';
import { bytes, duration } from './units.js';
import { tile } from '../components/figures.js';

const sum = (list, what) => list.reduce((total, x) => total + what(x), 0);

function healthTiles({ up, known, gone, partitions, lag, supervisors }) {
  const letters = read('/v1/cluster/dead-letters').data;
  const leaderless = partitions.filter(x => x.leader === null);
  const restarts = sum(supervisors?.nodes ?? [], x =>
    sum(x.partitions, y => y.restarts + y.entity_restarts)
  );
  const dead = letters?.dead_letters.length;
  const reachable = Math.max(up.length, known.length - gone.length);
  return div(
    { class: 'tiles' },
    tile(
      'Nodes',
      `${reachable} of ${Math.max(known.length, up.length)}`,
      gone.length ? `${gone.length} unreachable` : 'all reachable',
      gone.length ? 'bad' : 'good'
    ),
    tile(
      'Partitions',
      number(partitions.length),
      leaderless.length ? `${leaderless.length} without a leader` : 'all have a leader',
      leaderless.length ? 'bad' : 'good'
    ),
    tile(
      'Lag',
      number(lag),
      'entries on the slowest replica',
      lag > lagLimits.bad ? 'bad' : lag > lagLimits.warn ? 'warn' : 'good'
    ),
    tile(
      'Restarts',
      supervisors ? number(restarts) : '–',
      'since the nodes started',
      restarts > 0 ? 'warn' : 'good'
    ),
    tile(
      'Dead letters',
      letters ? number(dead) + (letters.next ? '+' : '') : '–',
      dead ? 'need attention' : 'none',
      dead ? 'bad' : 'good'
    )
  );
}

const sentence = text => `${text[0].toUpperCase()}${text.slice(1)}.`;

const zoneWarning = ({ zone, text }) =>
  notice('warn', `The cluster depends on zone ${zone}`, sentence(text));

const nodeCard = (id, state, kind, ...content) =>
  section(
    { key: id, class: classes('card node', kind === 'bad' && 'sick'), 'aria-label': `Node ${id}` },
    div({ class: 'node-head' }, h2({}, `Node ${id}`), badge(state, kind)),
    ...content
  );

const factList = facts =>
  dl({ class: 'facts' }, ...facts.flatMap(([name, value]) => [dt({}, name), dd({}, value)]));

const zoneFact = (zone, leaderZone) => [
  'Zone',
  zone === leaderZone ? `${zone} (preferred for leaders)` : zone
];

function reachableNode(node, leaderZone) {
  const leads = node.replicas.filter(x => x.role === 'leader').length;
  const facts = [
    ['Address', node.address],
    ...(node.zone ? [zoneFact(node.zone, leaderZone)] : []),
    ['Leader of', `${leads} of ${node.replicas.length} partitions`],
    ['Memory', bytes(node.memory_bytes)],
    ['Disk', bytes(node.disk_bytes)],
    ['Uptime', duration(node.uptime_ms)],
    ['Records', node.counters?.records === undefined ? '–' : number(node.counters.records)],
    ['Connected to', [...node.connected].sort((x, y) => x - y).join(', ') || 'no other nodes'],
    ['Version', node.version]
  ];
  const state = node.catching_up && node.state === 'active' ? 'catching up' : node.state;
  return nodeCard(
    node.node,
    node.unhealthy ? 'unhealthy' : state,
    node.unhealthy ? 'bad' : state === 'active' ? 'good' : 'under-way',
    node.unhealthy && p({ class: 'bad-words' }, node.unhealthy),
    ...node.troubles.map(x => p({ class: 'hint' }, sentence(x.text))),
    factList(facts),
    killButton(node.node)
  );
}

const unreachableNode = ({ node, zone }, leaderZone) =>
  nodeCard(
    node,
    'unreachable',
    'bad',
    p(
      { class: 'quiet' },
      'This node is a member of the cluster but is not responding. ' +
        'Partitions stay available while a majority of their replicas are reachable.'
    ),
    zone && factList([zoneFact(zone, leaderZone)])
  );

const lateNode = ({ node, zone, troubles }, leaderZone) =>
  nodeCard(
    node,
    'catching up',
    'under-way',
    ...troubles.map(x => p({ class: 'hint' }, sentence(x.text))),
    zone && factList([zoneFact(zone, leaderZone)])
  );

/** When the nodes were read for the charts' last sample. */
let sampledAt = 0;

export function NodesPage() {
  const nodes = read('/v1/cluster/nodes');
  const source = read('/v1/cluster/partitions');
  const missing = instead(nodes, 'the cluster', 8);
  if (missing) return missing;
  const { nodes: up, known, not_reached: silent = [], leader_zone: leaderZone } = nodes.data;
  const gone = silent.filter(x => !x.catching_up);
  const supervisors = read('/v1/cluster/supervisors').data;
  const partitions = source.data?.partitions ?? [];
  const lag = Math.max(0, ...partitions.map(lagOf));
  if (partitions.length && nodes.at !== sampledAt) {
    sampledAt = nodes.at;
    addSample(up, lag);
  }
  return div(
    {},
    healthTiles({ up, known, gone, partitions, lag, supervisors }),
    div({}, ...(nodes.data.zone_warnings ?? []).map(zoneWarning)),
    div(
      { class: 'nodes' },
      ...up.map(x => reachableNode(x, leaderZone)),
      ...silent.map(x => (x.catching_up ? lateNode : unreachableNode)(x, leaderZone))
    ),
    supervisors && placementCard(supervisors),
    loadCharts(lag),
    partitionsCard(source, known)
  );
}
