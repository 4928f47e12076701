// uPlot in the page: it is told its data anew when they change, its size when the room changes, and
// it takes its colours from the style sheet.
// @ts-nocheck
import { Component, div } from './elements.js';
import { loadStyle } from './load_style.js';

let library = null;

const load = () => {
  library ??= Promise.all([
    import('../vendor/uplot-1.6.32/uPlot.esm.js'),
    loadStyle('/page/vendor/uplot-1.6.32/uPlot.min.css')
  ]).then(([x]) => x.default);
  return library;
};

export const colourOf = name =>
  getComputedStyle(document.documentElement).getPropertyValue(name).trim();

/** The font of a chart's labels, for a canvas with `ratio` pixels to each of the page's. */
export const chartFont = (ratio = 1) => `${12 * ratio}px ${colourOf('--font') || 'sans-serif'}`;

/** An axis in the page's colours, with grid lines. `more` adds or replaces uPlot's options. */
export const axis = more => ({
  font: chartFont(),
  stroke: colourOf('--muted'),
  grid: { stroke: colourOf('--line'), width: 1 },
  ticks: { show: false },
  ...more
});

/** The number of colours for lines. Line `i`, from 0, has the token `--line-${i + 1}`. */
export const lineColours = 8;

const systemColours = matchMedia('(prefers-color-scheme: dark)');

/**
 * `options()` gives uPlot's options without the size, `data` its data; `shape` changes when the
 * options do.
 */
export class Chart extends Component {
  constructor(properties) {
    super(properties);
    this.plot = null;
    this.shape = null;
    this.place = null;
  }

  componentDidMount() {
    this.watch = new ResizeObserver(() => this.fit());
    this.watch.observe(this.place);
    this.recolour = () => {
      this.shape = null;
      this.draw();
    };
    systemColours.addEventListener('change', this.recolour);
    addEventListener('touchline-theme', this.recolour);
    load().then(uPlot => {
      this.uPlot = uPlot;
      if (this.place) this.draw();
    });
  }

  componentDidUpdate() {
    this.draw();
  }

  componentWillUnmount() {
    this.watch.disconnect();
    systemColours.removeEventListener('change', this.recolour);
    removeEventListener('touchline-theme', this.recolour);
    this.plot?.destroy();
    this.plot = null;
    this.place = null;
  }

  size() {
    return { width: Math.max(120, Math.floor(this.place.clientWidth)), height: this.props.height };
  }

  fit() {
    if (!this.plot) return this.draw();
    const { width, height } = this.size();
    if (width !== this.plot.width || height !== this.plot.height)
      this.plot.setSize({ width, height });
  }

  draw() {
    if (!this.uPlot || !this.place || this.place.clientWidth === 0) return;
    const shape = this.props.shape + '@' + this.props.height;
    if (this.plot && this.shape === shape) return void this.plot.setData(this.props.data);
    this.plot?.destroy();
    this.shape = shape;
    this.plot = new this.uPlot(
      { ...this.props.options(), ...this.size() },
      this.props.data,
      this.place
    );
  }

  render({ name, height }) {
    return div({
      class: 'chart',
      role: 'img',
      'aria-label': name,
      ref: x => {
        this.place = x;
      },
      style: { height: height + 'px' }
    });
  }
}
