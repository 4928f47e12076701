// Containers for figures: a tile for one, and a scrolling area for a wide table.
import { classes, div, span, strong } from './elements.js';

export const tile = (name, value, beside, kind) =>
  div(
    { class: classes('tile', kind) },
    span({ class: 'tile-name' }, name),
    strong({ class: 'tile-value' }, value),
    span({ class: 'tile-beside' }, beside ?? '\u00a0')
  );

/** Something that is wider than a phone may be scrolled sideways, by keyboard as well. */
export const scroller = (name, ...children) =>
  div({ class: 'scroller', role: 'region', 'aria-label': name, tabindex: '0' }, ...children);
