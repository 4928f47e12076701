// AbortSignal.timeout() for Safari 15, which lacks it.

/**
 * A signal that aborts a request after a time.
 * @param {number} ms
 * @returns {AbortSignal}
 */
export function abortAfter(ms) {
  const controller = new AbortController();
  setTimeout(() => controller.abort(), ms);
  return controller.signal;
}
