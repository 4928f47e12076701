// What the page knows. Whatever was read while the page was drawn is kept fresh: asked for again,
// with its ETag, when the front tells of a change or, when it cannot, every two seconds.
import { forget, headers, holder } from './account.js';
import { texts } from './language.js';
import { bodyOf, problemText } from './phrases.js';
import { abortAfter } from './timeout.js';

/**
 * @typedef {object} PathRules
 * @property {(url: string) => boolean} isStreamed Whether the event stream announces its changes.
 * @property {(source: any) => boolean} isSlow Whether it changes so rarely that it is polled less.
 */

/**
 * @typedef {object} Source What is known at one path.
 * @property {string} url
 * @property {any} data
 * @property {any} problem
 * @property {number} seen When the server last confirmed the data, as `Date.now()`.
 * @property {string} [token] The token that it was read with.
 * @property {boolean} [isOutrun] Whether it changed while it was being read.
 */

/**
 * @typedef {object} SavedReads Keeps answers beyond the life of the page. Its promises never reject.
 * @property {(source: Source) => Promise<unknown>} save
 * @property {(url: string) => Promise<{data: any, seen: number} | null>} find
 * @property {(url: string) => Promise<unknown>} remove
 */

const most = 256;
const pollMs = 2000;
/** With a stream of events too: it may be silent for a wrong reason. */
const checkMs = 20000;
const patienceMs = 10000;
const longestPauseMs = 15000;
/** A weak signal hangs instead of failing. After this time a saved answer is shown meanwhile. */
const restoreMs = 2000;

/** The sources by their paths. */
const known = new Map();
let wanted = new Set();
let before = new Set();
/** Draws the page again, at most once a frame. */
export let redraw = () => {};
let failures = 0;
let usualMs = pollMs;
let timer = 0;
let streaming = false;
let lastFullCheck = 0;
/** @type {PathRules} */
let rules = { isStreamed: () => false, isSlow: () => false };
/** @type {Promise<SavedReads | undefined> | undefined} */
let saved;
/** @type {Set<any> | null} Collects the sources while `sourcesOf` runs. */
let listed = null;

/** How the connection is, 'good' or 'lost', when it last was, and when it is tried again. */
export const connection = { state: 'good', heard: 0, retry: 0, sentence: '' };

/** `draw` draws the page. Without a stream everything is asked for again after `pauseMs`. */
export function begin(draw, pauseMs = pollMs) {
  redraw = draw;
  usualMs = pauseMs;
  schedule(usualMs);
  document.addEventListener('visibilitychange', () => {
    if (!document.hidden) refresh();
  });
  addEventListener('online', () => refresh());
  addEventListener('touchline-signed-out', forgetUnseen);
}

/**
 * Forgets the answers that are not in sight.
 * @returns {Iterable<Source>} The others.
 */
export function forgetUnseen() {
  for (const url of known.keys()) if (!wanted.has(url)) known.delete(url);
  return known.values();
}

/** @param {PathRules} own How the application's own paths are kept fresh. */
export function setPathRules(own) {
  rules = own;
}

/** @param {Promise<SavedReads | undefined>} store Gets the answers so far, and all later ones. */
export function setSavedReads(store) {
  saved = store;
  for (const x of known.values()) if (x.data && !x.isStale) saved.then(y => y?.save(x));
}

/** The page is drawn from here on: what it reads now is in sight. */
export function startReading() {
  before = wanted;
  wanted = new Set();
}

/** What is known at a path, {data, problem, loading}; it is loaded when nothing is. @type {Api.Read} */
export function read(url) {
  let x = known.get(url);
  if (!x) {
    x = { url, data: null, problem: null, etag: null, at: 0, seen: 0, loading: false, used: 0 };
    known.set(url, x);
    while (known.size > most)
      known.delete([...known.values()].filter(y => y !== x).sort((y, z) => y.used - z.used)[0].url);
  }
  x.used = performance.now();
  if (listed?.add(x)) return x;
  wanted.add(url);
  x.isOver = false;
  // What was there is shown at once, and asked about as well.
  const isStale = x.at === 0 || (!before.has(url) && performance.now() - x.at > pollMs);
  if (isStale && !isLasting(x) && !x.loading && !x.queued) {
    x.queued = true;
    queueMicrotask(() => {
      x.queued = false;
      load(x);
    });
  }
  return x;
}

