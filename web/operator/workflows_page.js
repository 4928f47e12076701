// Open workflows with the steps that they are waiting for, and failed or cancelled ones with the reason.
import { selectField } from '../components/controls.js';
import { read } from '../components/data.js';
import { Component, div, h2, li, p, ul } from '../components/elements.js';
import { empty, instead, notice } from '../components/pieces.js';
import { entityLink } from './entity_link.js';
import { pageButtons } from './paging.js';
import { searchForm } from './search_form.js';
import { dayAndTime, plural } from './units.js';
import { stageBadge, stepList, workflowNotes } from './workflow_steps.js';

const workflowsPerPage = 20;

const stages = ['running', 'cancelling', 'compensating', 'paused', 'finishing', 'failed', 'cancelled'];
const stageOptions = [['', 'All open'], ...stages.map(x => [x, x[0].toUpperCase() + x.slice(1)])];

/** @param {Api.ClusterWorkflows['workflows'][number]} workflow */
function workflowCard(workflow) {
  const { address, stage, began_ms: began, ended_ms: ended, steps, waiting, waits_for: listed } = workflow;
  const facts = [
    began > 0 && `Started ${dayAndTime(began)} · ${plural(steps, 'step')}`,
    ended > 0 && `Ended ${dayAndTime(ended)}`,
    waiting > 0 && `${waiting} waiting`
  ];
  return li(
    { key: address, class: 'card letter' },
    div({ class: 'node-head' }, h2({}, entityLink(address)), stageBadge(stage)),
    p({ class: 'quiet' }, facts.filter(Boolean).join(' · ')),
    ...workflowNotes(workflow),
    listed.length > 0 && stepList(listed)
  );
}

export class WorkflowsPage extends Component {
  constructor(properties) {
    super(properties);
    /** @type {{prefix: string, stage: string, after: string[]}} */
    this.state = { prefix: '', stage: '', after: [] };
  }

  /** @param {Api.ClusterWorkflows} page */
  list({ workflows, total, incomplete, effects_error: effectsError, next }) {
    const { prefix, stage } = this.state;
    const noun = `${stage || 'open'} workflow`;
    return div(
      {},
      incomplete &&
        notice('warn', 'Some workflows are missing', 'They are damaged or blocked. The Views tab names them.'),
      effectsError && notice('warn', 'Failing effects may be missing', effectsError),
      total > 0
        ? p({ class: 'quiet' }, plural(total, noun))
        : empty(
            `No ${noun}s`,
            prefix ? `None has an address that begins with “${prefix}”.` : 'Choose another stage to see others.'
          ),
      ul({ class: 'letters' }, ...workflows.map(workflowCard)),
      pageButtons(this, next)
    );
  }

  render() {
    const { prefix, stage } = this.state;
    const query = new URLSearchParams({ prefix, stage, after: this.state.after.at(-1) ?? '' });
    const source = read(`/v1/cluster/workflows?limit=${workflowsPerPage}&${query}`);
    return div(
      { class: 'workflows' },
      searchForm({
        name: 'prefix',
        words: 'Start of an address',
        placeholder: 'Start of an address',
        maxlength: 200,
        submit: 'Search',
        search: typed => this.setState({ prefix: typed, after: [] })
      }),
      div(
        { class: 'toolbar' },
        selectField({
          label: 'Stage',
          name: 'stage',
          value: stage,
          options: stageOptions,
          change: chosen => this.setState({ stage: chosen, after: [] })
        })
      ),
      instead(source, 'the workflows', 6) ?? this.list(source.data)
    );
  }
}
