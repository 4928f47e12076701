// The browser's side of Web Push: its support, its permission and its one subscription.
import { isInstalled } from '../../components/account.js';
import { isIos } from '../installation.js';
import { hasWorkers, installWorker, ownVersion } from '../worker.js';

/** @returns {'' | 'insecure' | 'install' | 'unsupported'} Why this browser cannot get alerts. */
export function pushObstacle() {
  if (!isSecureContext) return 'insecure';
  if (hasWorkers && 'PushManager' in window && 'Notification' in window) return '';
  return isIos() && !isInstalled() ? 'install' : 'unsupported';
}

export const isPermitted = () => !pushObstacle() && window.Notification?.permission === 'granted';

/** Call it directly from a tap, or Safari and Firefox do not ask. */
export const askPermission = async () => (await window.Notification?.requestPermission()) === 'granted';

/**
 * The subscription for the server's key. One for another key is replaced.
 * @param {string} key Base64 for URLs.
 */
export async function subscriptionFor(key) {
  const installed = await installWorker(ownVersion);
  if (!installed?.active && !installed?.waiting) throw new Error('The service worker is not installed.');
  const { pushManager } = await navigator.serviceWorker.ready;
  const bytes = Uint8Array.from(atob(key.replaceAll('-', '+').replaceAll('_', '/')), x => x.charCodeAt(0));
  const known = await pushManager.getSubscription();
  const knownKey = known?.options.applicationServerKey;
  if (knownKey && new Uint8Array(knownKey).join() === bytes.join()) return known.toJSON();
  await known?.unsubscribe();
  return (await pushManager.subscribe({ userVisibleOnly: true, applicationServerKey: bytes })).toJSON();
}

/** Works without a connection. */
export async function endSubscription() {
  const registration = await navigator.serviceWorker.getRegistration();
  await (await registration?.pushManager?.getSubscription())?.unsubscribe();
}
