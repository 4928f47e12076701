// The table of how many actors of each kind each node runs.
import { dataTable } from '../components/data_table.js';
import { a, h2, section } from '../components/elements.js';
import { number } from '../components/formats.js';
import { topHref } from './top_view.js';

/** @typedef {{kind: string, byNode: Map<number, number>}} Placement */

/**
 * @param {Api.ClusterSupervisors['nodes']} nodes
 * @returns {Placement[]} Sorted by kind.
 */
function placementsOf(nodes) {
  /** @type {Map<string, Map<number, number>>} */
  const kinds = new Map();
  for (const { node, partitions } of nodes)
    for (const { kind, active } of partitions.flatMap(x => x.kinds).filter(x => x.active > 0)) {
      const byNode = kinds.get(kind) ?? new Map();
      kinds.set(kind, byNode.set(node, (byNode.get(node) ?? 0) + active));
    }
  return [...kinds].map(([kind, byNode]) => ({ kind, byNode })).sort((x, y) => x.kind.localeCompare(y.kind));
}

/**
 * @param {number} node
 * @param {boolean} isReached
 * @returns {import('../components/data_table.js').Column<Placement>}
 */
const nodeColumn = (node, isReached) => ({
  title: `Node ${node}`,
  class: 'mid',
  cell: x => (x.byNode.has(node) ? number(x.byNode.get(node) ?? 0) : isReached ? '–' : '?'),
  cellClass: x => (x.byNode.has(node) ? 'present' : !isReached && 'sick-row')
});

/** @param {Api.ClusterSupervisors} supervisors */
export function placementCard({ nodes, unreached }) {
  const rows = placementsOf(nodes);
  if (!rows.length) return null;
  const ids = [...nodes.map(x => x.node), ...unreached].sort((x, y) => x - y);
  return section(
    { class: 'card flush' },
    h2({ class: 'inset' }, 'Actors in memory'),
    dataTable({
      name: 'Actors in memory',
      caption: 'Actors in memory by kind and node',
      class: 'placement',
      columns: [
        { title: 'Kind', cell: x => a({ href: topHref({ pattern: `${x.kind}/*` }) }, x.kind) },
        ...ids.map(id => nodeColumn(id, !unreached.includes(id)))
      ],
      rows,
      keyOf: x => x.kind
    })
  );
}
