// For operators: the pages about the cluster.
import { div, el } from '../components/elements.js';
import { hashLink, navLink } from '../components/address.js';
import { heading } from '../components/pieces.js';
import { FlowPage, FlowsPage } from './flow_pages.js';
import { NodesPage } from './nodes_page.js';
import { ActorsPage } from './actors_page.js';
import { RestartsPage } from './restarts_page.js';
import { DeadLettersPage } from './dead_letters_page.js';

/** @typedef {[string, string, any]} Tab Its name in the address, its label and its component. */

/** @type {Tab[]} */
const standardTabs = [
  ['overview', 'Overview', NodesPage],
  ['actors', 'Actors', ActorsPage],
  ['restarts', 'Restarts', RestartsPage],
  ['dead-letters', 'Dead letters', DeadLettersPage],
  ['flows', 'Flows', FlowsPage]
];

/** @param {{where: {page: string, rest: string[]}, moreTabs?: Tab[]}} properties */
export function ClusterPage({ where, moreTabs = [] }) {
  const tabs = [...standardTabs, ...moreTabs];
  const body = tabs.find(([name]) => name === where.page)?.[2];
  const isFlow = where.page === 'flows' && where.rest[0];
  return div(
    { class: 'cluster-page' },
    heading('Cluster'),
    el(
      'nav',
      { class: 'tabs', 'aria-label': 'Cluster' },
      ...tabs.map(([x, words]) => navLink(hashLink('cluster', x), x === where.page, words))
    ),
    isFlow
      ? el(FlowPage, { id: where.rest[0], key: where.rest[0] })
      : el(body ?? NodesPage, { key: where.page })
  );
}
