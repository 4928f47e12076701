// What to tell the user when a request throws.
import { texts } from './texts/office.js';

/**
 * `fetch` throws a TypeError, in the browser's own words, when there is no connection.
 * @param {unknown} error
 */
export const failureText = error =>
  error instanceof Error && !(error instanceof TypeError) ? error.message : texts.outbox.notReached;
