// Registers the service worker, and tells it which version and files the page needs.
import { holder } from '../components/account.js';

const address = '/service_worker.js';
const quietMs = 400;
const longestWaitMs = 5000;

/** Browsers offer service workers only over HTTPS and on localhost. */
export const hasWorkers = 'serviceWorker' in navigator;

/** The version of the code that is running. */
export const ownVersion = document.querySelector('meta[name=version]')?.getAttribute('content') ?? '';

/** The page's only Trusted Types policy. It accepts no address but the worker's. */
const policy = hasWorkers
  ? /** @type {any} */ (globalThis).trustedTypes?.createPolicy('service-worker', {
      createScriptURL: url => (url === address ? url : null)
    })
  : undefined;

/**
 * Resolves when a worker has reached one of these states, or has failed.
 * @param {ServiceWorker | null} worker
 * @param {ServiceWorkerState[]} states
 */
const reached = (worker, ...states) =>
  new Promise(done => {
    const check = () => (!worker || [...states, 'redundant'].includes(worker.state)) && done(null);
    worker?.addEventListener('statechange', check);
    check();
  });

/**
 * Installs the server's worker, unless it is installed already.
 * @param {string} version The server's.
 * @returns {Promise<ServiceWorkerRegistration | undefined>} Nothing if that is not possible now.
 */
export async function installWorker(version) {
  if (!hasWorkers) return undefined;
  try {
    const registration = await navigator.serviceWorker.register(policy?.createScriptURL(address) ?? address);
    // A worker caches the shell last.
    const isInstalled = await caches.match('/page/shell.html', {
      cacheName: 'touchline-page-' + version,
      ignoreVary: true
    });
    if (!isInstalled && !registration.installing) await registration.update();
    await reached(registration.installing, 'installed', 'activating', 'activated');
    return registration;
  } catch {
    return undefined;
  }
}

/** Resolves when the page has loaded nothing for `quietMs`, or after `longestWaitMs`. */
const whenQuiet = () =>
  new Promise(done => {
    let timer = setTimeout(finish, quietMs);
    const observer = new PerformanceObserver(() => {
      clearTimeout(timer);
      timer = setTimeout(finish, quietMs);
    });
    function finish() {
      observer.disconnect();
      done(null);
    }
    observer.observe({ type: 'resource' });
    setTimeout(finish, longestWaitMs);
  });

/**
 * Puts the worker of a version in charge, and has it cache what this user needs.
 * @param {ServiceWorkerRegistration | undefined} registration
 * @param {string} version
 */
export async function activateWorker(registration, version) {
  const { active, waiting = null } = registration ?? {};
  // A request that reaches the old worker just then can put the replacement off for minutes.
  if (waiting) await whenQuiet();
  for (const x of [active, waiting]) x?.postMessage({ version, isSignedIn: Boolean(holder()) });
  await reached(waiting, 'activated');
}

/** Makes sure that the running version will open without a connection. */
export async function cacheOwnVersion() {
  const registration = await installWorker(ownVersion);
  activateWorker(registration, ownVersion);
}
