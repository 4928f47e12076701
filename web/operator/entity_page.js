// One entity: its current or an earlier state, a workflow's steps, and its live messages and history.
import { action } from '../components/controls.js';
import { expire, redraw } from '../components/data.js';
import { div, el, h2, li, p, ul } from '../components/elements.js';
import { number } from '../components/formats.js';
import { badge, card, linkButton } from '../components/pieces.js';
import { FailureCard } from './demo_controls.js';
import { EntityHistory, jsonBlock } from './entity_history.js';
import { entityHref, isGateway } from './entity_link.js';
import { searchForm } from './search_form.js';
import { dayAndTime } from './units.js';
import { Unpolled } from './unpolled.js';
import { stageBadge, stepList, workflowNotes } from './workflow_steps.js';

function reload() {
  expire('/v1/cluster/state');
  expire('/v1/cluster/history');
  redraw();
}

/** @param {Api.ClusterState} entity */
function placeText({ address, position, partition, node, passive }) {
  if (isGateway(address)) return `On node ${node}`;
  return `After record ${number(position)} · partition ${partition} · node ${node}${passive ? ' · not in memory' : ''}`;
}

/** @param {Api.ClusterState} entity */
function stateCards(entity) {
  const { state, workflow, steps = [], steps_error: stepsError, timers = [] } = entity;
  /** @param {string} name A workflow names its timers after its steps. */
  const timerName = name => (workflow && /^\d+$/u.test(name) ? `Step ${name}` : name);
  return div(
    {},
    workflow?.stage &&
      card(
        'Steps',
        p({}, 'Stage: ', stageBadge(workflow.stage)),
        ...workflowNotes(workflow),
        stepsError && p({ class: 'bad-words' }, `Its steps cannot be read. ${stepsError}`),
        steps.length > 0 && stepList(steps),
        ['failed', 'cancelled'].includes(workflow.stage) &&
          p({ class: 'quiet' }, 'To run it again, use "rerun" in the shell, with "--from-step" for a later step.')
      ),
    timers.length > 0 &&
      card(
        'Timers',
        ul({}, ...timers.map(x => li({ key: x.name }, `${timerName(x.name)}: due ${dayAndTime(x.due_ms)}`)))
      ),
    card('State', p({ class: 'quiet' }, placeText(entity)), jsonBlock('State as JSON', state))
  );
}

/** @param {{address: string, position?: string}} properties Without a position, it shows the current state. */
export function EntityPage({ address, position = '' }) {
  const hasRecords = !isGateway(address);
  const url = `/v1/cluster/state?${new URLSearchParams({ address, position })}`;
  return div(
    { class: 'entity' },
    div(
      { class: 'node-head' },
      h2({}, address, ' ', position && badge(`after record ${position}`, 'under-way')),
      action('Refresh', reload, 'small')
    ),
    hasRecords && el(FailureCard, { address }),
    hasRecords &&
      searchForm(
        {
          name: 'position',
          words: 'Record number',
          placeholder: 'Record number',
          maxlength: 15,
          submit: 'Show state',
          search: typed => location.assign(entityHref(address, typed.replaceAll(',', '')))
        },
        position && linkButton('Show current state', entityHref(address))
      ),
    div(
      { class: hasRecords ? 'entity-parts' : undefined },
      el(Unpolled, { url, what: 'the state', draw: stateCards }),
      hasRecords && el(EntityHistory, { address, position: Number(position) })
    )
  );
}
