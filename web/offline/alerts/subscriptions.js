// Keeps the server's subscriptions in step with the alerts that this device wants.
import { headers, holder } from '../../components/account.js';
import { language } from '../../components/language.js';
import { bodyOf } from '../../components/phrases.js';
import { abortAfter } from '../../components/timeout.js';
import { followedTeams, load, save } from '../../shared/remembered.js';
import { endSubscription, isPermitted, subscriptionFor } from './browser_push.js';

/**
 * @typedef {{receipt: string, renewal?: string, endpoint?: string, language: string, account?: string,
 *   session?: string, at: number}} Receipt
 */
/** @typedef {{id: string, name?: string, subject: {pyramid?: string, team?: string, key?: string}}} Topic */
/** @typedef {{kind: 'refused' | 'failed' | 'disabled', name?: string, detail?: string}} Failure */

const dayMs = 86400000;
const renewMs = 7 * dayMs;
/** Renewing after a session has expired gives up the account's rights, so it is put off. */
const signedOutRenewMs = 300 * dayMs;
const timeoutMs = 15000;
/** Shared with the service worker, which cannot read localStorage. */
const alertCache = 'touchline-alerts';

/** The source that stands for all followed teams. Any other is the key of a link for parents. */
export const followed = 'teams';

/** @type {Map<string, Failure>} By source. */
export const failures = new Map();
let queue = Promise.resolve();

/** @returns {string[]} */
const chosenSources = () => load('alerts') ?? [];

/** @returns {Record<string, Receipt>} By topic. */
const receipts = () => load('alertReceipts') ?? {};

/** @returns {string[]} The receipts that the server has yet to cancel. */
const cancellations = () => load('alertCancellations') ?? [];

/**
 * @param {string} source
 * @returns {Topic[]}
 */
function topicsOf(source) {
  if (source !== followed) return [{ id: source, subject: { key: source } }];
  return followedTeams().map(x => {
    // The id of a team from a league that has joined this one is "LEAGUE/TEAM".
    const [team, pyramid = x.pyramid] = x.team.split('/').reverse();
    return { id: `${pyramid}/${team}`, name: x.name, subject: { pyramid, team } };
  });
}

/** @param {string} source */
export const hasAlerts = source =>
  chosenSources().includes(source) && isPermitted() && topicsOf(source).some(x => receipts()[x.id]);

/**
 * @param {string} route
 * @param {object} [body]
 * @param {Record<string, string>} [credentials]
 */
async function call(route, body, credentials) {
  const reply = await fetch(`/v1/alerts/${route}`, {
    method: body ? 'POST' : 'GET',
    headers: { 'Content-Type': 'application/json', ...credentials },
    body: JSON.stringify(body),
    cache: 'no-store',
    signal: abortAfter(timeoutMs)
  });
  return { ok: reply.ok, body: await bodyOf(reply) };
}

/** Lets the service worker move the alerts when the browser replaces its push subscription. */
async function tellWorker() {
  const wanted = Object.values(receipts()).flatMap(({ receipt, renewal }) => (renewal ? [{ receipt, renewal }] : []));
  try {
    if (wanted.length === 0) await caches.delete(alertCache);
    else await (await caches.open(alertCache)).put('/subscriptions', new Response(JSON.stringify(wanted)));
  } catch {
    // Without the cache, the next visit moves them.
  }
}

/** Takes over the receipts of the alerts that the service worker has moved. */
async function readWorkerMoves() {
  if (Object.keys(receipts()).length === 0) return;
  try {
    const moves = (await (await caches.match('/moves', { cacheName: alertCache }))?.json()) ?? {};
    const moved = Object.entries(receipts()).map(([id, x]) => [id, { ...x, ...moves[x.receipt] }]);
    save('alertReceipts', Object.fromEntries(moved));
  } catch {
    // Then the worker could not use the cache either.
  }
}

/**
 * Moves the alerts of all sources that are still at another endpoint, as the service worker would.
 * @param {PushSubscriptionJSON} subscription
 */
