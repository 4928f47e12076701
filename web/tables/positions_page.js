// The season as a chart: the place of every team after every round.
import { Chart, lineColours } from '../components/chart.js';
import { read } from '../components/data.js';
import { dataTable } from '../components/data_table.js';
import { button, classes, Component, details, div, el, p, span, summary } from '../components/elements.js';
import { texts } from '../components/language.js';
import { empty, instead } from '../components/pieces.js';
import { divisionHeading } from '../shared/division_heading.js';
import { crest } from '../shared/league_pieces.js';
import { nextStep } from '../shared/next_step.js';
import { positionOptions, roundLabel } from './positions_chart.js';
import { leaguePath } from '../shared/route.js';
import { texts as positionTexts } from './texts/positions.js';

const shownAtFirst = 4;

/** A team's position after each round, which it shares when it is tied. */
const placesOf = team => team.places ?? team.positions;

/** "3", or "3=" for a team that was tied after that round. */
const placeText = (teams, team, round) => {
  const place = placesOf(team)[round];
  const isShared = teams.some(
    x => x !== team && placesOf(x)[round] === place && x.points[round] === team.points[round]
  );
  return place + (isShared ? '=' : '');
};

class PositionsChart extends Component {
  constructor(properties) {
    super(properties);
    this.state = { chosen: null, words: '' };
    this.nearest = null;
    /** @type {any[]} The teams in the order of the chart's series. */
    this.drawn = [];
    this.told = this.told.bind(this);
  }

  /** Called while the pointer moves: says whose line it is near, and where. */
  told(u, index) {
    if (index !== undefined) this.nearest = index;
    const at = u.cursor.idx;
    const x = this.nearest ? this.props.positions.teams[this.nearest - 1] : null;
    const round = this.props.positions.rounds[at];
    const words =
      x && round && x.positions[at]
        ? positionTexts.at(x.name, placesOf(x)[at], texts.round(round.name), x.points[at])
        : '';
    if (words !== this.state.words) this.setState({ words });
  }

  chosen() {
    return (
      this.state.chosen ??
      new Set(this.props.positions.teams.slice(0, shownAtFirst).map(x => x.team))
    );
  }

  toggle(team) {
    const chosen = new Set(this.chosen());
    if (!chosen.delete(team)) chosen.add(team);
    this.setState({ chosen });
  }

  render({ positions, where }) {
    const words = positionTexts;
    const { rounds, teams } = positions;
    const chosen = this.chosen();
    const total = Math.max(positions.season_rounds ?? rounds.length, rounds.length);
    const narrow = innerWidth < 700;
    const order = [...chosen];
    // The chosen lines are drawn last, above the others.
    const sorted = [...teams].sort((x, y) => Number(chosen.has(x.team)) - Number(chosen.has(y.team)));
    const data = [rounds.map((_, i) => i + 1), ...sorted.map(x => x.positions)];
    this.drawn = sorted;
    const shape = [
      where.league,
      where.season,
      total,
      rounds.length,
      narrow,
      sorted.map(x => x.team),
      order
    ].join('|');
    const told = (u, index) => {
      const team = index ? this.drawn[index - 1] : null;
      this.told(
        u,
        index === undefined ? undefined : team ? positions.teams.indexOf(team) + 1 : null
      );
    };
    return div(
      { class: 'card' },
      el(Chart, {
        name: words.chart(
          teams.slice(0, 3).map((x, i) => `${texts.ordinal(i + 1)} ${x.name}`),
          rounds.length
        ),
        height: narrow ? 380 : 520,
        shape,
        data,
        options: () =>
          positionOptions({ rounds, total, teams: sorted, chosen: new Set(order), narrow, told })
      }),
      p(
        { class: 'chart-words', 'aria-hidden': 'true' },
        this.state.words || words.point
      ),
      div(
        { class: 'chips', role: 'group', 'aria-label': words.inColour },
        ...teams.map(x => {
          const at = order.indexOf(x.team);
          return button(
            {
              key: x.team,
              type: 'button',
              class: classes('chip', at >= 0 && 'chosen tone-' + ((at % lineColours) + 1)),
              'aria-pressed': String(at >= 0),
              onClick: () => this.toggle(x.team)
            },
            crest(x.team, x.name, 18),
            span({}, x.name)
          );
        })
      )
    );
  }
}

export function PositionsPage({ where }) {
  const words = positionTexts;
  const source = read(leaguePath(where) + 'positions');
  const missing = instead(source, words.thePlaces, 12);
  if (missing) return div({}, divisionHeading(where, words.title), missing);
  const { rounds, teams } = source.data;
  if (!rounds.length)
    return div(
      {},
      divisionHeading(where, words.title),
      empty(words.none, words.noneHelp, nextStep(where, 'results'))
    );
  return div(
    {},
    divisionHeading(where, words.title, span({ class: 'quiet' }, words.after(texts.round(rounds.at(-1).name)))),
    el(PositionsChart, { positions: source.data, where }),
    details(
      { class: 'card numbers' },
      summary({}, words.asTable),
      dataTable({
        name: words.places,
        caption: words.caption,
        class: 'grid-table',
        columns: [
          { title: words.team, class: 'team sticky', cell: x => x.name },
          ...rounds.map((round, i) => ({
            title: el('abbr', { title: texts.round(round.name) }, roundLabel(round.name)),
            class: 'n',
            cell: x => i < x.positions.length && placeText(teams, x, i)
          }))
        ],
        rows: teams,
        keyOf: x => x.team
      })
    )
  );
}
