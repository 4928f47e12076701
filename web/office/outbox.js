// What somebody changed, on its way to the league. An entry waits on this device until the league
// has answered, also over a lost connection and a closed tab, and takes effect once: it keeps its
// Idempotency-Key.
import { forget, headers, holder } from '../components/account.js';
import { redraw } from '../components/data.js';
import { bodyOf } from '../components/phrases.js';
import { refreshLeague, refreshLeagueList } from '../league_data.js';
import { abortAfter } from '../components/timeout.js';
import { texts } from './texts.js';

/**
 * @typedef {object} Command What the league is asked to do.
 * @property {string} method
 * @property {string} path
 * @property {any} [body]
 * @property {string} label What people read while it waits.
 * @property {string} [about] Of what it is: of entries about the same thing the last one counts.
 * @property {any} [shown] How that thing looks when it is done.
 */

/**
 * @typedef {Command & {key: string, account: string, tries: number, at: number,
 *   state: 'waiting' | 'refused' | 'done', sentence: string, code: string, needsConfirmation?: boolean}} Entry
 */

/**
 * @typedef {object} Outcome
 * @property {boolean} ok
 * @property {number} status
 * @property {any} body Of the answer; of a refusal its problem.
 * @property {() => Promise<Outcome>} [confirm] Set if the command was refused only because it would
 *   cancel later cup matches. Sends it again, accepting that.
 */

const place = 'touchline.outbox';
/** The most that waits on one device. */
export const most = 500;
const patienceMs = 15000;
/** A search for a fixture list takes its time on a busy machine. */
export const longPatienceMs = 90000;
const longestPauseMs = 15000;
/** After these a command may have taken effect, or may be sent again a little later. */
const unknownStates = new Set([408, 421, 429, 502, 503, 504, 507]);
/** How long a finished entry is shown in the place of older data. */
const lingerMs = 8000;

/** @type {Entry[]} */
let entries = load();
/** @type {Map<string, (x: Outcome) => void>} */
const waiting = new Map();
let timer = 0;
let busy = false;
let failures = 0;
let isLost = false;

/** @returns {Entry[]} */
function load() {
  try {
    return JSON.parse(localStorage.getItem(place) ?? '[]').filter(x => x.state !== 'done');
  } catch {
    return [];
  }
}

function store() {
  try {
    localStorage.setItem(place, JSON.stringify(entries.filter(x => x.state !== 'done')));
  } catch {
    // Then it lasts as long as the page.
  }
}

/** Visible in every browser, also without TLS. */
export function drawKey() {
  const bytes = crypto.getRandomValues(new Uint8Array(16));
  return Array.from(bytes, x => x.toString(16).padStart(2, '0')).join('');
}

/** All that is not done, the oldest first. */
export const open = () => entries.filter(x => x.state !== 'done');

/** What was said last about a thing, while the league's own data may be older. */
export const latest = about =>
  entries.filter(x => x.about === about && x.state !== 'refused').at(-1);

/** Why the last thing that was said about something was refused. */
export const refusal = about => {
  const last = entries.filter(x => x.about === about).at(-1);
  return last?.state === 'refused' ? last : undefined;
};

/** Whether the league cannot be reached at the moment. */
export const lost = () => isLost;

/** Whether somebody else has to sign in, or the same person again, before the rest can go. */
export const needsSignIn = () =>
  entries.some(x => x.state === 'waiting' && x.account !== holder()?.account);

/**
 * Sends a command as soon as that is possible. With `about` a refused entry stays until `drop`.
 * @param {Command} command
 * @returns {Promise<Outcome>}
 */
export function send(command) {
  if (open().length >= most)
    return Promise.resolve({ ok: false, status: 0, body: { detail: texts.outbox.full(most) } });
  // What waits stays, and goes first: a correction rests on the result before it.
  if (command.about)
    entries = entries.filter(x => x.about !== command.about || x.state === 'waiting');
  /** @type {Entry} */
  const entry = {
    ...command,
    key: drawKey(),
    account: holder()?.account ?? '',
    tries: 0,
    at: Date.now(),
    state: 'waiting',
    sentence: '',
    code: ''
  };
  entries.push(entry);
  store();
  redraw();
  const outcome = new Promise(done => waiting.set(entry.key, done));
  soon(0);
  return outcome;
}

/** Forgets a refused entry, and those about the same thing that were refused with it. */
export function drop(entry) {
  entries = entries.filter(x => x.about !== entry.about || x.state !== 'refused');
  store();
  redraw();
}

/** Whether a refusal only lists what the command would do to a cup's later matches. */
export const asksForConfirmation = outcome => outcome.body.phrase?.code === 'cup.confirm-consequences';

