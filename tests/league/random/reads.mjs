// The reads that action files add to `league.now`.

/** @type {Map<string, (league: import('./league.mjs').League) => unknown>} */
export const addedReads = new Map();

/**
 * Puts the result of `read` in `league.now[name]` after every command, so that refusals, undos and restarts must keep
 * it. It runs together with the other reads, so `league.now` still has their previous values.
 * @param {string} name
 * @param {(league: import('./league.mjs').League) => unknown} read
 */
export function addRead(name, read) {
  if (addedReads.has(name)) throw new Error(`the read "${name}" is added twice`);
  addedReads.set(name, read);
}

/** @type {((league: import('./league.mjs').League, before: object) => unknown)[]} */
export const readListeners = [];

/** Calls `listener` whenever everything has been read, with the reads before that, so that a model can follow. */
export function afterRead(listener) {
  readListeners.push(listener);
}