/**
 * The sources that a function reads, without loading them or keeping them fresh.
 * @param {() => unknown} reader
 * @returns {Source[]}
 */
export function sourcesOf(reader) {
  listed = new Set();
  try {
    reader();
    return [...listed];
  } finally {
    listed = null;
  }
}

/** What has ended changes hardly ever: it is asked for once. @type {Api.Read} */
export function readOnce(url) {
  const x = read(url);
  x.isOver = true;
  return x;
}

/** Every answer that is cached, the most recently shown first. */
export const loadedData = () => [...known.values()].sort((x, y) => y.used - x.used).map(x => x.data);

/** Everything is asked for anew: somebody signed in or out. */
export function clear() {
  known.clear();
  failures = 0;
  redraw();
}

class Problem {
  constructor(status, body, retry) {
    this.status = status;
    this.code = body.code ?? '';
    this.body = body;
    this.retryMs = retry;
  }

  /** Worded each time it is shown, because the names in it may arrive later. */
  get sentence() {
    return problemText(this.body);
  }
}

/** Asks the server for a source, unless a request is under way. Resolves when that has ended. */
export const load = x => (x.loading ? x.request : (x.request = request(x)));

const fetchReply = ({ url, etag }) =>
  fetch(url, {
    headers: {
      Accept: 'application/json',
      // A signed-in user asks the leader, whose view of their rights is never stale.
      ...(holder() ? headers() : { 'Touchline-Consistency': 'replica' }),
      ...(etag && { 'If-None-Match': etag })
    },
    signal: abortAfter(patienceMs),
    cache: 'no-store'
  });

const isPassing = problem => problem?.status >= 500 || problem?.status === 429;

/** Whether the reply has changed the source. Throws if the server could not answer. */
async function take(x, reply, token) {
  const isStale = reply.headers.has('Touchline-Stale');
  const changed = reply.status !== 304 || x.problem !== null || isStale !== x.isStale;
  x.isStale = isStale;
  if (reply.ok) {
    x.data = await reply.json();
    x.etag = reply.headers.get('ETag');
  }
  if (reply.ok || reply.status === 304) {
    Object.assign(x, { problem: null, seen: Date.now(), isSaved: false, token });
    if (!isStale) saved?.then(y => y?.save(x));
    return changed;
  }
  // Some proxies answer 404 while the server is down.
  if (reply.status === 404 && !reply.headers.get('Content-Type')?.includes('json')) throw new Error();
  const seconds = Number(reply.headers.get('Retry-After')) || 0;
  const problem = new Problem(reply.status, await bodyOf(reply), seconds * 1000);
  if (isPassing(problem)) {
    // What was known stays in sight while the server cannot answer for a moment.
    if (x.data || (await restore(x))) throw problem;
  } else {
    saved?.then(y => y?.remove(x.url));
    if (problem.status === 401 || x.isSaved) Object.assign(x, { data: null, etag: null });
    Object.assign(x, { seen: Date.now(), isSaved: false });
  }
  // Without the token what everybody may read goes on; the rest is not shown any more.
  if (problem.status === 401 && token && token === holder()?.token) {
    forget();
    x.isOutrun = true;
  } else {
    x.problem = problem;
  }
  return true;
}

async function request(x) {
  x.loading = true;
  x.isOutrun = false;
  const token = holder()?.token;
  const begun = Date.now();
  const hanging = setTimeout(
    () => connection.heard <= begun && restore(x).then(is => is && lost(null)),
    connection.state === 'lost' ? 0 : restoreMs
  );
  let changed = true;
  try {
    changed = await take(x, await fetchReply(x), token);
    if (!isPassing(x.problem)) heard();
  } catch (why) {
    await restore(x);
    lost(why instanceof Problem ? why : null);
    if (!x.data) x.problem = new Problem(0, { detail: texts.notReached }, 0);
  }
  clearTimeout(hanging);
  x.at = performance.now();
  x.loading = false;
  if (changed && known.get(x.url) === x) redraw();
  if (x.isOutrun) await load(x);
}

