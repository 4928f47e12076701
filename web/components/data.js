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

const most = 128;
const pollMs = 2000;
/** With a stream of events too: it may be silent for a wrong reason. */
const checkMs = 20000;
const patienceMs = 10000;
const longestPauseMs = 15000;

/** url -> {url, data, problem, etag, at, loading, used} */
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
}

/** @param {PathRules} own How the application's own paths are kept fresh. */
export function setPathRules(own) {
  rules = own;
}

/** The page is drawn from here on: what it reads now is in sight. */
export function startReading() {
  before = wanted;
  wanted = new Set();
}

/** What is known at a path, {data, problem, loading}; it is loaded when nothing is. */
export function read(url) {
  wanted.add(url);
  let x = known.get(url);
  if (!x) {
    x = {
      url,
      data: null,
      problem: null,
      etag: null,
      at: 0,
      loading: false,
      queued: false,
      used: 0
    };
    known.set(url, x);
    while (known.size > most)
      known.delete([...known.values()].filter(y => y !== x).sort((y, z) => y.used - z.used)[0].url);
  }
  x.used = performance.now();
  x.isOver = false;
  // What was there is shown at once, and asked about as well.
  const isStale = x.at === 0 || (!before.has(url) && performance.now() - x.at > pollMs);
  if (isStale && !isLasting(x) && !x.loading && !x.problem && !x.queued) {
    x.queued = true;
    queueMicrotask(() => {
      x.queued = false;
      load(x);
    });
  }
  return x;
}

/** What has ended changes hardly ever: it is asked for once. */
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

async function load(x) {
  if (x.loading) return;
  x.loading = true;
  x.isOutrun = false;
  const token = holder()?.token;
  let changed = false;
  try {
    const asked = {
      headers: { Accept: 'application/json', ...headers() },
      signal: abortAfter(patienceMs)
    };
    if (x.etag) asked.headers['If-None-Match'] = x.etag;
    asked.cache = 'no-store';
    const reply = await fetch(x.url, asked);
    if (reply.status === 304) {
      changed = x.problem !== null;
      x.problem = null;
    } else if (reply.ok) {
      x.data = await reply.json();
      x.etag = reply.headers.get('ETag');
      x.problem = null;
      changed = true;
    } else {
      const seconds = Number(reply.headers.get('Retry-After')) || 0;
      const problem = new Problem(reply.status, await bodyOf(reply), seconds * 1000);
      // Without the token what everybody may read goes on; the rest is not shown any more.
      const isOver = problem.status === 401 && token && token === holder()?.token;
      if (isOver) forget();
      if (problem.status === 401) {
        x.data = null;
        x.etag = null;
      }
      if (isOver) {
        x.loading = false;
        redraw();
        return load(x);
      }
      // What was known stays in sight while the front cannot answer for a moment.
      if (x.data && (problem.status >= 500 || problem.status === 429)) throw problem;
      x.problem = problem;
      changed = true;
    }
    x.at = performance.now();
    heard();
  } catch (why) {
    lost(why instanceof Problem ? why : null);
    if (!x.data)
      x.problem =
        why instanceof Problem
          ? why
          : new Problem(0, { detail: texts.notReached }, 0);
    changed = true;
  }
  x.loading = false;
  if (changed && known.get(x.url) === x) redraw();
  if (x.isOutrun) load(x);
}

function heard() {
  connection.heard = Date.now();
  failures = 0;
  if (connection.state !== 'good') {
    connection.state = 'good';
    redraw();
    refresh();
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
  (x.isOver && x.data) ||
  (x.url === '/openapi.json' && x.data) ||
  (x.url === '/v1/first-account' && x.data?.open === false);

const isDue = x => !isLasting(x) && (!isSlow(x) || performance.now() - x.at > slowMs || x.problem);

/** @param {(url: string) => boolean} which Of the paths in sight, those to request again. */
export function refresh(which = () => true) {
  const now = performance.now();
  for (const url of wanted) {
    const x = known.get(url);
    if (x && which(url) && isDue(x) && !(x.problem && [401, 403].includes(x.problem.status)))
      load(x);
  }
  lastFullCheck = now;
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

function schedule(pause) {
  clearTimeout(timer);
  timer = setTimeout(() => {
    if (document.hidden) return schedule(usualMs);
    const due =
      !streaming || performance.now() - lastFullCheck > checkMs || connection.state === 'lost';
    if (due) return refresh();
    // Paths that the stream does not cover, such as those of the cluster, are still polled.
    for (const url of wanted) {
      const x = known.get(url);
      if (x && !rules.isStreamed(url) && !x.problem && isDue(x)) load(x);
    }
    schedule(usualMs);
  }, pause);
}

/** The stream of events is there, or not. */
export function setStreaming(is) {
  if (streaming === is) return;
  streaming = is;
  refresh();
  redraw();
}

export const isStreaming = () => streaming;
