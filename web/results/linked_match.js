// The match that a link names with "?match=N", as the emails to the league do.
import { Component } from '../components/elements.js';
import { matchKey } from '../fixtures/league_matches.js';

/**
 * The key of that match; empty if the address names none.
 * @param {import('../shared/route.js').Where} where
 */
export const linkedKey = ({ league, query }) => (query.has('match') ? matchKey(league, query.get('match')) : '');

/**
 * Brings the linked match into view, once: its first task, or its row if it has no task. Draw it
 * only when the tasks have loaded.
 */
export class RevealLinked extends Component {
  componentDidMount() {
    // A page that has just been opened scrolls to its top after it is drawn.
    this.frame = requestAnimationFrame(() => {
      const target = /** @type {HTMLElement | null} */ (
        document.querySelector('.task.linked') ?? document.querySelector('.entry.linked')
      );
      target?.focus({ preventScroll: true });
      target?.scrollIntoView({ block: 'center' });
    });
  }

  componentWillUnmount() {
    cancelAnimationFrame(this.frame ?? 0);
  }

  render() {
    return null;
  }
}
