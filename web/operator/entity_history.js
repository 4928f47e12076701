// An entity's records, newest first, one page at a time. The newest page is live.
import { hashLink } from '../components/address.js';
import { action, buttonRow } from '../components/controls.js';
import { load, read, sourcesOf } from '../components/data.js';
import { Component, details, div, el, li, p, span, strong, summary, ul } from '../components/elements.js';
import { number } from '../components/formats.js';
import { badge, card, linkButton } from '../components/pieces.js';
import { entityHref } from './entity_link.js';
import { Live } from './live.js';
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
    return div(
      {},
      records.length > 0 && p({ class: 'quiet' }, `Records ${number(oldest)} to ${number(newest)} of ${number(last)}`),
      ul({ class: 'tree records' }, ...records.map(x => recordItem(this.props.address, x)).reverse()),
      buttonRow(
        newest < last && action('Show newer records', () => this.setState({ range: `&from=${newest + 1}` })),
        oldest > first && action('Show older records', () => this.setState({ range: `&to=${oldest - 1}` })),
        this.state.range && action('Show live messages', () => this.setState({ range: '' }))
      )
    );
  }

  /** @param {string} range */
  url(range) {
    return `/v1/cluster/history?address=${encodeURIComponent(this.props.address)}&limit=${recordsPerPage}${range}`;
  }

  /**
   * Records can be large, so this asks for a page after the last one, which has only the positions.
   * @param {Api.ClusterHistory} page
   */
  async hasNewRecords(page) {
    const [probe] = sourcesOf(() => read(this.url(`&from=${Number.MAX_SAFE_INTEGER}`)));
    await load(probe);
    return Boolean(probe.problem) || probe.data?.last !== page.last;
  }

  render() {
    const { range } = this.state;
    const properties = { url: this.url(range), what: 'the history', draw: this.list.bind(this) };
    if (range) return card('History', el(Unpolled, properties));
    const caption = 'Updated every second. Reads are not recorded.';
    return card('Live messages', el(Live, { ...properties, caption, hasChanged: this.hasNewRecords.bind(this) }));
  }
}
