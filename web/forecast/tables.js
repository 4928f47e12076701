// The forecast's tables: each team's chances, and the chance of each final position.
import { heat, percent } from './chances.js';
import { dataTable } from '../components/data_table.js';
import { a, div, h2, p } from '../components/elements.js';
import { crest } from '../shared/league_pieces.js';
import { toLeague } from '../shared/route.js';
import { texts } from './texts/forecast.js';

/**
 * The outcomes that the forecast has chances for, such as the title or relegation.
 * @param {Api.Forecast_Team[]} teams
 */
export const prizesOf = teams => Object.keys(teams[0]?.chances ?? {});

/** An outcome that is mathematically certain or impossible is shown in texts. */
const chanceText = ({ probability, proved }) => (proved ? texts.proved[proved] : percent(probability));

/**
 * @param {import('../shared/route.js').Competition} where
 * @param {Api.Forecast_Team[]} teams
 * @param {Map<string, string>} keys The teams' keys by their names.
 */
export function chancesCard(where, teams, keys) {
  const teamLink = ({ team }) =>
    a({ href: toLeague(where, 'team', keys.get(team) ?? '') }, crest(keys.get(team) ?? team, team, 18), ' ', team);
  const columns = [
    { title: texts.club, class: 'team sticky', cell: teamLink },
    ...prizesOf(teams).map(prize => ({
      title: texts.prizes[prize],
      class: 'n',
      cell: x => chanceText(x.chances[prize]),
      cellClass: x => heat(x.chances[prize].probability)
    })),
    { title: texts.now, class: 'n', cell: x => x.points },
    {
      title: texts.end,
      help: texts.rangeHelp,
      class: 'n',
      cell: (/** @type {Api.Forecast_Team} */ x) => texts.range(x.low_points, x.high_points)
    }
  ];
  return div(
    { class: 'card flush' },
    dataTable({
      name: texts.table,
      class: 'grid-table chances',
      columns,
      rows: teams,
      keyOf: x => x.team
    })
  );
}

/** @param {Api.Forecast_Team[]} teams */
export function positionsCard(teams) {
  const columns = [
    { title: texts.club, class: 'team sticky', cell: x => x.team },
    ...teams.map((_, i) => ({
      title: i + 1,
      class: 'n',
      cell: x => Math.round(100 * x.places[i]) || '',
      cellClass: x => heat(x.places[i]),
      cellHelp: x => `${texts.place(i + 1)}: ${percent(x.places[i])}`
    }))
  ];
  return div(
    { class: 'card' },
    h2({}, texts.places),
    p({ class: 'quiet' }, texts.placesHelp),
    dataTable({
      name: texts.places,
      class: 'grid-table heat-map',
      columns,
      rows: teams,
      keyOf: x => x.team
    })
  );
}
