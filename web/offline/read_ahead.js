// Loads data before any page asks for it, so that it is there when the signal is not.
import { holder } from '../components/account.js';
import { connection, load, sourcesOf } from '../components/data.js';

/** Half of what the page keeps. */
const maxReadsAhead = 128;
const repeatMs = 10 * 60000;
/** Data that is newer than this is not requested again. */
const freshMs = 60000;

/**
 * Loads what a function reads, one request at a time. Each answer may lead it to read more.
 * @param {() => unknown} reader
 * @returns {Promise<boolean>} False if the server did not answer.
 */
async function readAhead(reader) {
  const done = new Set();
  while (done.size < maxReadsAhead) {
    const next = sourcesOf(reader).find(x => !done.has(x.url));
    if (!next) break;
    done.add(next.url);
    const isFresh = () => Date.now() - next.seen < freshMs;
    if (!isFresh()) await load(next);
    if (!isFresh() && (connection.state === 'lost' || next.problem)) return false;
  }
  return true;
}

/**
 * Reads ahead now, and again from time to time while somebody is signed in.
 * @param {() => unknown} reader
 */
export function keepReadingAhead(reader) {
  let last = { token: '', at: 0 };
  let isReading = false;
  let renewals = 0;
  const run = async () => {
    const token = holder()?.token;
    const isDue = token !== last.token || Date.now() - last.at > repeatMs;
    if (!token || !isDue || isReading || document.hidden) return;
    isReading = true;
    const before = renewals;
    try {
      if ((await readAhead(reader)) && before === renewals) last = { token, at: Date.now() };
    } finally {
      isReading = false;
    }
    if (before !== renewals) await run();
  };
  // editions.js has dropped what was saved.
  addEventListener('touchline-renewed', () => {
    ++renewals;
    last = { token: '', at: 0 };
    run();
  });
  // Signing in clears the page's data just after the event.
  for (const type of ['touchline-connected', 'touchline-signed-in']) addEventListener(type, () => setTimeout(run));
  document.addEventListener('visibilitychange', run);
  setInterval(run, freshMs);
  run();
}
