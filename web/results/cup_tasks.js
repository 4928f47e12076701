// What a cup adds to the list "Needs attention".
import { linkButton } from '../components/pieces.js';
import { stageName } from '../shared/cup_words.js';
import { readCup } from '../shared/league_data.js';
import { toLeague } from '../shared/route.js';
import { today } from '../signed_in/weeks.js';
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

/**
 * On the day of a tournament, the way to its score entry.
 * @param {import('../signed_in/league_season.js').DivisionView} competition
 */
export function tournamentTask({ where, name, entry: { list } }) {
  if (list.complete || list.cup?.format.tournament?.date !== today()) return null;
  const link = linkButton(texts.scores.title, toLeague(where, 'pitches'), 'main');
  return task(`tournament/${where.league}`, name, texts.scores.isToday, link);
}
