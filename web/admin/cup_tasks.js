// What a cup adds to the list "Needs attention".
import { linkButton } from '../components/pieces.js';
import { stageName } from '../cup/cup_words.js';
import { readCup } from '../league_data.js';
import { dueDraw, toCupAdmin } from './cup_data.js';
import { task } from './tasks.js';
import { texts } from './texts/cups.js';

/**
 * The task of drawing a cup's next round, once all of its teams are known.
 * @param {import('./league_season.js').DivisionView} competition
 */
export function drawTask({ where, name, entry }) {
  const cup = entry.list.complete ? null : readCup(where).data;
  const stage = cup && dueDraw(cup);
  if (!stage) return null;
  const link = linkButton(texts.makeDraw, toCupAdmin(where), 'main');
  return task(`draw/${where.league}`, name, texts.readyToDraw(stageName(stage)), link);
}
