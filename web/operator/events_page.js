// The events that are committed while this page is open, newest first.
import { Component, details, div, el, li, p, span, strong, summary, ul } from '../components/elements.js';
import { redraw } from '../components/data.js';
import { EventStream } from '../components/events.js';
import { empty } from '../components/pieces.js';
import { timeOfDay } from './units.js';

const mostEvents = 100;

/** @typedef {{address: string, position: number, message: string, handled_ms: number}} LiveEvent */

/** @param {LiveEvent} event */
const eventLine = event =>
  li(
    { key: `${event.address}@${event.position}` },
    details(
      {},
      summary(
        {},
        span({ class: 'quiet' }, timeOfDay(event.handled_ms)),
        ' ',
        strong({}, event.message),
        ' ',
        span({ class: 'address' }, event.address)
      ),
      el('pre', { class: 'address' }, JSON.stringify(event, null, 2))
    )
  );

export class EventsPage extends Component {
  constructor(properties) {
    super(properties);
    /** @type {LiveEvent[]} */
    this.events = [];
    this.isConnected = false;
    this.hasGap = false;
  }

  componentDidMount() {
    this.stream = new EventStream(
      '/v1/events',
      data => this.add(JSON.parse(data)),
      isConnected => {
        this.isConnected = isConnected;
        redraw();
      }
    );
  }

  componentWillUnmount() {
    this.stream?.close();
  }

  /** @param {any} data An event, or a notice about the stream itself. */
  add(data) {
    if (data.lost_entries) this.hasGap = true;
    if (data.address) this.events = [data, ...this.events].slice(0, mostEvents);
    redraw();
  }

  render() {
    const state = this.isConnected
      ? `Live. The newest ${mostEvents} events since you opened this page are shown.`
      : 'Connecting to the event stream…';
    return div(
      { class: 'stack' },
      p(
        { class: 'quiet', role: 'status' },
        state,
        this.hasGap && ' Some events were missed while the connection was down.'
      ),
      this.events.length
        ? ul({ class: 'card plain events' }, ...this.events.map(eventLine))
        : empty('No events yet', 'Events appear here as soon as they are committed.')
    );
  }
}
