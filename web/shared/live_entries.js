// The entries of a live score: which are goals, and the order in which they happened.

/** @typedef {Pick<Api.LiveEntry, 'id' | 'kind' | 'team' | 'minute'> & Partial<Api.LiveEntry>} Entry */

/** The starts and ends of the halves, in order. */
export const whistles = /** @type {const} */ (['KICK_OFF', 'HALF_TIME', 'SECOND_HALF', 'FULL_TIME']);

export const goalKinds = ['GOAL', 'PENALTY_GOAL', 'OWN_GOAL'];

/** @param {Entry} entry */
export const isGoal = entry => goalKinds.includes(entry.kind);

/**
 * The latest whistle; undefined if none was recorded.
 * @param {Entry[]} entries
 */
export const lastWhistle = entries => whistles.flatMap(kind => entries.filter(x => x.kind === kind)).at(-1);

/**
 * Entries may be recorded late, and added time overlaps the second half's first minutes. An entry
 * without a minute stays after the one that was recorded before it.
 * @param {Entry[]} entries In the order in which they were recorded.
 */
export function inMatchOrder(entries) {
  const indexOf = kind => entries.findIndex(x => x.kind === kind);
  // The recorder may have missed the start of the second half.
  const restart = Math.max(indexOf('SECOND_HALF'), indexOf('HALF_TIME'));
  let minute = 0;
  const placed = entries.map((entry, i) => {
    minute = entry.minute || minute;
    const isSecondHalf = restart >= 0 && i > restart && minute >= entries[restart].minute;
    const whistle = whistles.findIndex(x => x === entry.kind);
    return { entry, minute, part: whistle >= 0 ? whistle : isSecondHalf ? 2.5 : 0.5 };
  });
  return placed.sort((x, y) => x.part - y.part || x.minute - y.minute).map(x => x.entry);
}
