// Saves a response as a file. A plain link to the server would not send the token.
import { headers } from '../components/account.js';
import { bodyOf } from '../components/phrases.js';
import { texts } from './texts/shared.js';

/** Has no timeout, because a large league takes minutes. Throws an Error with a sentence. */
export async function transfer(path, options, read) {
  const interrupted = () => Promise.reject(new Error(texts.interrupted));
  const reply = await fetch(path, { ...options, headers: headers() }).catch(interrupted);
  if (!reply.ok) throw new Error((await bodyOf(reply)).detail);
  return read(reply).catch(interrupted);
}

/**
 * @param {string} name
 * @param {Blob} content
 */
export function saveFile(name, content) {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(content);
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 60000);
}
