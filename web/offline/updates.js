// Moves an open page to the server's version after an upgrade or a rollback, at a moment when
// reloading loses nothing. Code that holds unsaved work cancels the event `touchline-before-reload`.
import { abortAfter } from '../components/timeout.js';
import { activateWorker, cacheOwnVersion, installWorker, ownVersion } from './worker.js';

const checkMs = 60000;
const requestTimeoutMs = 10000;
/** The page moves on without its worker if that takes longer to download. */
const installTimeoutMs = 30000;
/**
 * Chrome loses a navigation that the old worker is handling when it is replaced, so the page must
 * not reload meanwhile. Chrome forces the replacement after five minutes.
 */
const activationTimeoutMs = 6 * 60000;
/** A page that was used may show something only once, such as an invitation link. */
const idleMs = 10 * 60000;
/** Servers of two versions take turns during a rolling upgrade. The page does not follow each turn. */
const repeatMs = 5 * 60000;
/** Some browsers never repeat an import that has failed. After this many failures the page reloads. */
const maxFailedImports = 3;
const attemptsKey = 'touchline.reloads';
/** Stands for a release from before pages had versions. */
const unversioned = 'unversioned';

/** @type {{version: string, registration?: ServiceWorkerRegistration} | null} */
let target = null;
let isChecking = false;
/** Imports that have failed in a row although the server has this version. */
let failedImports = 0;
/** When the current page was last used; 0 if it has only been read. */
let usedAt = 0;
/** @type {WeakSet<EventTarget>} */
const typedInto = new WeakSet();

const atMost = (ms, promise) => Promise.race([promise, new Promise(done => setTimeout(done, ms))]);

/** @returns {Promise<string>} Empty if the server does not answer. */
async function serverVersion() {
  try {
    const signal = abortAfter(requestTimeoutMs);
    const reply = await fetch('/page/version.txt', { cache: 'no-store', signal });
    const type = reply.headers.get('Content-Type') ?? '';
    if (reply.status === 404 && type.includes('problem+json')) return unversioned;
    const text = await reply.text();
    return reply.ok && /^[0-9a-f]+$/u.test(text) ? text : '';
  } catch {
    return '';
  }
}

/** Text in the forms that signed_in/unsaved.js does not watch: sign-in, passwords and searches. */
const hasTypedText = () =>
  [...document.querySelectorAll('input')].some(
    x => typedInto.has(x) && x.value && !x.closest('[data-unsaved]') && x.form
  );

const isSafeToReload = () =>
  (usedAt === 0 || Date.now() - usedAt > idleMs) &&
  !hasTypedText() &&
  dispatchEvent(new Event('touchline-before-reload', { cancelable: true }));

/**
 * Records an attempt to reach a version. False if there was one a short while ago.
 * @param {string} version
 */
function mayAttempt(version) {
  const move = `${ownVersion} ${version}`;
  try {
    const recent = JSON.parse(sessionStorage.getItem(attemptsKey) ?? '[]').filter(
      x => Math.abs(Date.now() - x.at) < repeatMs
    );
    if (recent.some(x => x.move === move)) return false;
    sessionStorage.setItem(attemptsKey, JSON.stringify([...recent, { move, at: Date.now() }]));
    return true;
  } catch {
    // Without storage, the time since loading limits repeats.
    return performance.now() > repeatMs;
  }
}

async function reloadIfSafe() {
  if (!target || !isSafeToReload()) return;
  const { version, registration } = target;
  await atMost(activationTimeoutMs, activateWorker(registration, version));
  if (isSafeToReload() && mayAttempt(version)) location.reload();
}

async function check() {
  if (isChecking || document.hidden) return;
  isChecking = true;
  const version = await serverVersion();
  if (version === ownVersion) {
    target = null;
    cacheOwnVersion();
  } else if (version && version !== target?.version) {
    const installed = version === unversioned ? undefined : installWorker(version);
    target = { version, registration: await atMost(installTimeoutMs, installed) };
  }
  isChecking = false;
  if (version) await reloadIfSafe();
}

/** A part of the page could not be loaded. Reloads if that would help, and is safe. */
export async function recoverFromFailedImport() {
  const version = await serverVersion();
  failedImports = version === ownVersion ? failedImports + 1 : 0;
  if (!version || (version === ownVersion && failedImports < maxFailedImports)) return;
  if (isSafeToReload() && mayAttempt(version)) location.reload();
}

export function watchForUpdates() {
  const markUsed = ({ type, target: element }) => {
    if (type === 'input') typedInto.add(element);
    if (type === 'input' || element.closest?.('main button')) usedAt = Date.now();
  };
  for (const type of ['input', 'click']) document.addEventListener(type, markUsed, true);
  // The page may have been used before this module was loaded.
  for (const field of document.querySelectorAll('input')) if (field.value !== field.defaultValue) typedInto.add(field);
  for (const type of ['touchline-moved', 'popstate'])
    addEventListener(type, () => {
      usedAt = 0;
      // The next page is drawn first, which removes the forms of this one.
      setTimeout(reloadIfSafe);
    });
  addEventListener('touchline-connected', check);
  addEventListener('touchline-signed-in', cacheOwnVersion);
  document.addEventListener('visibilitychange', check);
  setInterval(check, checkMs);
  check();
}
