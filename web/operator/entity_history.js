// An entity's records, newest first, one page at a time.
import { hashLink } from '../components/address.js';
import { action, buttonRow } from '../components/controls.js';
import { Component, details, el, li, p, span, strong, summary, ul } from '../components/elements.js';
import { number } from '../components/formats.js';
import { badge, card, linkButton } from '../components/pieces.js';
import { entityHref } from './entity_link.js';
import { dayAndTime, plural } from './units.js';
import { Unpolled } from './unpolled.js';

const recordsPerPage = 20;

/**
 * @param {string} name For screen readers.
 * @param {unknown} value
 */
export const jsonBlock = (name, value) =>
  el('pre', { class: 'json', role: 'region', 'aria-label': name, tabindex: '0' }, JSON.stringify(value, null, 2));

/**
 * @param {string} address
 * @param {Api.ClusterHistory['records'][number]} record
 */
const recordItem = (address, record) =>
  li(
    { key: record.position },
    details(
      {},
      summary(
        {},
        `${record.position}. `,
        strong({}, record.message),
        ' ',
        record.dead_letter && badge('dead letter', 'bad'),
        span(
          { class: 'quiet' },
          `${dayAndTime(record.handled_ms)} · ${plural(record.events, 'event')}`,
          record.from && ` · from ${record.from}`
        )
      ),
      buttonRow(
        linkButton(`Show state after record ${record.position}`, entityHref(address, record.position), 'small'),
        record.correlation && linkButton('View flow', hashLink('cluster', 'flows', record.correlation), 'small')
      ),
      jsonBlock(`Record ${record.position} as JSON`, record)
    )
  );

/** @param {number} position Not a record's number for the newest page. */
const pageAround = position =>
  Number.isInteger(position) && position > 0 ? `&to=${position + recordsPerPage / 2}` : '';

export class EntityHistory extends Component {
  /** @param {{address: string, position: number}} properties */
  constructor(properties) {
    super(properties);
    this.state = { range: pageAround(properties.position) };
  }

  /** @param {{position: number}} before */
  componentDidUpdate(before) {
    if (!Object.is(before.position, this.props.position)) this.setState({ range: pageAround(this.props.position) });
  }

  /** @param {Api.ClusterHistory} page */
  list({ records, first, last }) {
    const oldest = records[0]?.position ?? first;
    const newest = records.at(-1)?.position ?? first - 1;
    return card(
      'History',
      records.length > 0 && p({ class: 'quiet' }, `Records ${number(oldest)} to ${number(newest)} of ${number(last)}`),
      ul({ class: 'tree records' }, ...records.map(x => recordItem(this.props.address, x)).reverse()),
      buttonRow(
        newest < last && action('Show newer records', () => this.setState({ range: `&from=${newest + 1}` })),
        oldest > first && action('Show older records', () => this.setState({ range: `&to=${oldest - 1}` }))
      )
    );
  }

  render() {
    const address = encodeURIComponent(this.props.address);
    const url = `/v1/cluster/history?address=${address}&limit=${recordsPerPage}${this.state.range}`;
    return el(Unpolled, { url, what: 'the history', draw: this.list.bind(this) });
  }
}
