// Keeps the server's subscriptions in step with the alerts that this device wants.
import { headers, holder } from '../../components/account.js';
import { language } from '../../components/language.js';
import { bodyOf } from '../../components/phrases.js';
import { abortAfter } from '../../components/timeout.js';
import { followedTeams, load, save } from '../../shared/remembered.js';
import { endSubscription, isPermitted, subscriptionFor } from './browser_push.js';

/** @typedef {{receipt: string, endpoint?: string, language: string, account?: string, at: number}} Receipt */
/** @typedef {{id: string, name?: string, subject: {pyramid?: string, team?: string, key?: string}}} Topic */
/** @typedef {{kind: 'refused' | 'failed' | 'disabled', name?: string, detail?: string}} Failure */

const dayMs = 86400000;
const renewMs = 7 * dayMs;
/** Renewing after a session has expired gives up the account's rights, so it is put off. */
const signedOutRenewMs = 300 * dayMs;
const timeoutMs = 15000;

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
 */
function isCurrent(known, account) {
  if (!known) return false;
  const age = Math.abs(Date.now() - known.at);
  if (known.account && !account) return age < signedOutRenewMs;
  return age < renewMs && known.language === language && known.account === account;
}

/** @param {string} source */
async function subscribe(source) {
  const { key } = (await call('key')).body;
  if (!key) {
    failures.set(source, { kind: key === '' ? 'disabled' : 'failed' });
    return;
  }
  const { endpoint, keys } = await subscriptionFor(key);
  discard((_, x) => x.endpoint !== endpoint);
  await sendCancellations();
  for (const { id, name, subject } of topicsOf(source)) {
    const account = subject.key ? undefined : holder()?.account;
    if (isCurrent(receipts()[id], account)) continue;
    const reply = await call('subscription', { endpoint, ...keys, language, ...subject }, account && headers());
    const { receipt, detail } = reply.body;
    if (receipt) {
      forgetCancellation(receipt);
      save('alertReceipts', { ...receipts(), [id]: { receipt, endpoint, language, account, at: Date.now() } });
    } else failures.set(source, { kind: 'refused', name, detail });
  }
}

/** @param {string} source */
async function synchronise(source) {
  failures.delete(source);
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
  queue = queue.then(() => discard((_, x) => Boolean(x.account)));
  return updateAlerts();
}
