// Asks before a change to a cup cancels later matches.
import { buttonRow } from '../components/controls.js';
import { button, div, p, strong } from '../components/elements.js';
import { texts } from './texts/office.js';

/** @param {Element | null} element On a phone it may have opened below the screen. */
const reveal = element => element?.scrollIntoView({ block: 'nearest' });

/**
 * @param {object} properties
 * @param {string} properties.sentence The server's list of the consequences.
 * @param {() => void} properties.confirm
 * @param {() => void} properties.cancel
 * @param {boolean} [properties.isRevealed] False leaves the page where it is scrolled to.
 */
export const Consequences = ({ sentence, confirm, cancel, isRevealed = true }) =>
  div(
    { class: 'consequences', role: 'alert', ref: isRevealed ? reveal : undefined },
    strong({}, texts.consequences.title),
    p({}, sentence),
    buttonRow(
      button({ type: 'button', class: 'button main', onClick: confirm }, texts.consequences.confirm),
      button({ type: 'button', class: 'button', onClick: cancel }, texts.consequences.cancel)
    )
  );
