// The buttons below a list that has several pages.
import { action } from '../components/controls.js';
import { div } from '../components/elements.js';

/**
 * @param {{state: {after: string[]}, setState: (state: {after: string[]}) => void}} list Its `after` has the cursors that
 *   led to the current page.
 * @param {string | null} next
 */
export function pageButtons(list, next) {
  const { after } = list.state;
  if (!next && !after.length) return null;
  return div(
    { class: 'toolbar pages' },
    after.length > 0 && action('Previous page', () => list.setState({ after: after.slice(0, -1) })),
    next && action('Next page', () => list.setState({ after: [...after, next] }))
  );
}
