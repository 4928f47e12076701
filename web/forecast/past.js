// Earlier forecasts: how the chances have moved, and how accurate they were.
import { axis, Chart, colourOf, lineColours } from '../components/chart.js';
import { rowList, selectField } from '../components/controls.js';
import { read } from '../components/data.js';
import { Component, details, el, li, p, span, summary, ul } from '../components/elements.js';
import { instead } from '../components/pieces.js';
import { leaguePath } from '../shared/route.js';
import { prizesOf } from './tables.js';
import { texts } from './texts/forecast.js';

/** The most points in the chart. Each of them needs a forecast of its own. */
const mostSteps = 12;
/** A team that never had this chance is left out of the chart. */
const leastChance = 0.02;

/** Unlike a chance, an observed share can be exactly 0 or 100 %. */
const share = x => texts.percent(Math.round(100 * x));

/** A folded card. It calls `content` only while it is open, so nothing is requested before. */
class Folded extends Component {
  render({ title, content }, { isOpen }) {
    const onToggle = event => this.setState({ isOpen: event.currentTarget.open });
    return details({ class: 'card numbers', onToggle }, summary({}, title), isOpen && content());
  }
}

/** @param {string[]} teams */
const chartOptions = teams => ({
  legend: { show: false },
  cursor: { show: false },
  scales: { x: { time: false }, y: { range: () => [0, 1] } },
  axes: [axis({ grid: { show: false }, size: 34 }), axis({ size: 48, values: (_, at) => at.map(share) })],
  series: [{}, ...teams.map((x, i) => ({ label: x, stroke: colourOf(`--line-${i + 1}`), width: 2.5 }))]
});

/** @typedef {{where: any, rounds: number, teams: Api.Forecast_Team[]}} TrendProperties */

/** @extends {Component<TrendProperties>} */
export class Trend extends Component {
  /** @type {{prize?: string}} */
  state = {};

  chart() {
    const { where, rounds, teams } = this.props;
    const prize = this.state.prize ?? prizesOf(teams)[0];
    const step = Math.max(1, Math.ceil(rounds / mostSteps));
    const steps = Array.from({ length: rounds }, (_, i) => i + 1).filter(x => (rounds - x) % step === 0);
    const sources = steps.map(x => read(`${leaguePath(where)}forecast?after=${x}&runs=1000&days=1`));
    const missing = sources.map(x => instead(x, texts.theForecast, 3)).find(Boolean);
    if (missing) return missing;
    const known = sources.map(x => new Map(x.data.teams.map(y => [y.team, y.chances?.[prize]])));
    const chancesOf = team => known.map(x => x.get(team)?.probability ?? null);
    const best = team => Math.max(...chancesOf(team).map(x => x ?? 0));
    const shown = teams
      .map(x => x.team)
      .sort((x, y) => best(y) - best(x))
      .slice(0, lineColours)
      .filter(x => best(x) >= leastChance);
    return [
      selectField({
        label: texts.of,
        name: 'prize',
        value: prize,
        options: prizesOf(teams).map(x => [x, texts.prizes[x]]),
        change: value => this.setState({ prize: value })
      }),
      el(Chart, {
        key: 'chart',
        name: texts.movedName(texts.inWords[prize], rounds),
        height: 320,
        shape: [prize, rounds, ...shown].join('|'),
        data: [steps, ...shown.map(chancesOf)],
        options: () => chartOptions(shown)
      }),
      ul(
        { class: 'legend', key: 'legend' },
        ...shown.map((x, i) => li({ key: x }, span({ class: `swatch tone-${i + 1}` }), ' ', x))
      )
    ];
  }

  /** @param {this['props']} properties */
  render({ rounds }) {
    const content = () => [p({ class: 'quiet' }, texts.movedHelp), this.chart()];
    return rounds > 1 && el(Folded, { title: texts.moved, content });
  }
}

/** @param {{where: import('../shared/route.js').Competition}} properties */
export function Accuracy({ where }) {
  const content = () => {
    const source = read(`${leaguePath(where)}forecast/quality`);
    const missing = instead(source, texts.theForecast, 3);
    if (missing) return missing;
    const { matches, calibration } = source.data;
    if (!matches) return p({}, texts.noQuality);
    return [
      p({}, texts.qualityHelp(matches)),
      rowList(
        calibration.filter(x => x.cases),
        x => texts.said(share(x.said), share(x.happened), x.cases)
      )
    ];
  };
  return el(Folded, { title: texts.quality, content });
}
