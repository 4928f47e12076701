// The table itself: on its page, and within other web sites.
import {
  a,
  caption,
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
} from './components/elements.js';
import { texts } from './components/language.js';
import { crest, formMarks, movement } from './league_pieces.js';
import { toLeague } from './route.js';
import { shortName, signed } from './words.js';

/** Which places lead somewhere: by the season's own rules. */
function zoneOf(position, teams, rules) {
  if (!rules) return null;
  const { promoted = 0, play_offs = 0, relegated = 0 } = rules;
  if (position <= promoted) return 'promoted';
  if (position <= promoted + play_offs) return 'play-offs';
  if (position > teams - relegated) return 'relegated';
  return position === 1 ? 'champion' : null;
}

/** How many places each team moved since before the round that is being played. */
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
    for (const row of this.body.rows)
      places.set(row.dataset.team, { top: row.offsetTop, points: row.dataset.points });
    return places;
  }

  componentDidUpdate(_, __, places) {
    if (!places || !this.body) return;
    for (const row of this.body.rows) {
      const old = places.get(row.dataset.team);
      if (!old) continue;
      if (old.top !== row.offsetTop)
        row.animate(
          [{ transform: `translateY(${old.top - row.offsetTop}px)` }, { transform: 'none' }],
          { duration: 450, easing: 'cubic-bezier(.2,.8,.2,1)' }
        );
      if (old.points !== row.dataset.points)
        row.animate([{ backgroundColor: 'var(--flash)' }, { backgroundColor: 'transparent' }], {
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

function tableRow(where, row, zone, form, moved) {
  return tr(
    {
      key: row.team,
      'data-team': row.team,
      'data-points': `${row.played}/${row.points}`,
      class: zone ? 'zone ' + zone : ''
    },
    td(
      { class: 'place' },
      span({ class: 'place-number' }, row.position),
      zone && unseen(`, ${texts.table.zones[zone]}`)
    ),
    td({ class: 'moved' }, movement(moved)),
    th(
      { scope: 'row', class: 'team' },
      a(
        { href: toLeague(where, 'team', row.team) },
        crest(row.team, row.name),
        span(
          { class: 'team-name' },
          span({ class: 'long' }, row.name),
          span({ class: 'short' }, shortName(row.name)),
          row.deducted > 0 &&
            span({ class: 'deducted' }, ` −${row.deducted}`, unseen(texts.table.deducted))
        )
      ),
      span({ class: 'form-below' }, formMarks(form))
    ),
    td({ class: 'n' }, row.played),
    td({ class: 'n wide' }, row.won),
    td({ class: 'n wide' }, row.drawn),
    td({ class: 'n wide' }, row.lost),
    td({ class: 'n widest' }, row.goals_for),
    td({ class: 'n widest' }, row.goals_against),
    td({ class: 'n' }, signed(row.goals_for - row.goals_against)),
    td({ class: 'n points' }, row.points),
    td({ class: 'form-cell' }, formMarks(form))
  );
}

/** A heading of a column: short, with the whole word for those who point at it. */
export const column = ([name, whole], kind) =>
  th({ scope: 'col', class: kind }, el('abbr', { title: whole }, name));

/**
 * The rows of a table, and what their colours mean.
 * @param {{where: any, data: any, rules?: any, stats?: any, positions?: any}} known `data` is the
 *   table.
 */
export function leagueTable({ where, data, rules, stats, positions }) {
  const { rows, league_name, results, fixtures: all } = data;
  const words = texts.table;
  const forms = new Map((stats?.teams ?? []).map(x => [x.team, x.form]));
  const moved = movements(positions);
  const zoned = rows.map(x => zoneOf(x.position, rows.length, rules));
  const round = positions?.rounds?.at(-1);
  return [
    table(
      { class: 'league-table', key: 'table' },
      caption({ class: 'unseen' }, words.caption(league_name, where.season, results, all)),
      thead(
        {},
        tr(
          {},
          column(['#', words.position], 'place'),
          th({ scope: 'col', class: 'moved' }, unseen(words.movement)),
          th({ scope: 'col', class: 'team' }, words.team),
          column(words.columns.played, 'n'),
          column(words.columns.won, 'n wide'),
          column(words.columns.drawn, 'n wide'),
          column(words.columns.lost, 'n wide'),
          column(words.columns.goalsFor, 'n widest'),
          column(words.columns.goalsAgainst, 'n widest'),
          column(words.columns.difference, 'n'),
          column(words.columns.points, 'n points'),
          th({ scope: 'col', class: 'form-cell' }, words.form)
        )
      ),
      el(MovingRows, {
        rows: rows.map((x, i) =>
          tableRow(where, x, zoned[i], forms.get(x.team) ?? '', moved.get(x.team) ?? 0)
        )
      })
    ),
    div(
      { class: 'legend', key: 'legend' },
      ...[...new Set(zoned)]
        .filter(Boolean)
        .map(x => span({ key: x }, span({ class: 'swatch ' + x }), words.zones[x])),
      round && span({ class: 'legend-note' }, words.since(texts.round(round.name)))
    )
  ];
}
