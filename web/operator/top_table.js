// The table of the busiest actors, or of their groups.
import { dataTable } from '../components/data_table.js';
import { a, button, span } from '../components/elements.js';
import { number } from '../components/formats.js';
import { entityHref } from './entity_link.js';
import { topHref } from './top_view.js';
import { bytes } from './units.js';

/** @typedef {Api.ClusterTop['rows'][number]} Row */
/** @typedef {import('./top_view.js').TopView} TopView */
/** @typedef {import('../components/data_table.js').Column<Row> & {sort: string}} SortedColumn */

/** What a row can stand for, with its title. */
export const groupings = { actor: 'Actor', kind: 'Kind', tenant: 'Tenant', partition: 'Partition', node: 'Node' };

/** The server sorts these columns from the least, and the others from the greatest. */
const ascendingColumns = ['name', 'node', 'partition'];
const partitionsListed = 3;

/** @param {number} x */
export const rate = x => number(Number(x.toFixed(x < 10 ? 1 : 0)));

/**
 * @param {string} grouping
 * @param {string} name
 */
export const groupName = (grouping, name) =>
  ['partition', 'node'].includes(grouping) ? `${groupings[grouping]} ${name}` : name || 'No tenant';

/** @type {SortedColumn[]} */
const figureColumns = [
  { sort: 'messages', title: 'Messages/s', cell: x => rate(x.messages_per_second) },
  {
    sort: 'time',
    title: 'Handler ms/s',
    help: 'Milliseconds spent in handlers, per second',
    cell: x => number(Number(x.handler_ms_per_second.toFixed(2)))
  },
  { sort: 'mailbox', title: 'Mailbox', help: 'Waiting messages', cell: x => number(x.mailbox) },
  { sort: 'size', title: 'State size', cell: x => (x.state_bytes === null ? '–' : bytes(x.state_bytes)) },
  { sort: 'restarts', title: 'Restarts', cell: x => number(x.restarts), cellClass: x => x.restarts > 0 && 'minus' },
  { sort: 'node', title: 'Node', cell: x => x.nodes.join(', ') },
  {
    sort: 'partition',
    title: 'Partition',
    cell: x => (x.partitions.length > partitionsListed ? `${x.partitions.length} partitions` : x.partitions.join(', '))
  }
];

/**
 * @param {string} group
 * @param {TopView} view
 * @returns {SortedColumn[]}
 */
function columnsOf(group, view) {
  /** @type {(columns: SortedColumn[]) => SortedColumn[]} */
  const numeric = columns => columns.map(x => ({ ...x, class: 'n' }));
  const first = { sort: 'name', title: groupings[group] };
  if (group === 'actor')
    return [
      { ...first, cell: x => a({ href: entityHref(x.name) }, x.name), cellClass: () => 'address' },
      ...numeric(figureColumns)
    ];
  /** @param {string} name */
  const membersHref = name => topHref({ ...regrouped(view, ''), within: group, name });
  return [
    { ...first, cell: x => a({ href: membersHref(x.name) }, groupName(group, x.name)), cellClass: () => 'group-name' },
    ...numeric([
      { sort: 'actors', title: 'Actors', cell: x => number(x.actors) },
      ...figureColumns.filter(x => x.sort !== group)
    ])
  ];
}

/**
 * A view with another grouping. A new grouping covers all actors, and single actors have no count to sort by.
 * @param {TopView} view
 * @param {string} group Empty for single actors.
 * @returns {TopView}
 */
export const regrouped = (view, group) => ({
  ...view,
  ...(!group && view.sort === 'actors' && { sort: '', reverse: '' }),
  group,
  within: '',
  name: ''
});

/**
 * @param {Api.ClusterTop} sample
 * @param {TopView} view The view that the sample was asked for.
 * @param {(view: TopView) => void} show
 */
export function topTable(sample, view, show) {
  const isReversed = view.reverse === 'true';
  const isAscending = ascendingColumns.includes(sample.sort) !== isReversed;
  /** @type {(column: SortedColumn) => SortedColumn} */
  const withSortButton = column => {
    const isSorted = column.sort === sample.sort;
    const onClick = () => show({ ...view, sort: column.sort, reverse: isSorted && !isReversed ? 'true' : '' });
    const arrow = isSorted && span({ 'aria-hidden': 'true' }, isAscending ? ' ↑' : ' ↓');
    return {
      ...column,
      title: button({ type: 'button', class: 'sort', onClick }, column.title, arrow),
      ...(isSorted && { order: isAscending ? 'ascending' : 'descending' })
    };
  };
  return dataTable({
    name: 'Busiest actors',
    class: 'busiest',
    columns: columnsOf(sample.group, view).map(withSortButton),
    rows: sample.rows,
    keyOf: x => x.name
  });
}
