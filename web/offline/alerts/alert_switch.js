// The button that turns match alerts on and off, with the reason if they cannot work.
import { action, problem } from '../../components/controls.js';
import { Component, div, span } from '../../components/elements.js';
import { icon } from '../../components/pieces.js';
import { texts } from '../texts/alerts.js';
import { askPermission, pushObstacle } from './browser_push.js';
import { chooseAlerts, failures, followed, hasAlerts, updateAlerts } from './subscriptions.js';

const bell = ['M6 16v-5a6 6 0 0 1 12 0v5l2 2H4z', 'M10 21h4'];

/** @param {import('./subscriptions.js').Failure | undefined} failure */
function failureText(failure) {
  if (failure?.kind !== 'refused') return failure && texts.problems[failure.kind];
  return failure.name ? texts.refused(failure.name, failure.detail) : failure.detail;
}

/** For all followed teams, or with the property `link` for the team of that key. */
export class AlertSwitch extends Component {
  state = { isBusy: false, obstacle: '' };
  redraw = () => this.forceUpdate();

  get source() {
    return this.props.link ?? followed;
  }

  componentDidMount() {
    addEventListener('touchline-alerts', this.redraw);
    updateAlerts(this.source);
  }

  componentWillUnmount() {
    removeEventListener('touchline-alerts', this.redraw);
  }

  /** @param {boolean} isOn */
  async choose(isOn) {
    if (this.state.isBusy) return;
    this.setState({ isBusy: true, obstacle: '' });
    const obstacle = isOn ? pushObstacle() || ((await askPermission()) ? '' : 'blocked') : '';
    if (!obstacle) await chooseAlerts(this.source, isOn);
    this.setState({ isBusy: false, obstacle });
  }

  render() {
    const { isBusy, obstacle } = this.state;
    const isOn = hasAlerts(this.source);
    const help = this.props.link ? texts.link : texts.teams;
    const status = isOn ? help.on : help.off;
    return div(
      { class: 'alert-switch' },
      action([icon(...bell), isOn ? texts.turnOff : texts.turnOn], () => this.choose(!isOn), 'small'),
      span({ class: 'quiet', role: 'status' }, isBusy ? texts.busy : status),
      problem(obstacle ? texts.problems[obstacle] : failureText(failures.get(this.source)))
    );
  }
}
