// Saves the answers that the page has read, to show them without a connection.
//
// Visitors share one cache. Each sign-in has its own, which is deleted on signing out and is
// encrypted with the token. It is therefore unreadable once the token has gone, even if the page had
// no chance to delete it, as when the tab of a temporary sign-in is closed.
import { holder } from '../components/account.js';
import { pyramidOf } from '../shared/route.js';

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
/** The operator's data, anything about credentials, and lists of people that no league's edition covers. */
const neverSaved =
  /^\/v1\/(cluster|flows|mail|search|accounts(\?global|$))|\/(tokens|invitations|links|usage|sign-ups|entries|open-entry-forms|contacts|live-scores)(\/|\?|$)|[?&]key=/u;

/** Marks an answer whose edition is not certain. It serves until the next check. See editions.js. */
export const provisional = 'provisional';

/** @typedef {{name: string, cache: Cache, key: CryptoKey | null}} Store */

/** @type {{token: string | undefined, store: Promise<Store>} | null} */
let current = null;
/** @type {WeakMap<object, number>} When each answer was last saved. */
let savedAt = new WeakMap();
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

/**
 * The key of the league that an answer is about; empty if it is about the whole server.
 * @param {string} url
 */
function leagueIn(url) {
  const { pathname, searchParams } = new URL(url, location.origin);
  const [, key = ''] =
    /^\/v1\/(?:leagues|pyramids)\/([^/]+)/u.exec(pathname) ?? /^\/v1\/accounts\/([^/]+)%2F/u.exec(pathname) ?? [];
  return pyramidOf(decodeURIComponent(key) || searchParams.get('pyramid') || '');
}

/**
 * @param {import('../components/data.js').Source} source
 * @param {(league: string) => Promise<string | null>} editionOf
 */
async function save({ url, data, seen, token, isOutrun }, editionOf) {
  if (neverSaved.test(url) || isOutrun || token !== holder()?.token) return;
  const last = savedAt.get(data);
  if (last && Math.abs(seen - last) < resaveMs) return;
  savedAt.set(data, seen);
  const { cache, key } = await ownStore();
  const league = leagueIn(url);
  const edition = league && (await editionOf(league));
  if (edition === null) return;
  const body = await seal(key, JSON.stringify(data));
  const headers = { 'Saved-At': String(seen), 'Saved-Bytes': String(body.size), 'Saved-Edition': edition };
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

/**
 * @param {(league: string) => Promise<string | null>} editionOf
 * @returns {import('../components/data.js').SavedReads}
 */
export const savedReadsWith = editionOf => ({
  save: source => save(source, editionOf).catch(ignore),
  find: url => find(url).catch(ignore),
  remove: url =>
    ownStore()
      .then(x => x.cache.delete(url))
      .catch(ignore)
});

/** Has every answer saved again when it next arrives, even if it is unchanged. */
export function forgetSaveTimes() {
  savedAt = new WeakMap();
}

/**
 * The caches that this user reads, with their own first.
 * @param {boolean} [withOthers] Adds those of other sign-ins.
 */
async function openCaches(withOthers) {
  const own = await ownStore();
  const isWanted = name => name !== own.name && (withOthers ? name.startsWith(prefix) : name === publicName);
  return [own.cache, ...(await Promise.all((await caches.keys()).filter(isWanted).map(x => caches.open(x))))];
}

/** The leagues that have saved answers, with the most recently saved first. */
export const savedLeagues = () =>
  openCaches()
    .then(all => Promise.all(all.map(async cache => (await cache.keys()).map(x => leagueIn(x.url)).reverse())))
    .then(lists => lists.flat().filter(Boolean))
    .catch(() => []);

/**
 * @param {Cache} cache
 * @param {string} league
 * @param {string[]} kept The editions whose answers stay.
 * @returns {Promise<string[]>} The editions of the deleted answers. Earlier releases saved none.
 */
async function dropFrom(cache, league, kept) {
  const requests = await cache.keys();
  const dropped = [];
  for (const request of requests.filter(x => leagueIn(x.url) === league)) {
    const saved = await cache.match(request);
    const edition = saved?.headers.get('Saved-Edition') ?? '';
    if (!saved || kept.includes(edition)) continue;
    await cache.delete(request);
    dropped.push(edition);
  }
  // The list of all leagues may show this one, which may now be private.
  if (dropped.some(x => x !== provisional))
    for (const request of requests.filter(x => x.url.includes('/v1/leagues') && !leagueIn(x.url)))
      await cache.delete(request);
  return dropped;
}

/**
 * Deletes a league's answers.
 * @param {string} league
 * @param {{kept?: string[], withOthers?: boolean}} options As for `dropFrom` and `openCaches`.
 * @returns {Promise<string[]>} The editions of the answers that this user has lost.
 */
export const dropLeague = (league, { kept = [], withOthers = false } = {}) =>
  openCaches(withOthers)
    .then(all => Promise.all(all.map(x => dropFrom(x, league, kept))))
    .then(([own]) => own)
    .catch(() => []);

/**
 * Deletes what was saved for a sign-in.
 * @param {string} token
 */
export const deleteSavedReads = token =>
  nameOf(token)
    .then(x => caches.delete(x))
    .catch(ignore);
