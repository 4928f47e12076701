// The entities of the cluster: where they are, and what they do.
import { checkField } from '../components/controls.js';
import { read } from '../components/data.js';
import { dataTable } from '../components/data_table.js';
import { a, Component, div } from '../components/elements.js';
import { number } from '../components/formats.js';
import { badge, empty, instead } from '../components/pieces.js';
import { absent } from './absent.js';
import { entityHref, isGateway } from './entity_link.js';
import { pageButtons } from './paging.js';
import { addressPattern, searchForm } from './search_form.js';
import { duration } from './units.js';

/** A column of figures that only an active entity has. */
const whileActive = (title, figure, cellClass) => ({
  title,
  class: 'n',
  cell: x => (x.passive ? '–' : figure(x)),
  cellClass
});

const stateBadge = x =>
  badge(x.state, x.passive ? '' : x.state === 'running' ? 'good' : 'under-way');

const columns = [
  { title: 'Address', cell: x => a({ href: entityHref(x.address) }, x.address), cellClass: () => 'address' },
  { title: 'State', cell: stateBadge },
  { title: 'Node', class: 'n', cell: x => x.node },
  { title: 'Partition', class: 'n', cell: x => (isGateway(x.address) ? '–' : x.partition) },
  whileActive('Queued', x => number(x.mailbox), x => x.mailbox > 0 && 'plus'),
  whileActive('Handled', x => number(x.handled)),
  whileActive('Restarts', x => x.restarts, x => x.restarts > 0 && 'minus'),
  { title: 'Records', class: 'n', cell: x => (isGateway(x.address) ? '–' : number(x.position)) },
  whileActive('Idle', x => duration(x.idle_ms))
];

/** A server that is not part of a cluster cannot list its entities, but it can show one. */
const addressForm = () =>
  searchForm({
    name: 'address',
    words: 'Address',
    placeholder: 'Address, as KIND/KEY',
    maxlength: 400,
    submit: 'Show entity',
    search: address => location.assign(entityHref(address))
  });

export class ActorsPage extends Component {
  constructor(properties) {
    super(properties);
    /** @type {{pattern: string, active: boolean, after: string[]}} */
    this.state = { pattern: '', active: false, after: [] };
  }

  url() {
    const query = new URLSearchParams({ limit: '100' });
    const { pattern, active, after } = this.state;
    if (pattern) query.set('pattern', addressPattern(pattern));
    if (active) query.set('active', 'true');
    if (after.length) query.set('after', after[after.length - 1]);
    return '/v1/cluster/actors?' + query;
  }

  list({ actors, next }) {
    const { pattern, active } = this.state;
    if (!actors.length)
      return empty(
        'No entities found',
        pattern
          ? `No address matches “${pattern}”. Search for a shorter part of it.`
          : `The cluster has no ${active ? 'active entities' : 'entities yet'}.`
      );
    return div(
      { class: 'card flush' },
      dataTable({
        name: 'Actors',
        caption: 'Entities by address',
        class: 'actors',
        columns,
        rows: actors,
        keyOf: x => x.address,
        rowClass: x => x.passive && 'passive'
      }),
      pageButtons(this, next)
    );
  }

  render() {
    const source = read(this.url());
    const { data, problem } = source;
    if (problem?.status === 404)
      return div({}, addressForm(), empty('Only a cluster lists its entities', 'Enter an address to inspect one.'));
    return div(
      {},
      searchForm(
        {
          name: 'pattern',
          words: 'Address (* matches any text)',
          placeholder: 'Part of an address',
          maxlength: 200,
          submit: 'Search',
          search: pattern => this.setState({ pattern, after: [] })
        },
        checkField({
          label: 'Active only',
          name: 'active',
          value: this.state.active,
          change: active => this.setState({ active, after: [] })
        })
      ),
      instead(source, 'the actors', 10) ??
        div({}, ...absent(data.unreached, data.missing_partitions), this.list(data))
    );
  }
}
