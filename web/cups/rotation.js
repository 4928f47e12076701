// Shows as many cards as fit in its height, and the next ones at each turn.
import { Component, div, p } from '../components/elements.js';
import { texts } from '../components/language.js';
import '../texts/cup.js';

/** A card that is higher than the view moves on by this part of the view, so that no line is only shown cut. */
const stepInCard = 0.8;

/**
 * The offset at which each page starts.
 * @param {{top: number, bottom: number}[]} cards From top to bottom.
 * @param {number} height
 */
function pageStarts(cards, height) {
  const starts = [0];
  let start = 0;
  for (const { top, bottom } of cards)
    while (bottom > start + height + 1) {
      start = top > start ? top : start + height * stepInCard;
      starts.push(start);
    }
  return starts;
}

/** @typedef {{turn: number, kind: string, children?: any}} RotationProperties */

/**
 * Its children are the cards. `turn` counts up.
 * @extends {Component<RotationProperties>}
 */
export class Rotation extends Component {
  state = { pages: 1 };

  /** @type {{current: HTMLElement | null}} */
  view = { current: null };

  resizes = new ResizeObserver(() => this.componentDidUpdate());

  componentDidMount() {
    if (this.view.current) this.resizes.observe(this.view.current);
  }

  componentWillUnmount() {
    this.resizes.disconnect();
  }

  componentDidUpdate() {
    const view = this.view.current;
    if (!view?.clientHeight) return;
    const height = view.clientHeight;
    const list = /** @type {HTMLElement} */ (view.firstElementChild);
    const cards = /** @type {HTMLElement[]} */ ([...list.children]).map(card => ({
      card,
      top: card.offsetTop,
      bottom: card.offsetTop + card.offsetHeight
    }));
    const starts = pageStarts(cards, height);
    const start = starts[this.props.turn % starts.length];
    list.style.top = `${-start}px`;
    for (const { card, top, bottom } of cards)
      card.style.visibility = bottom > start && (top <= start || bottom <= start + height + 1) ? '' : 'hidden';
    if (starts.length !== this.state.pages) this.setState({ pages: starts.length });
  }

  /** @param {this['props']} properties */
  render({ turn, kind, children }, { pages }) {
    return div(
      { class: `rotation ${kind}` },
      div({ class: 'rotation-view', ref: this.view }, div({ class: 'rotation-cards' }, children)),
      p({ class: 'rotation-page' }, pages > 1 && texts.cup.screen.page((turn % pages) + 1, pages))
    );
  }
}
