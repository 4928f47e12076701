// The queue of commands on their way to the server. An entry waits on this device until the server
// has answered, even if the connection is lost or the page is closed. It takes effect once, because
// every attempt, from any tab, has the same Idempotency-Key.
import { requestWithCode } from './code_dialog.js';
import { withoutImpliedField } from './compatibility/unfinished_upgrade.js';
import { consequenceLines } from './consequences.js';
import { forget, holder } from '../components/account.js';
import { connection, redraw } from '../components/data.js';
import { refreshLeague, refreshLeagueList } from '../shared/league_data.js';
import { texts } from './texts/office.js';

/**
 * @template {string} [Method=string]
 * @template {string} [Path=string]
 * @typedef {object} Command What the league is asked to do.
 * @property {Method} method
 * @property {Path} path
 * @property {NoInfer<Api.Request<Method, Path>>} [body]
 * @property {string} label What people read while it waits.
 * @property {string} [about] Of what it is: of entries about the same thing the last one counts.
 * @property {any} [shown] How that thing looks when it is done.
 * @property {string} [done] What to announce if it succeeds after its consequences are confirmed.
 */

/**
 * @typedef {Command & {key: string, account: string, at: number, state: 'waiting' | 'refused' | 'done',
 *   sentence: string, code: string, needsConfirmation?: boolean}} Entry
 */

/**
 * @template [Reply=any]
 * @typedef {object} Outcome
 * @property {boolean} ok
 * @property {number} status
 * @property {Reply & Api.Problem} body Of the answer; of a refusal its problem.
 * @property {() => Promise<Outcome>} [confirm] Set if the command was refused only because it would
 *   cancel later cup matches. Sends it again, accepting that.
 */

/** Other versions of the page read this list too, after an upgrade or a rollback. */
const storageKey = 'touchline.outbox';
/** The most that waits on one device. */
export const maxEntries = 500;
/** A search for a fixture list takes its time on a busy machine. */
export const longPatienceMs = 90000;
const longestPauseMs = 15000;
/** How long a finished entry is shown in the place of older data. */
const lingerMs = 8000;
/** The tab that made an entry gets this long to send it, before other tabs try. */
const headStartMs = 2000;

/** @type {Entry[]} */
let entries = [];
/** @type {Map<string, (x: Outcome) => void>} Who waits in this tab for an entry's outcome, by key. */
const callers = new Map();
/** @type {WeakSet<Entry>} Entries that could not be sent at once, so that their form may be gone. */
const delayed = new WeakSet();
let timer = 0;
let busy = false;
let failures = 0;
let isLost = false;
let isStored = true;

/** Takes over what other tabs have entered, sent or dismissed. */
function readStored() {
  if (!isStored) return;
  /** @type {Entry[]} */
  let stored;
  try {
    stored = JSON.parse(localStorage.getItem(storageKey) ?? '[]').filter(x => x.key);
  } catch {
    return;
  }
  const own = new Map(entries.map(x => [x.key, x]));
  const shared = stored.filter(x => own.get(x.key)?.state !== 'done').map(x => Object.assign(own.get(x.key) ?? {}, x));
  // If another tab has sent an entry whose caller is here, repeating it fetches the same answer.
  const kept = entries.filter(x => !shared.includes(x) && (x.state === 'done' || callers.has(x.key)));
  entries = [...kept, ...shared];
}

/**
 * Changes the entries, starting from the stored ones so that no other tab's change is lost.
 * @param {() => unknown} edit
 */
function change(edit) {
  readStored();
  edit();
  try {
    localStorage.setItem(storageKey, JSON.stringify(unfinished()));
    isStored = true;
  } catch {
    isStored = false;
  }
  showChange();
}

/** Also answers the callers of entries that were refused in another tab, or with an earlier entry. */
function showChange() {
  for (const x of entries)
    if (x.state === 'refused') answer(x, { ok: false, status: 0, body: { detail: x.sentence, code: x.code } });
  redraw();
}

/**
 * @param {Entry} entry
 * @param {Outcome} outcome
 */
function answer(entry, outcome) {
  callers.get(entry.key)?.(outcome);
  callers.delete(entry.key);
}

/** Visible in every browser, also without TLS. */
export function drawKey() {
  const bytes = crypto.getRandomValues(new Uint8Array(16));
  return Array.from(bytes, x => x.toString(16).padStart(2, '0')).join('');
}

const unfinished = () => entries.filter(x => x.state !== 'done');

/** @param {Entry} entry */
const isOwn = entry => entry.account === holder()?.account;

/** The signed-in account's entries that are waiting or were refused, the oldest first. */
export const open = () => unfinished().filter(isOwn);

/** What was said last about a thing, while the league's own data may be older. */
export const latest = about => entries.filter(x => isOwn(x) && x.about === about && x.state !== 'refused').at(-1);

/**
 * The entries whose `about` begins with `prefix` and that were not refused, the oldest first.
 * @param {string} prefix
 */
export const allAbout = prefix => entries.filter(x => isOwn(x) && x.about?.startsWith(prefix) && x.state !== 'refused');

/** Why the last thing that was said about something was refused. */
export const refusal = about => {
  const last = entries.filter(x => isOwn(x) && x.about === about).at(-1);
  return last?.state === 'refused' ? last : undefined;
};

/** Whether the league cannot be reached at the moment. */
export const lost = () => isLost || connection.state === 'lost';

/** Whether the entries will survive closing the page. The browser's storage may be full or blocked. */
export const isKept = () => isStored;

/** The entries that wait until their account is signed in again. */
export const held = () => entries.filter(x => x.state === 'waiting' && !isOwn(x));

