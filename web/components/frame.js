// What every page has around its content.
import { button, Component, div, el, span, strong } from './elements.js';
import { connection, isOffline, isShownStale, refresh, shownAsOf } from './data.js';
import { dayAndTime } from './formats.js';
import { texts } from './language.js';
import { heading, notice } from './pieces.js';

/** The lines of the icon that links to the account page. */
export const accountIcon = ['M12 4a4 4 0 1 0 .01 0', 'M4 21c0-4 3.5-6.5 8-6.5s8 2.5 8 6.5'];

class Countdown extends Component {
  componentDidMount() {
    this.timer = setInterval(() => this.setState({}), 1000);
  }

  componentWillUnmount() {
    clearInterval(this.timer);
  }

  render() {
    return Math.max(0, Math.ceil((connection.retry - Date.now()) / 1000)) + ' s';
  }
}

/** Says that the server could not confirm the data. */
export const staleBanner = () => isShownStale() && div({ class: 'banner', role: 'alert' }, texts.frame.stale);

/** Says that the connection is lost, and how old the data is. */
export function Banner() {
  if (!isOffline()) return staleBanner();
  const asOf = shownAsOf();
  return div(
    { class: 'banner', role: 'alert' },
    span({}, strong({}, connection.sentence), asOf < Infinity ? texts.frame.isFrom(dayAndTime(asOf)) : ''),
    // The clock is for eyes: read aloud each second it would drown everything else.
    span({ class: 'retry', 'aria-hidden': 'true' }, texts.frame.next, el(Countdown, {})),
    button({ type: 'button', class: 'button', onClick: () => refresh() }, texts.frame.now)
  );
}

/** When a page cannot be drawn, the frame around it stays, and the next data may be better. */
export class Guard extends Component {
  componentDidCatch(why) {
    console.error(why);
    this.setState({ broken: this.props.children });
  }

  render({ children }, { broken }) {
    return broken === undefined || broken !== children
      ? children
      : div({}, heading(texts.frame.broken), notice('bad', texts.frame.brokenTitle, texts.frame.brokenHelp));
  }
}

/**
 * Returns a function that schedules `show`, at most once a frame.
 * @param {() => void} show
 */
export function oncePerFrame(show) {
  let isScheduled = false;
  return () => {
    if (isScheduled) return;
    isScheduled = true;
    requestAnimationFrame(() => {
      isScheduled = false;
      show();
    });
  };
}
