// Signs in and out, and sends passwords. A visitor's first view does not need this.
import { forget, headers, holder, keep } from './account.js';
import { bodyOf } from './phrases.js';

const hour = 3600000;

/** Forgets the token here, and revokes it. */
export async function signOut() {
  const was = holder();
  forget();
  // `touchline-signed-out` also follows a session that has merely expired.
  dispatchEvent(new Event('touchline-sign-out-chosen'));
  if (!was?.id) return;
  const of = encodeURIComponent(was.account);
  await fetch(`/v1/accounts/${of}/tokens/${was.id}`, {
    method: 'DELETE',
    headers: { Authorization: 'Bearer ' + was.token }
  }).catch(() => {
    // The token is already forgotten here, and it will expire.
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
  if (!reply.ok)
    throw Object.assign(new Error(answer.detail, { cause: reply.status }), {
      needsCode: reply.status === 401 && answer.field === 'code'
    });
  return answer;
}

/**
 * Gets a token for a password. Throws an Error with a sentence. If a second factor is missing or
 * incorrect, the error has `needsCode`, and `withCode(code)` tries again.
 * @param {string} user An email address or a user name.
 * @returns {Promise<{account: string, name: string}[]>} Empty once signed in. Otherwise the password
 *   fits these accounts, and the person must choose one.
 */
export async function signIn(user, password, stays = holder()?.account === user && holder()?.stays, code = '') {
  const forHours = async hours => {
    const body = { password, lifetime_ms: hours * hour, ...(code && { code }) };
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
    if (why.needsCode) why.withCode = typed => signIn(user, password, stays, typed);
    throw why;
  });
  if (answer.token) keep(answer.account, answer.token, answer.id, stays);
  return answer.choices ?? [];
}
