// The workflows that are open, with the steps that they are waiting for.
import { read } from '../components/data.js';
import { Component, div, h2, li, p, ul } from '../components/elements.js';
import { badge, empty, instead, notice } from '../components/pieces.js';
import { entityLink } from './entity_link.js';
import { pageButtons } from './paging.js';
import { searchForm } from './search_form.js';
import { dayAndTime, plural } from './units.js';
import { stepList } from './workflow_steps.js';

const workflowsPerPage = 20;

/** @param {Api.ClusterWorkflows['workflows'][number]} workflow */
const workflowCard = ({ address, stage, began_ms: began, steps, waiting, waits_for: listed, problem }) =>
  li(
    { key: address, class: 'card letter' },
    div({ class: 'node-head' }, h2({}, entityLink(address)), badge(stage, stage === 'paused' ? 'bad' : 'under-way')),
    p(
      { class: 'quiet' },
      began > 0 && `Started ${dayAndTime(began)} · ${plural(steps, 'step')} · `,
      `${waiting} waiting`
    ),
    problem && p({ class: 'bad-words' }, problem),
    listed.length > 0 && stepList(listed)
  );

export class WorkflowsPage extends Component {
  constructor(properties) {
    super(properties);
    /** @type {{prefix: string, after: string[]}} */
    this.state = { prefix: '', after: [] };
  }

  /** @param {Api.ClusterWorkflows} page */
  list({ workflows, total, incomplete, effects_error: effectsError, next }) {
    const { prefix } = this.state;
    return div(
      {},
      incomplete &&
        notice('warn', 'Some workflows are missing', 'They are damaged or blocked. The Views tab names them.'),
      effectsError && notice('warn', 'Failing effects may be missing', effectsError),
      total > 0
        ? p({ class: 'quiet' }, plural(total, 'open workflow'))
        : empty(
            'No open workflows',
            prefix ? `None has an address that begins with “${prefix}”.` : 'A workflow is listed here until it ends.'
          ),
      ul({ class: 'letters' }, ...workflows.map(workflowCard)),
      pageButtons(this, next)
    );
  }

  render() {
    const query = new URLSearchParams({ prefix: this.state.prefix, after: this.state.after.at(-1) ?? '' });
    const source = read(`/v1/cluster/workflows?limit=${workflowsPerPage}&${query}`);
    return div(
      { class: 'workflows' },
      searchForm({
        name: 'prefix',
        words: 'Start of an address',
        placeholder: 'Start of an address',
        maxlength: 200,
        submit: 'Search',
        search: prefix => this.setState({ prefix, after: [] })
      }),
      instead(source, 'the workflows', 6) ?? this.list(source.data)
    );
  }
}
