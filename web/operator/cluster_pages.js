// For operators: the pages about the cluster.
import { div, el } from '../components/elements.js';
import { hashLink } from '../components/address.js';
import { heading, tabs } from '../components/pieces.js';
import { FlowPage, FlowsPage } from './flow_pages.js';
import { NodesPage } from './nodes_page.js';
import { ActorsPage } from './actors_page.js';
import { RestartsPage } from './restarts_page.js';
import { DeadLettersPage } from './dead_letters_page.js';
import { DemoNotice } from './demo_controls.js';
import { EffectsPage } from './effects_page.js';
import { EntityPage } from './entity_page.js';
import { TopPage } from './top_page.js';
import { ViewsPage } from './views_page.js';
import { WorkflowsPage } from './workflows_page.js';

/** @typedef {[string, string, any]} Tab Its name in the address, its label and its component. */

/** @type {Tab[]} */
const standardTabs = [
  ['overview', 'Overview', NodesPage],
  ['top', 'Busiest', TopPage],
  ['actors', 'Actors', ActorsPage],
  ['restarts', 'Restarts', RestartsPage],
  ['dead-letters', 'Dead letters', DeadLettersPage],
  ['effects', 'Effects', EffectsPage],
  ['flows', 'Flows', FlowsPage],
  ['workflows', 'Workflows', WorkflowsPage],
  ['views', 'Views', ViewsPage]
];

/** @param {{page: string, rest: string[]}} where The page of one flow or entity; null for a list. */
function detailPage({ page, rest: [key, position] }) {
  if (key && page === 'flows') return el(FlowPage, { id: key, key });
  return key && page === 'actors' ? el(EntityPage, { address: key, position, key }) : null;
}

/** @param {{where: {page: string, rest: string[]}, moreTabs?: Tab[]}} properties */
export function ClusterPage({ where, moreTabs = [] }) {
  const all = [...standardTabs, ...moreTabs];
  const body = all.find(([name]) => name === where.page)?.[2];
  return div(
    { class: 'cluster-page' },
    heading('Cluster'),
    tabs(
      'Cluster',
      all.map(([x, words]) => ({ words, href: hashLink('cluster', x), isCurrent: x === where.page }))
    ),
    el(DemoNotice, {}),
    detailPage(where) ?? el(body ?? NodesPage, { key: where.page })
  );
}
