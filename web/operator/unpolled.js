// Data that is not polled, because it can be large and reading it may be noted in the audit log.
import { load, read, sourcesOf } from '../components/data.js';
import { Component } from '../components/elements.js';
import { instead, notice } from '../components/pieces.js';

/** Loads `url` when it appears, changes or has been expired, and passes the data to `draw`. `what` names the data. */
export class Unpolled extends Component {
  /** @returns {any} */
  source() {
    return sourcesOf(() => read(this.props.url))[0];
  }

  componentDidMount() {
    load(this.source());
  }

  /** @param {{url: string}} before */
  componentDidUpdate(before) {
    if (before.url !== this.props.url || this.source().at === 0) load(this.source());
  }

  render() {
    const { url, what, draw } = this.props;
    const { data, problem } = this.source();
    // A passing failure is retried like any other read.
    if ([0, 429, 503, 504].includes(problem?.status)) read(url);
    else if (problem?.status > 404) return notice('bad', `Cannot show ${what}`, problem.sentence);
    return instead(problem ? { problem } : { data }, what, 6) ?? draw(data);
  }
}