/**
 * Sends a command as soon as that is possible. With `about` a refused entry stays until `drop`.
 * @template {string} Method
 * @template {string} Path
 * @param {Command<Method, Path>} command
 * @returns {Promise<Outcome<Api.Reply<Method, Path>>>}
 */
export function send(command) {
  if (unfinished().length >= maxEntries)
    return Promise.resolve(
      /** @type {Outcome} */ ({ ok: false, status: 0, body: { detail: texts.outbox.full(maxEntries) } })
    );
  /** @type {Entry} */
  const entry = {
    ...command,
    key: drawKey(),
    account: holder()?.account ?? '',
    at: Date.now(),
    state: 'waiting',
    sentence: '',
    code: ''
  };
  const outcome = new Promise(done => callers.set(entry.key, done));
  if (lost()) delayed.add(entry);
  change(() => {
    // What waits stays, and goes first: a correction rests on the result before it.
    if (command.about) entries = entries.filter(x => !isOwn(x) || x.about !== command.about || x.state === 'waiting');
    entries.push(entry);
  });
  soon(0);
  return outcome;
}

/** Forgets a refused entry, and those about the same thing that were refused with it. */
export function drop(entry) {
  change(() => (entries = entries.filter(x => x.about !== entry.about || x.state !== 'refused')));
}

/**
 * Gives up waiting entries. One that was sent without an answer may still have taken effect.
 * @param {Entry[]} unwanted
 */
export function discard(unwanted) {
  change(() => (entries = entries.filter(x => !unwanted.some(y => y.key === x.key))));
  for (const x of unwanted) answer(x, { ok: false, status: 0, body: { detail: texts.outbox.discarded } });
}

/** Whether a refusal only lists what the command would do to a cup's later matches. */
export const asksForConfirmation = outcome => outcome.body.phrase?.code === 'cup.confirm-consequences';

/**
 * An entry as a new command.
 * @param {Entry} entry
 * @param {boolean} isConfirmed
 */
const resend = ({ method, path, body, label, about, shown, done }, isConfirmed) =>
  send({ method, path, body: isConfirmed ? { ...body, confirm: true } : body, label, about, shown, done });

/**
 * Accepts the consequences of a refused entry. Those that rested on it are sent again after it.
 * @param {Entry} entry
 * @returns {Promise<Outcome> | undefined}
 */
export function confirmEntry(entry) {
  const [first, ...later] = open().filter(x => x.about === entry.about && x.state === 'refused');
  if (!first) return undefined;
  const outcome = resend(first, true);
  for (const x of later) resend(x, false);
  return outcome;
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
      readStored();
      const next = open().find(x => x.state === 'waiting');
      isLost = next !== undefined && !(await deliver(next));
      if (!next || isLost) break;
      failures = 0;
    }
  } finally {
    busy = false;
  }
  if (!isLost) return;
  for (const x of open()) delayed.add(x);
  redraw();
  soon(Math.min(longestPauseMs, 500 * 2 ** Math.min(++failures, 5)));
}

/**
 * Asks for something that changes nothing, once and now.
 * @template {string} Method
 * @template {string} Path
 * @param {Pick<Command<Method, Path>, 'method' | 'path' | 'body'> & {timeout?: number}} question
 * @returns {Promise<Outcome<Api.Reply<Method, Path>>>}
 */
export const ask = async question =>
  (await requestWithCode(question)) ?? {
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
  const first = await requestWithCode(entry);
  const older = withoutImpliedField(entry, first);
  const outcome = older ? await requestWithCode(older) : first;
  if (!outcome) return false;
  if (outcome.status === 401) {
    // It waits until the same account is signed in again.
    for (const x of open()) delayed.add(x);
    if (token === holder()?.token) forget();
    redraw();
    return true;
  }
  change(() => (outcome.ok ? accept(entry, outcome) : refuse(entry, outcome)));
  refreshLeague();
  if (!entry.about) refreshLeagueList();
  return true;
}

/**
 * @param {Entry} entry
 * @param {Outcome} outcome
 */
function accept(entry, outcome) {
  entry.state = 'done';
  answer(entry, outcome);
  setTimeout(() => {
    entries = entries.filter(x => x !== entry);
    redraw();
  }, lingerMs);
}

/**
 * @param {Entry} entry
 * @param {Outcome} outcome
 */
function refuse(entry, outcome) {
  const needsConfirmation = asksForConfirmation(outcome);
  if (needsConfirmation) {
    outcome.confirm = () => resend(entry, true);
    outcome.body.detail = consequenceLines(outcome.body.phrase);
  }
  if (!entry.about && callers.has(entry.key) && !delayed.has(entry)) {
    entries = entries.filter(x => x !== entry);
  } else if (entries.includes(entry)) {
    // Its form may be gone, so the entry stays to show the refusal.
    entry.about ??= entry.key;
    const { detail: sentence, code = '' } = outcome.body;
    // What was said later about the same thing rested on it.
    for (const x of entries)
      if (x.account === entry.account && x.about === entry.about && x.state === 'waiting')
        Object.assign(x, { state: 'refused', sentence, code, needsConfirmation });
  }
  answer(entry, outcome);
}

const isOnlyInMemory = () => !isStored && unfinished().length > 0;

for (const type of ['online', 'touchline-connected', 'touchline-signed-in']) addEventListener(type, retry);
document.addEventListener('visibilitychange', retry);
addEventListener('storage', event => {
  if (event.key !== storageKey) return;
  readStored();
  showChange();
  refreshLeague();
  soon(headStartMs);
});
addEventListener('beforeunload', event => isOnlyInMemory() && event.preventDefault());
addEventListener('touchline-before-reload', event => {
  // A caller may have more to send after this entry.
  const isAwaited = !isLost && open().some(x => callers.has(x.key));
  if (isAwaited || isOnlyInMemory()) event.preventDefault();
});
readStored();
soon(0);
