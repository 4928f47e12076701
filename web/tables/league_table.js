// The table itself: on its page, and within other web sites.
import {
  a,
  caption,
  classes,
  Component,
  div,
  el,
  span,
  table,
  td,
  th,
  thead,
  tr,
  unseen
} from '../components/elements.js';
import { texts } from '../components/language.js';
import { crest, formMarks, movement } from '../shared/league_pieces.js';
import { toLeague } from '../shared/route.js';
import { footnoteMarks, tableNotes } from './table_notes.js';
import { positionText, prizesOf } from '../shared/table_positions.js';
import { signed } from '../shared/words.js';

/**
 * How many places each team moved since before the round that is being played.
 * @param {Api.Positions | undefined} positions
 */
function movements(positions) {
  const out = new Map();
  for (const x of positions?.teams ?? []) {
    const n = x.positions.length;
    out.set(x.team, n > 1 ? x.positions[n - 2] - x.positions[n - 1] : 0);
  }
  return out;
}

const isCalm = () => matchMedia('(prefers-reduced-motion: reduce)').matches;

/** Rows that change their places are seen to do so. */
class MovingRows extends Component {
  getSnapshotBeforeUpdate() {
    if (isCalm() || !this.body) return null;
    const places = new Map();
    for (const row of this.body.rows) places.set(row.dataset.team, { top: row.offsetTop, points: row.dataset.points });
    return places;
  }

  componentDidUpdate(_, __, places) {
    if (!places || !this.body) return;
    for (const row of this.body.rows) {
      const old = places.get(row.dataset.team);
      if (!old) continue;
      if (old.top !== row.offsetTop)
        row.animate([{ transform: `translateY(${old.top - row.offsetTop}px)` }, { transform: 'none' }], {
          duration: 450,
          easing: 'cubic-bezier(.2,.8,.2,1)'
        });
      if (old.points !== row.dataset.points)
        row.animate([{ backgroundColor: 'var(--accent-soft)' }, { backgroundColor: 'transparent' }], {
          duration: 1600
        });
    }
  }

  render({ rows }) {
    return el(
      'tbody',
      {
        ref: x => {
          this.body = x;
        }
      },
      rows
    );
  }
}

/** @typedef {[string, string, (row: Api.Standing) => any]} NumberColumn */

/**
 * The columns between the team and its form: [name in texts.table.columns, class, value of a row].
 * Those for shoot-outs and bonuses appear only in divisions that have them.
 * @param {Api.LeagueTable} table
 */
function numberColumns({ rows, points }) {
  const hasShootOuts = points?.shootout_win > 0;
  /** @param {Api.Standing} x */
  const plainDraws = x => x.drawn - (x.shootouts_won ?? 0) - (x.shootouts_lost ?? 0);
  /** @type {(NumberColumn | false)[]} */
  const all = [
    ['played', 'n', x => x.played],
    ['won', 'n record', x => x.won],
    hasShootOuts && ['shootOutsWon', 'n', x => x.shootouts_won],
    hasShootOuts && ['shootOutsLost', 'n', x => x.shootouts_lost],
    (!hasShootOuts || rows.some(plainDraws)) && ['drawn', 'n record', plainDraws],
    ['lost', 'n record', x => x.lost],
    ['goalsFor', 'n widest', x => x.goals_for],
    ['goalsAgainst', 'n widest', x => x.goals_against],
    ['difference', 'n', x => signed(x.goals_for - x.goals_against)],
    points?.bonuses?.length > 0 && ['bonus', 'n', x => x.bonus_points],
    ['points', 'n points', x => (x.points < 0 ? signed(x.points) : x.points)]
  ];
  return all.filter(x => x !== false);
}

