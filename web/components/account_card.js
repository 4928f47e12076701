// Shows who is signed in, with a button to sign out.
import { button, div, p, strong } from './elements.js';
import { holder } from './account.js';
import { signOut } from './credentials.js';
import { clear } from './data.js';
import { texts } from './language.js';

/** @param {any[]} more Is shown above the button. */
export function accountCard(...more) {
  const words = texts.account;
  const { account, stays } = holder();
  const leave = () => {
    signOut();
    clear();
  };
  return div(
    { class: 'card' },
    p({}, words.signedIn, strong({}, account), '.'),
    p({ class: 'quiet' }, stays ? words.stays : words.token),
    ...more,
    button({ type: 'button', class: 'button', onClick: leave }, words.signOut)
  );
}
