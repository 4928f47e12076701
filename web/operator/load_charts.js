// Charts of the cluster's load. They show what this page has seen since it was opened.
import { axis, Chart, colourOf } from '../components/chart.js';
import { div, el, h2, section } from '../components/elements.js';

const mostSamples = 150;

/** @type {{seconds: number, lag: number, rate: number | null}[]} */
const samples = [];
/** @type {Map<number, number>} Each node's count of records at the last sample. */
let lastRecords = new Map();

/**
 * Adds a point to the charts, at most once a second.
 * @param {Api.ClusterNodes['nodes']} nodes
 * @param {number} lag
 */
export function addSample(nodes, lag) {
  const seconds = performance.now() / 1000;
  const last = samples.at(-1);
  if (last && seconds - last.seconds < 1) return;
  const counting = nodes.filter(x => x.counters?.records !== undefined);
  const records = new Map(counting.map(x => [x.node, x.counters.records]));
  const added = [...records].reduce(
    (total, [node, count]) => total + Math.max(0, count - (lastRecords.get(node) ?? count)),
    0
  );
  lastRecords = records;
  samples.push({ seconds, lag, rate: last ? added / (seconds - last.seconds) : null });
  if (samples.length > mostSamples) samples.shift();
}

/** @param {string} colour A token's name. */
const chartOptions = colour => ({
  legend: { show: false },
  cursor: { show: false },
  padding: [10, 18, 0, 0],
  scales: {
    x: { time: false, range: (_, low, high) => [Math.min(low, high - 30), high] },
    y: { range: (_, low, high) => [0, Math.max(5, high * 1.1)] }
  },
  axes: [
    axis({
      grid: { show: false },
      size: 32,
      gap: 10,
      values: (u, at) => at.map(x => (x === u.scales.x.max ? 'now' : `−${Math.round(u.scales.x.max - x)} s`))
    }),
    axis({ size: 44 })
  ],
  series: [{}, { stroke: colourOf(colour), width: 2, fill: colourOf(colour) + '22', points: { show: false } }]
});

/** @param {number} lag The current lag. */
export function loadCharts(lag) {
  const past = samples.map(x => x.seconds - (samples.at(-1)?.seconds ?? 0));
  const chart = (title, figure, colour, detail = '') =>
    section(
      { class: 'card' },
      h2({}, title),
      el(Chart, {
        name: `${title} since this page was opened${detail}`,
        height: 150,
        shape: figure,
        data: [past, samples.map(x => x[figure])],
        options: () => chartOptions(colour)
      })
    );
  return div(
    { class: 'two' },
    chart('Records per second', 'rate', '--accent'),
    chart('Replication lag', 'lag', '--line-2', `, currently ${lag}`)
  );
}