/**
 * An entry as a new command.
 * @param {Entry} entry
 * @param {boolean} isConfirmed
 */
const resend = ({ method, path, body, label, about, shown }, isConfirmed) =>
  send({ method, path, body: isConfirmed ? { ...body, confirm: true } : body, label, about, shown });

/**
 * Accepts the consequences of a refused entry. Those that rested on it are sent again after it.
 * @param {Entry} entry
 */
export function confirmEntry(entry) {
  const [first, ...later] = entries.filter(x => x.about === entry.about && x.state === 'refused');
  if (!first) return;
  resend(first, true);
  for (const x of later) resend(x, false);
}

/** Somebody signed in, or wants to know now. */
export function retry() {
  failures = 0;
  soon(0);
}

function soon(pause) {
  clearTimeout(timer);
  timer = setTimeout(work, pause);
}

/** One after the other, in the order in which they were entered. */
async function work() {
  if (busy) return;
  busy = true;
  try {
    for (;;) {
      const next = entries.find(x => x.state === 'waiting' && x.account === holder()?.account);
      if (!next) break;
      const isKnown = await deliver(next);
      failures = isKnown ? 0 : failures + 1;
      isLost = !isKnown;
      if (isKnown) continue;
      redraw();
      soon(Math.min(longestPauseMs, 500 * 2 ** Math.min(failures, 5)));
      return;
    }
  } finally {
    busy = false;
  }
}

/**
 * One attempt; null when nobody knows what became of it.
 * @param {{method: string, path: string, body?: object, key?: string, patience?: number}} x
 * @returns {Promise<Outcome | null>}
 */
async function request({ method, path, body, key, patience = patienceMs }) {
  try {
    const reply = await fetch(path, {
      method,
      headers: {
        Accept: 'application/json',
        // Refuse half a score instead of reading the other half as 0.
        Prefer: 'handling=strict',
        ...headers(),
        ...(key ? { 'Idempotency-Key': key } : {}),
        ...(body ? { 'Content-Type': 'application/json' } : {})
      },
      body: body ? JSON.stringify(body) : undefined,
      signal: abortAfter(patience)
    });
    if (unknownStates.has(reply.status)) return null;
    return { ok: reply.ok, status: reply.status, body: await bodyOf(reply) };
  } catch {
    return null;
  }
}

/**
 * Asks for something that changes nothing, once and now.
 * @param {{method: string, path: string, body?: object, patience?: number}} question
 * @returns {Promise<Outcome>}
 */
export const ask = async question =>
  (await request(question)) ?? {
    ok: false,
    status: 0,
    body: { detail: texts.outbox.notReached }
  };

/**
 * False when nobody knows what became of it.
 * @param {Entry} entry
 */
async function deliver(entry) {
  const token = holder()?.token;
  ++entry.tries;
  store();
  const outcome = await request(entry);
  if (!outcome) return false;
  if (outcome.status === 401) {
    // It waits until the same account is signed in again.
    if (token === holder()?.token) forget();
    redraw();
    return true;
  }
  finish(entry, outcome);
  return true;
}

/**
 * @param {Entry} entry
 * @param {Outcome} outcome
 */
function finish(entry, outcome) {
  const needsConfirmation = !outcome.ok && asksForConfirmation(outcome);
  if (needsConfirmation) outcome.confirm = () => resend(entry, true);
  if (outcome.ok) {
    entry.state = 'done';
    setTimeout(() => {
      entries = entries.filter(x => x !== entry);
      redraw();
    }, lingerMs);
  } else if (entry.about || !waiting.has(entry.key)) {
    // After a reload no form is waiting to show the refusal, so the entry stays to show it.
    entry.about ??= entry.key;
    // What was said later about the same thing rested on it.
    for (const x of entries)
      if (x.about === entry.about && x.state === 'waiting')
        Object.assign(x, {
          state: 'refused',
          sentence: outcome.body.detail,
          code: outcome.body.code ?? '',
          needsConfirmation
        });
  } else {
    entries = entries.filter(x => x !== entry);
  }
  store();
  waiting.get(entry.key)?.(outcome);
  waiting.delete(entry.key);
  refreshLeague();
  if (!entry.about) refreshLeagueList();
  redraw();
}

addEventListener('online', retry);
addEventListener('touchline-signed-in', retry);
// Another tab has sent, or entered, something.
addEventListener('storage', event => {
  if (event.key !== place || busy) return;
  const own = new Set(waiting.keys());
  const others = load().filter(x => !own.has(x.key));
  entries = [...entries.filter(x => own.has(x.key) || x.state === 'done'), ...others];
  redraw();
  soon(2000);
});
if (entries.length) soon(0);