/** @param {Api.Standing} row */
const tableRow = (where, row, { columns, position, zone, zoneName, mark, form, moved, isPlain }) =>
  tr(
    {
      key: row.team,
      'data-team': row.team,
      'data-points': `${row.played}/${row.points}`,
      class: zone ? 'zone ' + zone : ''
    },
    td({ class: 'place' }, span({ class: 'place-number' }, position), zone && unseen(`, ${zoneName(zone)}`)),
    !isPlain && td({ class: 'moved' }, movement(moved)),
    th(
      { scope: 'row', class: 'team' },
      a(
        { href: toLeague(where, 'team', row.team) },
        crest(row.team, row.name),
        span(
          { class: 'team-name' },
          span({ class: 'long' }, row.name),
          mark && span({ class: 'footnote-mark' }, unseen(texts.table.notes.see), mark)
        )
      )
    ),
    ...columns.map(([name, kind, value]) => td({ key: name, class: kind }, value(row))),
    !isPlain && td({ class: 'form-cell' }, formMarks(form))
  );

/**
 * A column's heading.
 * @param {string[]} names Its abbreviation and its full name.
 */
export const column = ([name, whole], kind) => th({ scope: 'col', class: kind }, el('abbr', { title: whole }, name));

/** Position, movement, team and form. */
const otherColumns = 4;

const groupHeading = (name, columns) =>
  tr(
    { key: '/' + name, class: 'table-section' },
    th({ scope: 'rowgroup', colspan: columns.length + otherColumns }, texts.table.section(name))
  );

/**
 * The rows of a table, what their colours mean, and its footnotes.
 * @param {{where: any, data: Api.LeagueTable, season?: Api.FixtureList, stats?: Api.LeagueStats,
 *   positions?: Api.Positions, correct?: Function, isPlain?: boolean}} known
 *   `data` is the table, `season` the fixture list with the rules. `correct` is `actualMoves`, for
 *   pages that show past seasons. `isPlain` leaves out movement and form.
 */
export function leagueTable({ where, data, season, stats, positions, correct, isPlain }) {
  const { rows, league_name, results, fixtures: all } = data;
  const words = texts.table;
  const forms = new Map((stats?.teams ?? []).map(x => [x.team, x.form]));
  const moved = movements(positions);
  const marks = footnoteMarks(rows);
  const byPosition = new Map(rows.map(x => [x.team, prizesOf(data, x, season).certain[0]]));
  const { zones, stayed } = correct?.(where, byPosition) ?? { zones: byPosition, stayed: [] };
  const zoneName = x => words.zones[x === 'champion' && !data.complete ? 'leader' : x];
  const columns = numberColumns(data);
  const round = positions?.rounds?.at(-1);
  const rowsOf = group =>
    rows
      .filter(x => x.group === group)
      .map(x =>
        tableRow(where, x, {
          columns,
          position: positionText(data, x),
          zone: zones.get(x.team),
          zoneName,
          mark: marks.get(x.team),
          form: forms.get(x.team) ?? '',
          moved: moved.get(x.team) ?? 0,
          isPlain
        })
      );
  const hasExtras = columns.some(([name]) => name === 'bonus' || name === 'shootOutsWon');
  const legend = [
    ...[...new Set(zones.values())]
      .filter(Boolean)
      .map(x => span({ key: x }, span({ class: 'swatch ' + x }), zoneName(x))),
    round &&
      span(
        { class: 'legend-note', key: 'since' },
        round.name ? words.since(texts.round(round.name)) : words.sinceLatest
      )
  ].filter(Boolean);
  return [
    table(
      { class: classes('league-table', hasExtras && 'crowded'), key: 'table' },
      caption({ class: 'unseen' }, words.caption(league_name, where.season, results, all)),
      thead(
        {},
        tr(
          {},
          column(['#', words.position], 'place'),
          !isPlain && th({ scope: 'col', class: 'moved' }, unseen(words.movement)),
          th({ scope: 'col', class: 'team' }, words.team),
          ...columns.map(([name, kind]) => column(words.columns[name], kind)),
          !isPlain && th({ scope: 'col', class: 'form-cell' }, words.form)
        )
      ),
      ...[...new Set(rows.map(x => x.group))].map(group =>
        el(MovingRows, {
          key: group,
          rows: [...(group ? [groupHeading(group, columns)] : []), ...rowsOf(group)]
        })
      )
    ),
    legend.length > 0 && div({ class: 'legend', key: 'legend' }, ...legend),
    tableNotes({ where, data, season, stayed })
  ];
}
