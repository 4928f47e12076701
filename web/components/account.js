// Who uses the page: a token in no cookie, kept until the tab is closed, or on the device for
// whoever asks for that.
import { bodyOf } from './phrases.js';

const key = 'touchline.token';
const hour = 3600000;
let now = null;

try {
  now = JSON.parse(sessionStorage.getItem(key) ?? localStorage.getItem(key) ?? 'null');
} catch {
  now = null;
}

/** {account, token, id, stays}, or null. */
export const holder = () => now;

/** Whether the page runs from the home screen, where closing it would end a temporary sign-in. */
export const isInstalled = () => matchMedia('(display-mode: standalone)').matches;

/** `id` is what the token is revoked by, when it is known. */
export function keep(account, token, id = null, stays = false) {
  forget();
  now = { account, token, id, stays };
  try {
    (stays ? localStorage : sessionStorage).setItem(key, JSON.stringify(now));
  } catch {
    // Then it lasts until the page is loaded again.
  }
  // What waited for this account can go.
  dispatchEvent(new Event('touchline-signed-in'));
}

export function forget() {
  const was = JSON.stringify(now);
  const detail = now?.token;
  now = null;
  if (detail) dispatchEvent(new CustomEvent('touchline-signed-out', { detail }));
  try {
    sessionStorage.removeItem(key);
    // Another tab may have signed in since.
    if (localStorage.getItem(key) === was) localStorage.removeItem(key);
  } catch {
    // Nothing was kept.
  }
}

/** @returns {Record<string, string>} */
export const headers = () => (now ? { Authorization: 'Bearer ' + now.token } : {});

/** Forgets the token here, and revokes it. */
export async function signOut() {
  const was = now;
  forget();
  if (!was?.id) return;
  const of = encodeURIComponent(was.account);
  await fetch(`/v1/accounts/${of}/tokens/${was.id}`, {
    method: 'DELETE',
    headers: { Authorization: 'Bearer ' + was.token }
  }).catch(() => {
    // Nobody has it any more, and it ends by itself.
  });
}

/** Posts passwords and codes, which nothing else may see. Throws an Error with a sentence. */
export async function postSecret(path, body, method = 'POST') {
  const reply = await fetch(path, {
    method,
    headers: { 'Content-Type': 'application/json', ...headers() },
    body: JSON.stringify(body)
  });
  const answer = await bodyOf(reply);
  if (!reply.ok) throw new Error(answer.detail, { cause: reply.status });
  return answer;
}

/**
 * Gets a token for a password. Throws an Error with a sentence.
 * @param {string} user An email address or a user name.
 * @returns {Promise<{account: string, name: string}[]>} Empty once signed in. Otherwise the password
 *   fits these accounts, and the person must choose one.
 */
export async function signIn(user, password, stays = now?.account === user && now.stays) {
  const forHours = async hours => {
    const body = { password, lifetime_ms: hours * hour };
    try {
      return await postSecret('/v1/tokens', { user, ...body });
    } catch (/** @type {any} */ why) {
      // During an upgrade a node of the last release may answer, which takes only user names.
      if (why.cause !== 404 || user.includes('@')) throw why;
      return postSecret(`/v1/accounts/${encodeURIComponent(user.trim().toLowerCase())}/tokens`, body);
    }
  };
  const answer = await forHours(stays ? 30 * 24 : 12).catch(why => {
    // Such a node may also grant no more than an hour.
    if (why.cause === 422) return forHours(1);
    throw why;
  });
  if (answer.token) keep(answer.account, answer.token, answer.id, stays);
  return answer.choices ?? [];
}
