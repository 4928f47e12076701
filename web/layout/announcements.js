// Tells users of screen readers about new results.
import { read } from '../components/data.js';
import { div } from '../components/elements.js';
import { texts } from '../components/language.js';
import { isCup } from '../shared/league_data.js';
import { leaguePath } from '../shared/route.js';
import { tiedWith } from '../shared/table_positions.js';

const quietMs = 8000;
const last = { words: '', at: 0, results: 0, key: '' };

/** @param {import('../shared/route.js').Competition} where */
function update(where) {
  const table = read(`${leaguePath(where)}table`).data;
  if (!table?.rows.length || isCup(where)) return;
  const key = where.league + '/' + where.season;
  if (last.key !== key) {
    Object.assign(last, { key, results: table.results, at: Date.now(), words: '' });
  } else if (table.results !== last.results && Date.now() - last.at > quietMs) {
    const first = table.rows[0];
    const leaders = tiedWith(table, first).map(x => x.name);
    const count = Math.max(1, table.results - last.results);
    const words = texts.frame.news(count, leaders.join(', '), first.points);
    Object.assign(last, { words, results: table.results, at: Date.now() });
  }
}

/** @param {{where: import('../shared/route.js').Where}} properties */
export function Announcements({ where }) {
  if (where.season) update(where);
  return div({ class: 'unseen', 'aria-live': 'polite', role: 'status' }, last.words);
}
