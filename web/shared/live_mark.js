// Marks a live score as not final.
import { badge } from '../components/pieces.js';
import { liveText } from './match_list.js';

/** @param {Api.LiveScore} live */
export const liveMark = live => badge(liveText(live), 'bad');
