// What a cup adds to the list "Needs attention".
import { linkButton } from '../components/pieces.js';
import { stageName } from '../shared/cup_words.js';
import { readCup } from '../shared/league_data.js';
import { dueDraw, toCupAdmin } from '../cups/admin/cup_data.js';
import { task } from './tasks.js';
import { texts } from '../cups/admin/texts/cups.js';

/**
 * The task of drawing a cup's next round, once all of its teams are known.
 * @param {import('../signed_in/league_season.js').DivisionView} competition
 */
export function drawTask({ where, name, entry }) {
  const cup = entry.list.complete ? null : readCup(where).data;
  const stage = cup && dueDraw(cup);
  if (!stage) return null;
  const link = linkButton(texts.makeDraw, toCupAdmin(where), 'main');
  return task(`draw/${where.league}`, name, texts.readyToDraw(stageName(stage)), link);
}
