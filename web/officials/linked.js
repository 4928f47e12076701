// The item that a link in an email is about. It is shown first on its page, and gets the focus.
import { Component, div } from '../components/elements.js';
import { texts } from './texts/club.js';

/** Its children are the item's cards. */
export class Linked extends Component {
  /** @type {HTMLElement | null} */
  element = null;

  componentDidMount() {
    // After the frame has moved the focus to the heading of a new page.
    requestAnimationFrame(() => {
      this.element?.focus({ preventScroll: true });
      this.element?.scrollIntoView({ block: 'start' });
    });
  }

  render({ children }) {
    const ref = element => void (this.element = element);
    return div({ class: 'linked', tabindex: '-1', role: 'group', 'aria-label': texts.linked.title, ref }, children);
  }
}

/**
 * The match that `?match=N` names; undefined if it is not among `items`.
 * @template {{where: {league: string}, match: Api.Fixture}} T
 * @param {import('../shared/route.js').Where} where
 * @param {T[]} items
 */
export const linkedMatch = (where, items) =>
  items.find(x => x.where.league === where.league && String(x.match.number) === where.query.get('match'));
