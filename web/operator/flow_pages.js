// The list of flows, and one flow with its steps.
import { hashLink } from '../components/address.js';
import { read } from '../components/data.js';
import { dataTable } from '../components/data_table.js';
import { a, Component, div, el, h2, li, ol, p, section, span, strong } from '../components/elements.js';
import { number } from '../components/formats.js';
import { badge, empty, instead, notice } from '../components/pieces.js';
import { entityLink } from './entity_link.js';
import { pageButtons } from './paging.js';
import { searchForm } from './search_form.js';
import { Sequence, sequenceOf } from './sequence.js';
import { dayAndTime, plural } from './units.js';
import { tile, scroller } from '../components/figures.js';

const finder = () =>
  searchForm({
    name: 'flow',
    words: 'Flow ID',
    placeholder: 'Flow ID (the ID of its first command)',
    maxlength: 128,
    submit: 'Show flow',
    search: id => {
      if (id) location.hash = hashLink('cluster', 'flows', id);
    }
  });

const stateTag = state =>
  badge(state, { completed: 'good', running: 'under-way', overdue: 'bad' }[state]);

const flowColumns = [
  {
    title: 'Flow',
    cell: x => [
      a({ href: hashLink('cluster', 'flows', x.id) }, x.flow),
      span({ class: 'reference address' }, x.id)
    ]
  },
  { title: 'State', cell: x => stateTag(x.state) },
  { title: 'Started', class: 'wide', cell: x => dayAndTime(x.began_ms) },
  {
    title: 'Waiting for',
    class: 'wide',
    cell: x => x.waits_for.map(y => (y.workflow ? `the workflow ${y.to}` : `${y.message} to ${y.to}`)).join(', ') || '–'
  }
];

const flowsPerPage = 50;

/** One list of flows, with buttons for its other pages. */
class FlowList extends Component {
  constructor(properties) {
    super(properties);
    /** @type {{after: string[]}} */
    this.state = { after: [] };
  }

  render() {
    const { name, state } = this.props;
    const { after } = this.state;
    const source = read(flowsUrl(state, after[after.length - 1]));
    const missing = instead(source, 'the flows', 4);
    if (missing) return missing;
    const { flows, next } = source.data;
    if (!flows.length && !after.length) return null;
    return div(
      { class: 'card flush' },
      dataTable({
        name,
        caption: `${name}, newest first`,
        class: 'flows',
        columns: flowColumns,
        rows: flows,
        keyOf: x => x.id
      }),
      pageButtons(this, next)
    );
  }
}

/**
 * @param {string} [state] By default, the flows that are unfinished or lost a step.
 * @param {string} [after]
 */
function flowsUrl(state, after) {
  const query = new URLSearchParams({ limit: String(flowsPerPage) });
  if (state) query.set('state', state);
  if (after) query.set('after', after);
  return '/v1/cluster/flows?' + query;
}

export function FlowsPage() {
  const source = read(flowsUrl());
  const missing = instead(source, 'the flows', 8);
  if (missing) return div({}, finder(), missing);
  const counts = Object.entries(source.data.counts);
  const total = what => counts.reduce((n, [, x]) => n + x[what], 0);
  return div(
    {},
    finder(),
    source.data.warning && notice('warn', 'Some running flows are missing', source.data.warning),
    div(
      { class: 'tiles' },
      tile('Completed', number(total('completed')), 'flows'),
      tile('Running', number(total('running')), 'flows'),
      tile(
        'Overdue',
        number(total('overdue')),
        'past their deadline',
        total('overdue') ? 'bad' : 'good'
      ),
      tile(
        'Incomplete',
        number(total('lost_a_step')),
        'lost a step to a dead letter',
        total('lost_a_step') ? 'bad' : 'good'
      )
    ),
    total('completed') + source.data.flows.length === 0 &&
      empty('No flows', 'The cluster has not handled a command yet.'),
    el(FlowList, { name: 'Unfinished flows' }),
    el(FlowList, { name: 'Completed flows', state: 'completed' })
  );
}

export function FlowPage({ id }) {
  const source = read('/v1/flows/' + encodeURIComponent(id));
  const missing = instead(source, 'the flow', 6);
  if (missing) return div({}, finder(), missing);
  const flow = source.data;
  const { columns, arrows } = sequenceOf(flow);
  return div(
    {},
    finder(),
    section(
      { class: 'card flow' },
      div({ class: 'node-head' }, h2({ class: 'address' }, flow.message), stateTag(flow.state)),
      p(
        { class: 'quiet' },
        span({ class: 'address' }, flow.id),
        ` · started ${dayAndTime(flow.began_ms)} · ${plural(flow.handled, 'message')} handled`,
        flow.state === 'completed' ? ` in ${number(flow.ended_ms - flow.began_ms)} ms` : ''
      ),
      ...flow.waits_for.filter(x => x.workflow).map(x => p({}, 'Waiting for the workflow ', entityLink(x.to), ' to end.')),
      scroller('Sequence diagram of the steps listed below', el(Sequence, { flow }))
    ),
    section(
      { class: 'card' },
      h2({}, 'Steps'),
      ol(
        { class: 'steps' },
        ...arrows.map((x, i) =>
          li(
            { key: i, class: x.kind },
            strong({}, x.message),
            ' ',
            x.from === null ? '' : [span({ class: 'address' }, columns[x.from]), ' → '],
            entityLink(columns[x.to]),
            span(
              { class: 'quiet' },
              x.when === null ? '' : ` after ${number(x.when)} ms${x.node ? ` on ${x.node}` : ''}`
            ),
            x.words && span({ class: 'bad-words' }, ` ${x.words}`)
          )
        )
      )
    )
  );
}
