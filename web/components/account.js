// Who uses the page: a token in no cookie, kept until the tab is closed, or on the device for
// whoever asks for that.

const key = 'touchline.token';

/** @typedef {{account: string, token: string, id: string | null, stays: boolean}} Holder */

/** @type {Holder | null} */
let now = null;

try {
  now = JSON.parse(sessionStorage.getItem(key) ?? localStorage.getItem(key) ?? 'null');
} catch {
  now = null;
}

/** The signed-in account and its token, or null. */
export const holder = () => now;

/** Whether the page runs from the home screen, where closing it would end a temporary sign-in. */
export const isInstalled = () => matchMedia('(display-mode: standalone)').matches;

/**
 * @param {string} account
 * @param {string} token
 * @param {string | null} id Identifies the token for revoking it. Null if it is not known.
 */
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
