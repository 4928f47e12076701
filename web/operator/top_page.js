// The busiest actors of the whole cluster, as the shell's `top` shows them.
import { amend } from '../components/address.js';
import { buttonRow, selectField } from '../components/controls.js';
import { redraw } from '../components/data.js';
import { Component, div, el, p, strong } from '../components/elements.js';
import { number } from '../components/formats.js';
import { empty, linkButton, notice } from '../components/pieces.js';
import { absent } from './absent.js';
import { detectDemo } from './demo_controls.js';
import { Live } from './live.js';
import { addressPattern, searchForm } from './search_form.js';
import { groupings, groupName, rate, regrouped, topTable } from './top_table.js';
import { currentView, queryOf, topHref } from './top_view.js';
import { plural } from './units.js';

/** @typedef {import('./top_view.js').TopView} TopView */

const rowsShown = 50;

/** @param {TopView} view */
function show(view) {
  amend(topHref(view));
  redraw();
}

/** @param {Api.ClusterTop} sample */
function totalText({ rows, total, matching_rows: matching }) {
  const sums = `${plural(total.actors, 'actor')} in memory, handling ${rate(total.messages_per_second)} messages a second.`;
  return matching > rows.length ? `${sums} Showing the first ${rows.length} of ${number(matching)} rows.` : sums;
}

/**
 * @param {Api.ClusterTop} sample
 * @param {TopView} view
 */
const sampleView = (sample, view) =>
  div(
    {},
    ...absent(sample.unreached, sample.missing_partitions),
    sample.is_approximate &&
      notice('warn', 'Some sums may be too low', 'There are too many groups to add up. Filter by address.'),
    sample.rows.length
      ? div({ class: 'card flush' }, topTable(sample, view, show), p({ class: 'legend' }, totalText(sample)))
      : empty(
          view.pattern ? `No actor in memory matches “${view.pattern}”` : 'No actors in memory',
          'An actor is loaded when it gets a message. The Actors tab also lists the others.'
        )
  );

/** @param {TopView} view */
const chosenGroup = view =>
  buttonRow(
    strong({}, groupName(view.within, view.name)),
    linkButton(`Show every ${view.within}`, topHref(regrouped(view, view.within)), 'small')
  );

export class TopPage extends Component {
  constructor(properties) {
    super(properties);
    /** The filter in the address, and the text in the search box. */
    this.filter = { applied: '', typed: '' };
  }

  componentDidMount() {
    detectDemo();
  }

  /** @param {TopView} view */
  controls(view) {
    if (view.pattern !== this.filter.applied) this.filter = { applied: view.pattern, typed: view.pattern };
    return searchForm(
      {
        name: 'pattern',
        words: 'Address (* matches any text)',
        placeholder: 'Part of an address',
        maxlength: 200,
        submit: 'Filter',
        search: pattern => show({ ...view, pattern }),
        value: this.filter.typed,
        onInput: event => (this.filter.typed = event.currentTarget.value)
      },
      selectField({
        label: 'Group by',
        name: 'group',
        value: view.group === 'actor' ? '' : view.group,
        options: Object.entries(groupings).map(([name, title]) => (name === 'actor' ? ['', 'Nothing'] : [name, title])),
        change: group => show(regrouped(view, group))
      })
    );
  }

  render() {
    const view = currentView();
    const query = queryOf({ ...view, pattern: view.pattern && addressPattern(view.pattern), limit: `${rowsShown}` });
    return div(
      { class: 'top-page' },
      this.controls(view),
      view.within && chosenGroup(view),
      el(Live, {
        url: `/v1/cluster/top?${query}`,
        what: 'the busiest actors',
        caption: 'Updated every second.',
        draw: sample => sampleView(sample, view)
      })
    );
  }
}
