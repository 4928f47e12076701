// A short league table beside This week, which changes as results are typed.
import { read } from '../components/data.js';
import { a, section, table, tbody, td, th, thead, tr } from '../components/elements.js';
import { crest } from '../shared/league_pieces.js';
import { leaguePath, toLeague } from '../shared/route.js';
import { positionText } from '../shared/table_positions.js';
import { texts } from '../fixtures/texts/matches.js';

/** @import { DivisionView } from '../signed_in/league_season.js' */

const words = texts.week;

/**
 * The table of the division whose results are being typed.
 * @param {{division: DivisionView}} properties
 */
export function SmallTable({ division }) {
  const known = division.isCup ? null : read(`${leaguePath(division.where)}table`).data;
  if (!known?.rows.length) return null;
  return section(
    { class: 'card flush small-table', 'aria-label': words.table },
    table(
      {},
      thead(
        {},
        tr(
          {},
          th({ scope: 'col', class: 'n' }, '#'),
          th({ scope: 'col' }, division.name),
          th({ scope: 'col', class: 'n' }, words.played),
          th({ scope: 'col', class: 'n' }, words.points)
        )
      ),
      tbody(
        {},
        ...known.rows.map(x =>
          tr(
            { key: x.team },
            td({ class: 'n' }, positionText(known, x)),
            th({ scope: 'row' }, crest(x.team, x.name, 18), ' ', x.name),
            td({ class: 'n' }, x.played),
            td({ class: 'n points' }, x.points)
          )
        )
      )
    ),
    a({ class: 'more', href: toLeague(division.where, 'table') }, words.toTable)
  );
}
