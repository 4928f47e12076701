// The failures that supervisors have seen, and how each actor recovered.
import { li, p, span, strong, ul } from '../components/elements.js';
import { number } from '../components/formats.js';
import { entityLink } from './entity_link.js';
import { dayAndTime, plural } from './units.js';

/** @typedef {Api.ClusterSupervisors['nodes'][number]['last_failures'][number] & {node: number}} Failure */

/**
 * @param {Api.ClusterSupervisors} supervisors
 * @returns {Failure[]} Newest first.
 */
export const failuresOf = ({ nodes }) =>
  nodes.flatMap(x => x.last_failures.map(y => ({ ...y, node: x.node }))).sort((x, y) => y.time_ms - x.time_ms);

/** @param {Failure} failure */
function recoveryText({ snapshot_position: snapshot, replayed_records: replayed }) {
  const records = plural(replayed, 'record');
  return snapshot > 0
    ? `Restarted from its snapshot at record ${number(snapshot)}, and replayed ${records} after it.`
    : `Restarted without a snapshot, and replayed ${records}.`;
}

/** @param {Failure[]} failures */
export const failureList = failures =>
  ul(
    { class: 'plain failures' },
    ...failures.map(x =>
      li(
        { key: `${x.node} ${x.time_ms} ${x.partition} ${x.address}` },
        span({ class: 'quiet' }, `${dayAndTime(x.time_ms)} · node ${x.node}`),
        strong({ class: 'address' }, x.address ? entityLink(x.address) : `partition ${x.partition}`),
        p({ class: 'bad-words' }, x.cause),
        x.has_restarted && p({}, recoveryText(x))
      )
    )
  );
