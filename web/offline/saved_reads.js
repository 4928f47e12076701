// Saves the answers that the page has read, to show them without a connection.
//
// Visitors share one cache. Each sign-in has its own, which is deleted on signing out and is
// encrypted with the token. It is therefore unreadable once the token has gone, even if the page had
// no chance to delete it, as when the tab of a temporary sign-in is closed.
import { holder } from '../components/account.js';

const prefix = 'touchline-reads-';
const publicName = prefix + 'public';
/** Beyond these limits, the answers that were saved longest ago are deleted. */
const maxSavedReads = 256;
const maxSavedBytes = 16 << 20;
/** Tabs can be signed in to different accounts. */
const maxSignIns = 3;
const maxAgeMs = 30 * 86400000;
/** How often the time of an unchanged answer is brought up to date. */
const resaveMs = 60000;
const trimDelayMs = 2000;
const nonceBytes = 12;
/** The operator's data, and anything about credentials. */
const neverSaved = /^\/v1\/(cluster|flows|mail)|\/(tokens|invitations|links)(\/|\?|$)|[?&]key=/u;

/** @typedef {{name: string, cache: Cache, key: CryptoKey | null}} Store */

/** @type {{token: string | undefined, store: Promise<Store>} | null} */
let current = null;
/** @type {WeakMap<object, number>} When each answer was last saved. */
const savedAt = new WeakMap();
let trimTimer = 0;

const encode = text => new TextEncoder().encode(text);
const digest = text => crypto.subtle.digest('SHA-256', encode(text));

/** @param {string} token */
async function nameOf(token) {
  return prefix + new Uint32Array(await digest('name ' + token), 0, 2).join('-');
}

/**
 * @param {string | undefined} token
 * @returns {Promise<Store>}
 */
async function openStore(token) {
  if (!token) return { name: publicName, cache: await caches.open(publicName), key: null };
  const name = await nameOf(token);
  const others = (await caches.keys()).filter(x => x.startsWith(prefix) && ![name, publicName].includes(x));
  for (const old of others.slice(0, 1 - maxSignIns)) await caches.delete(old);
  const secret = await digest('key ' + token);
  const key = await crypto.subtle.importKey('raw', secret, 'AES-GCM', false, ['encrypt', 'decrypt']);
  return { name, cache: await caches.open(name), key };
}

/** The store of whoever is signed in now. */
function ownStore() {
  const token = holder()?.token;
  if (!current || current.token !== token) current = { token, store: openStore(token) };
  return current.store;
}

/**
 * @param {CryptoKey | null} key
 * @param {string} text
 */
async function seal(key, text) {
  if (!key) return new Blob([text]);
  const iv = crypto.getRandomValues(new Uint8Array(nonceBytes));
  return new Blob([iv, await crypto.subtle.encrypt({ name: 'AES-GCM', iv }, key, encode(text))]);
}

/**
 * @param {CryptoKey | null} key
 * @param {ArrayBuffer} bytes
 */
async function unseal(key, bytes) {
  const cipher = { name: 'AES-GCM', iv: bytes.slice(0, nonceBytes) };
  const plain = key ? await crypto.subtle.decrypt(cipher, key, bytes.slice(nonceBytes)) : bytes;
  return new TextDecoder().decode(plain);
}

/** @param {Response} saved */
const timeOf = saved => Number(saved.headers.get('Saved-At'));

/** @param {Response} saved */
const isExpired = saved => Date.now() - timeOf(saved) > maxAgeMs;

/** @param {Cache} cache Lists its entries in the order in which they were saved. */
async function trim(cache) {
  let count = 0;
  let bytes = 0;
  for (const request of [...(await cache.keys())].reverse()) {
    const saved = await cache.match(request);
    bytes += Number(saved?.headers.get('Saved-Bytes') ?? 0);
    if (++count > maxSavedReads || bytes > maxSavedBytes || (saved && isExpired(saved))) await cache.delete(request);
  }
}

/** A full or forbidden cache only means that there is no offline copy. */
const ignore = () => null;

/** @param {import('../components/data.js').Source} source */
async function save({ url, data, seen, token }) {
  if (neverSaved.test(url) || token !== holder()?.token) return;
  const last = savedAt.get(data);
  if (last && Math.abs(seen - last) < resaveMs) return;
  savedAt.set(data, seen);
  const { cache, key } = await ownStore();
  const body = await seal(key, JSON.stringify(data));
  const headers = { 'Saved-At': String(seen), 'Saved-Bytes': String(body.size) };
  await cache.put(url, new Response(body, { headers }));
  if (last || trimTimer) return;
  trimTimer = setTimeout(() => {
    trimTimer = 0;
    trim(cache).catch(ignore);
  }, trimDelayMs);
}

/** @param {string} url */
async function find(url) {
  const { cache, key } = await ownStore();
  const saved = await cache.match(url);
  if (!saved || isExpired(saved)) return null;
  return { data: JSON.parse(await unseal(key, await saved.arrayBuffer())), seen: timeOf(saved) };
}

/** @type {import('../components/data.js').SavedReads} */
export const savedReads = {
  save: source => save(source).catch(ignore),
  find: url => find(url).catch(ignore),
  remove: url =>
    ownStore()
      .then(x => x.cache.delete(url))
      .catch(ignore)
};

/**
 * Deletes what was saved for a sign-in.
 * @param {string} token
 */
export const deleteSavedReads = token =>
  nameOf(token)
    .then(x => caches.delete(x))
    .catch(ignore);
