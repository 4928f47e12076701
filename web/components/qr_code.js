// A QR code as an SVG image. Its library is loaded when the first code is shown.
import { Component, path, rect, svg } from './elements.js';

/** @type {typeof import('../vendor/uqr-0.1.3/index.mjs') | undefined} */
let library;

/** The blank margin that scanners need, in modules. */
const quietZone = 4;

/** @param {boolean[][]} rows */
const outline = rows => rows.flatMap((row, y) => row.map((isDark, x) => (isDark ? `M${x} ${y}h1v1h-1z` : ''))).join('');

/** @typedef {{text: string, label: string}} QrCodeProperties */

/**
 * `label` is for screen readers. Show `text` in another way too, for people who cannot scan it.
 * @extends {Component<QrCodeProperties>}
 */
export class QrCode extends Component {
  async componentDidMount() {
    if (library) return;
    library = await import('../vendor/uqr-0.1.3/index.mjs').catch(() => undefined);
    this.forceUpdate();
  }

  /** @param {this['props']} next */
  shouldComponentUpdate({ text, label }) {
    return text !== this.props.text || label !== this.props.label;
  }

  /** @param {this['props']} properties */
  render({ text, label }) {
    if (!library) return null;
    const { size, data } = library.encode(text, { ecc: 'M', border: quietZone });
    // Black on white in the dark theme too, because some scanners cannot read an inverted code.
    return svg(
      { class: 'qr-code', role: 'img', 'aria-label': label, viewBox: `0 0 ${size} ${size}`, width: 220, height: 220 },
      rect({ width: size, height: size, fill: 'white' }),
      path({ d: outline(data), fill: 'black', 'shape-rendering': 'crispEdges' })
    );
  }
}