/** Fills a source that the server has not answered from its saved copy, if there is one. */
async function restore(x) {
  const copy = !x.seen && (await (await saved)?.find(x.url));
  if (!copy || x.seen) return false;
  Object.assign(x, copy, { problem: null, isSaved: true });
  // Saved data is never shown without the banner.
  failures ||= 1;
  return true;
}

const inSight = () => [...before, ...wanted].map(x => known.get(x)).filter(x => x?.data);

/** Whether the page shows data that may be out of date, because the server does not answer. */
export const isOffline = () => connection.state === 'lost' || inSight().some(x => x.isSaved);

/** Whether the page shows data from a server that has lost contact with its cluster. */
export const isShownStale = () => inSight().some(x => x.isStale);

/** When the oldest data in sight came from the server; Infinity if there is none. */
export const shownAsOf = () => Math.min(...inSight().filter(x => !isLasting(x)).map(x => x.seen));

const announceConnection = () => dispatchEvent(new Event('touchline-connected'));

function heard() {
  connection.heard = Date.now();
  failures = 0;
  if (connection.state !== 'good') {
    connection.state = 'good';
    redraw();
    refresh();
    announceConnection();
  }
}

function lost(problem) {
  ++failures;
  // One answer that does not come is no news; two are.
  if (failures < 2) return;
  const pause = Math.max(
    problem?.retryMs ?? 0,
    Math.min(longestPauseMs, 1000 * 2 ** Math.min(failures - 1, 4))
  );
  connection.sentence = problem?.sentence ?? texts.notReached;
  connection.state = 'lost';
  connection.retry = Date.now() + pause;
  schedule(pause);
  redraw();
}

/** What is read from everything that is stored, or hardly ever changes, is asked for less often. */
const slowMs = 10000;
const isSlow = x =>
  /^\/v1\/(cluster\/flows|accounts|first-account)/u.test(x.url) || rules.isSlow(x);

/** What changes with the program only is asked for once. */
const isLasting = x =>
  x.data &&
  !x.isSaved &&
  !x.isStale &&
  (x.isOver || x.url === '/openapi.json' || (x.url === '/v1/first-account' && x.data.open === false));

const isDue = x =>
  !isLasting(x) && (!isSlow(x) || performance.now() - x.at > slowMs || x.problem || x.isSaved);

/** @param {(url: string) => boolean} [which] Of the paths in sight, those to request again. By default, all. */
export function refresh(which) {
  for (const url of wanted) {
    const x = known.get(url);
    if (x && (!which || which(url)) && isDue(x) && !(x.problem && [401, 403].includes(x.problem.status)))
      load(x);
  }
  // The other paths keep their turn.
  if (which) return;
  lastFullCheck = performance.now();
  schedule(usualMs);
}

/** @param {string} prefix Everything below this path has changed, and is stale from now on. */
export function invalidate(prefix) {
  for (const x of known.values())
    if (x.url.startsWith(prefix)) {
      // An answer that is on its way may be from before.
      x.isOutrun = x.loading;
      if (!wanted.has(x.url)) x.at = 0;
    }
}

/** @param {string} prefix Everything below this path is requested again when it is next read. */
export function expire(prefix) {
  for (const x of known.values()) if (x.url.startsWith(prefix)) Object.assign(x, { isOutrun: x.loading, at: 0 });
}

function schedule(pause) {
  clearTimeout(timer);
  timer = setTimeout(() => {
    if (document.hidden) return schedule(usualMs);
    const due =
      !streaming || performance.now() - lastFullCheck > checkMs || connection.state === 'lost' || isShownStale();
    if (due) return refresh();
    // Paths that the stream does not cover, such as those of the cluster, are still polled.
    for (const url of wanted) {
      const x = known.get(url);
      const mayAnswer = !x?.problem?.status || isPassing(x.problem);
      if (x && !rules.isStreamed(url) && mayAnswer && isDue(x)) load(x);
    }
    schedule(usualMs);
  }, pause);
}

/** The stream of events is there, or not. */
export function setStreaming(is) {
  if (streaming === is) return;
  streaming = is;
  if (is) announceConnection();
  refresh();
  redraw();
}

export const isStreaming = () => streaming;
