// The browser's offer to put the page on the home screen.
import { redraw } from '../components/data.js';

/** @type {any} Only Chromium makes this offer. It can be used once. */
let offer = null;

/** An iPad calls itself a Mac. */
export const isIos = () => /iPhone|iPad|Macintosh/u.test(navigator.userAgent) && navigator.maxTouchPoints > 0;

export const canInstall = () => offer !== null;

export function install() {
  offer?.prompt();
  offer = null;
  redraw();
}

addEventListener('beforeinstallprompt', event => {
  // The account page has a button for it, so the browser need not interrupt a visitor.
  event.preventDefault();
  offer = event;
  redraw();
});
