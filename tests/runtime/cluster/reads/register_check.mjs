// Decides whether the history of a read/write register is linearizable. No value is written twice,
// which makes an exact check fast (Gibbons and Korach, "Testing Shared Memories", 1997).
//
// In a linearization, a write and the reads of its value are adjacent. Such a group must have begun
// by the earliest end of its operations, and cannot be over before their latest start. If the
// earliest end comes first, the value must hold throughout the time between the two, its zone.
// Otherwise the group can take effect at any one moment of the zone.

/**
 * @typedef {object} Operation
 * @property {'read' | 'write'} kind
 * @property {string} value
 * @property {number} start No two times in a history are equal, except Infinity.
 * @property {number} end Infinity for a write of unknown outcome: it can take effect at any later
 *   time, or never.
 */

/**
 * @typedef {{first: Operation, last: Operation}} Zone The operations of one value that end first
 *   and that start last.
 * @typedef {{reason: string, operations: Operation[]}} Violation
 */

/**
 * @param {Zone} a
 * @param {Zone} b
 * @returns {Violation}
 */
const conflict = (a, b) => ({
  reason: `each of the values ${a.first.value} and ${b.first.value} must come before the other`,
  operations: [...new Set([a.first, a.last, b.first, b.last])].sort((x, y) => x.start - y.start)
});

/**
 * The last of the sorted zones that begins before `time`.
 * @param {Zone[]} zones
 * @param {number} time
 */
function lastBefore(zones, time) {
  let low = 0;
  for (let high = zones.length; low < high; ) {
    const middle = (low + high) >> 1;
    if (zones[middle].first.end < time) low = middle + 1;
    else high = middle;
  }
  return zones[low - 1];
}

/**
 * @param {Operation[]} history Includes the write of the first value, and omits failed reads.
 * @returns {Violation | undefined} Nothing if the history is linearizable.
 */
export function findViolation(history) {
  const groups = new Map();
  for (const write of history.filter(x => x.kind === 'write')) {
    if (groups.has(write.value)) throw new Error(`${write.value} is written twice`);
    groups.set(write.value, { write, first: write, last: write });
  }
  for (const read of history.filter(x => x.kind === 'read')) {
    const group = groups.get(read.value);
    if (!group || read.end < group.write.start)
      return { reason: `${read.value} was read, but had not been written`, operations: [read] };
    if (read.end < group.first.end) group.first = read;
    if (read.start > group.last.start) group.last = read;
  }
  const zones = [...groups.values()];
  const held = zones.filter(x => x.first.end < x.last.start).sort((a, b) => a.first.end - b.first.end);
  for (let i = 1; i < held.length; ++i)
    if (held[i].first.end < held[i - 1].last.start) return conflict(held[i - 1], held[i]);
  for (const zone of zones.filter(x => x.last.start < x.first.end)) {
    const around = lastBefore(held, zone.last.start);
    if (around && zone.first.end < around.last.start) return conflict(around, zone);
  }
  return undefined;
}
