// Asks before a change to a cup cancels later matches.
import { buttonRow } from '../components/controls.js';
import { button, div, li, p, strong, ul } from '../components/elements.js';
import { phraseText } from '../components/phrases.js';
import { texts } from './texts/office.js';

/** @param {Element | null} element On a phone it may have opened below the screen. */
export const reveal = element => element?.scrollIntoView({ block: 'nearest' });

/** @type {(joined: any) => string[]} The sentences that the server has joined into one phrase. */
const sentencesOf = joined =>
  joined.code === 'season.two-sentences'
    ? [joined.parameters.first, joined.parameters.second].flatMap(sentencesOf)
    : [phraseText(joined)];

/**
 * The server's request for a confirmation, with each consequence on a line of its own.
 * @param {import('../components/phrase_format.js').Phrase} phrase
 */
export function consequenceLines(phrase) {
  const consequences = ['', ...sentencesOf(phrase.parameters?.consequences), ''].join('\n');
  return phraseText({ ...phrase, parameters: { ...phrase.parameters, consequences } });
}

/** @param {string} text */
function listOf(text) {
  const [lead, ...lines] = text.split('\n');
  const last = lines.pop();
  return [p({}, lead), lines.length > 0 && ul({}, ...lines.map(x => li({}, x))), last && p({}, last)];
}

/**
 * @param {object} properties
 * @param {string} properties.sentence The consequences, as `consequenceLines` writes them.
 * @param {() => void} properties.confirm
 * @param {() => void} properties.cancel
 * @param {boolean} [properties.isRevealed] False leaves the page where it is scrolled to.
 */
export const Consequences = ({ sentence, confirm, cancel, isRevealed = true }) =>
  div(
    { class: 'consequences', role: 'alert', ref: isRevealed ? reveal : undefined },
    strong({}, texts.consequences.title),
    listOf(sentence),
    buttonRow(
      button({ type: 'button', class: 'button main', onClick: confirm }, texts.consequences.confirm),
      button({ type: 'button', class: 'button', onClick: cancel }, texts.consequences.cancel)
    )
  );
