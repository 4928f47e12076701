// uPlot's options for the chart of positions.
import { axis, chartFont, colourOf, lineColours } from '../components/chart.js';
import { initials } from '../shared/words.js';

/** @typedef {{team: string, name: string, positions: number[]}} Team */

/** Shortens "Matchday 12" to "12". */
export const roundLabel = name => /(\d+)\s*$/u.exec(name)?.[1] ?? name.slice(0, 6);

const labelFont = ratio => '600 ' + chartFont(ratio);
const labelGap = 9;

/** The label at the end of a chosen team's line. */
const labelOf = (team, narrow) => (narrow ? initials(team.name) : team.name.slice(0, 18));

/** The width in pixels that the longest label needs. */
function labelRoom(teams, narrow) {
  const ruler = /** @type {CanvasRenderingContext2D} */ (document.createElement('canvas').getContext('2d'));
  ruler.font = labelFont(1);
  const widths = teams.map(x => ruler.measureText(labelOf(x, narrow)).width);
  return Math.ceil(labelGap + Math.max(0, ...widths)) + 4;
}

/**
 * @param {any} plot
 * @param {Team[]} teams
 * @param {Map<string, string>} colours Of the chosen teams.
 * @param {boolean} narrow
 */
function drawLabels(plot, teams, colours, narrow) {
  const { ctx } = plot;
  const ratio = devicePixelRatio;
  ctx.save();
  ctx.font = labelFont(ratio);
  ctx.textBaseline = 'middle';
  ctx.textAlign = 'left';
  for (const x of teams.filter(y => colours.has(y.team) && y.positions.length)) {
    const left = plot.valToPos(x.positions.length, 'x', true);
    const top = plot.valToPos(x.positions.at(-1), 'y', true);
    ctx.fillStyle = colours.get(x.team);
    ctx.beginPath();
    ctx.arc(left, top, 4 * ratio, 0, 2 * Math.PI);
    ctx.fill();
    ctx.fillText(labelOf(x, narrow), left + labelGap * ratio, top);
  }
  ctx.restore();
}

const upTo = last => Array.from({ length: last }, (_, i) => i + 1);

const roundsAxis = (rounds, total, narrow) =>
  axis({
    grid: { show: false },
    ticks: { stroke: colourOf('--line'), size: 4 },
    size: 34,
    splits: () => upTo(total).filter(i => i === 1 || i % (narrow ? 10 : 5) === 0 || (i === total && total % 5 !== 1)),
    values: (_, at) => at.map(i => (rounds[i - 1] ? roundLabel(rounds[i - 1].name) : String(i)))
  });

const positionsAxis = count =>
  axis({
    size: 30,
    splits: () => upTo(count).filter(i => i === 1 || i === count || i % 4 === 0),
    values: (_, at) => at.map(String)
  });

/**
 * @param {object} chart
 * @param {{name: string}[]} chart.rounds The rounds played.
 * @param {number} chart.total The number of rounds in the season.
 * @param {Team[]} chart.teams
 * @param {Set<string>} chart.chosen The teams that are drawn in colour.
 * @param {boolean} chart.narrow
 * @param {(plot: any, series?: number | null) => void} chart.told Is called as the pointer moves,
 *   with the nearest series, null for none, or undefined if that has not changed.
 */
export function positionOptions({ rounds, total, teams, chosen, narrow, told }) {
  const colours = new Map([...chosen].map((x, i) => [x, colourOf(`--line-${(i % lineColours) + 1}`)]));
  const muted = colourOf('--chart-muted');
  const seriesOf = ({ team, name, positions }) => ({
    label: name,
    stroke: colours.get(team) ?? muted,
    width: colours.has(team) ? 3 : 1.25,
    points: { show: positions.length === 1, size: colours.has(team) ? 7 : 4 }
  });
  return {
    legend: { show: false },
    cursor: {
      drag: { x: false, y: false, setScale: false },
      focus: { prox: 24 },
      points: { size: 9 },
      y: false
    },
    focus: { alpha: 0.35 },
    padding: [10, labelRoom(teams, narrow), 0, 0],
    scales: {
      x: { time: false, range: () => [1, Math.max(2, total)] },
      y: { dir: -1, range: () => [0.5, teams.length + 0.5] }
    },
    axes: [roundsAxis(rounds, total, narrow), positionsAxis(teams.length)],
    series: [{}, ...teams.map(seriesOf)],
    hooks: {
      draw: [plot => drawLabels(plot, teams, colours, narrow)],
      setSeries: [(plot, index) => told(plot, index)],
      setCursor: [plot => told(plot, typeof plot.cursor.idx === 'number' ? undefined : null)]
    }
  };
}
