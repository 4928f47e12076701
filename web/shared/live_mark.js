// Marks a live score as not final.
import { badge } from '../components/pieces.js';
import { lastWhistle } from './live_entries.js';
import { texts } from './texts/live.js';

/** @param {Api.LiveScore} live */
export const liveMark = live => badge(texts.marks[lastWhistle(live.entries)?.kind ?? ''] ?? texts.live, 'bad');

/**
 * The mark, or else its children. A list loads this on demand, and shows no live score without it.
 * @param {{live: Api.LiveScore, children?: any}} properties
 */
export const LivePart = ({ live, children }) => children ?? [liveMark(live), ' '];
