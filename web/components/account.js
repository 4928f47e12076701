// Who uses the page: a token in no cookie, kept until the tab is closed, or on the device for
// whoever asks for that.

const key = 'touchline.token';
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
