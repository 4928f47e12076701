// Shows who is signed in, with a button to sign out.
import { button, div, p, strong } from './elements.js';
import { holder } from './account.js';
import { signOut } from './credentials.js';
import { clear, read } from './data.js';
import { texts } from './language.js';
import './texts/account.js';

/** @param {any[]} more Is shown above the button. */
export function accountCard(...more) {
  const words = texts.account;
  const { account, stays } = /** @type {import('./account.js').Holder} */ (holder());
  const name = read(`/v1/accounts/${encodeURIComponent(account)}`).data?.name;
  const leave = () => {
    signOut();
    clear();
  };
  return div(
    { class: 'card' },
    p({}, words.signedIn, strong({}, name || account), '.'),
    name && p({ class: 'quiet' }, words.userName(account)),
    p({ class: 'quiet' }, stays ? words.stays : words.token),
    ...more,
    button({ type: 'button', class: 'button', onClick: leave }, words.signOut)
  );
}