async function moveTo({ endpoint, keys }) {
  for (const [id, known] of Object.entries(receipts())) {
    if (known.endpoint === endpoint || !known.renewal) continue;
    const { receipt, renewal } = (await call('subscription', { endpoint, ...keys, renewal: known.renewal })).body;
    if (receipt) save('alertReceipts', { ...receipts(), [id]: { ...known, receipt, renewal, endpoint } });
  }
}

/** @param {(id: string, receipt: Receipt) => boolean} isOver */
function discard(isOver) {
  const all = Object.entries(receipts());
  const over = all.filter(x => isOver(...x));
  if (over.length === 0) return;
  save('alertCancellations', [...cancellations(), ...over.map(x => x[1].receipt)]);
  save('alertReceipts', Object.fromEntries(all.filter(x => !over.includes(x))));
}

/** @param {string} receipt */
const forgetCancellation = receipt =>
  save(
    'alertCancellations',
    cancellations().filter(x => x !== receipt)
  );

async function sendCancellations() {
  for (const receipt of cancellations()) if ((await call('cancellation', { receipt })).ok) forgetCancellation(receipt);
}

/**
 * @param {Receipt | undefined} known
 * @param {string | undefined} account
 * @param {string | undefined} session The earlier one may have been revoked, as by a new password.
 */
function isCurrent(known, account, session) {
  if (!known) return false;
  const age = Math.abs(Date.now() - known.at);
  if (known.account && !account) return age < signedOutRenewMs;
  if (!known.renewal || age >= renewMs) return false;
  return known.language === language && known.account === account && known.session === session;
}

/** @param {string} source */
async function subscribe(source) {
  const { key } = (await call('key')).body;
  if (!key) {
    failures.set(source, { kind: key === '' ? 'disabled' : 'failed' });
    return;
  }
  const { endpoint, keys } = await subscriptionFor(key);
  await moveTo({ endpoint, keys });
  discard((_, x) => x.endpoint !== endpoint);
  await sendCancellations();
  for (const { id, name, subject } of topicsOf(source)) {
    const account = subject.key ? undefined : holder()?.account;
    const session = account && (holder()?.id ?? undefined);
    if (isCurrent(receipts()[id], account, session)) continue;
    const reply = await call(
      'subscription',
      { endpoint, ...keys, language, ...subject },
      account ? headers() : undefined
    );
    const { receipt, renewal, detail } = reply.body;
    if (receipt) {
      forgetCancellation(receipt);
      save('alertReceipts', {
        ...receipts(),
        [id]: { receipt, renewal, endpoint, language, account, session, at: Date.now() }
      });
    } else failures.set(source, { kind: 'refused', name, detail });
  }
}

/** @param {string} source */
async function synchronise(source) {
  failures.delete(source);
  await readWorkerMoves();
  const wanted = chosenSources()
    .flatMap(topicsOf)
    .map(x => x.id);
  const account = holder()?.account;
  // Someone who signs in after a session has expired must not get that account's alerts.
  discard((id, x) => !wanted.includes(id) || Boolean(account && x.account && x.account !== account));
  if (cancellations().length > 0 && Object.keys(receipts()).length === 0) await endSubscription();
  await sendCancellations();
  if (isPermitted() && topicsOf(source).some(x => wanted.includes(x.id))) await subscribe(source);
}

/** Adds, renews and cancels subscriptions. Whatever fails is tried again on the next call. */
export function updateAlerts(source = followed) {
  queue = queue.then(async () => {
    await synchronise(source).catch(() => {
      // Alerts that are in place keep working while the device is offline.
      const isComplete = chosenSources().includes(source) && topicsOf(source).every(x => receipts()[x.id]);
      if (!isComplete) failures.set(source, { kind: 'failed' });
    });
    await tellWorker();
    dispatchEvent(new Event('touchline-alerts'));
  });
  return queue;
}

/**
 * @param {string} source
 * @param {boolean} isOn
 */
export function chooseAlerts(source, isOn) {
  save('alerts', [...chosenSources().filter(x => x !== source), ...(isOn ? [source] : [])]);
  return updateAlerts(source);
}

/** After signing out, the device gets only what a visitor may see. */
export function endAccountAlerts() {
  queue = queue.then(readWorkerMoves).then(() => discard((_, x) => Boolean(x.account)));
  return updateAlerts();
}
