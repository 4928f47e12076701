// The base of the cards on the site page, which save each change at once.
import { postSecret } from '../components/credentials.js';
import { Component, p } from '../components/elements.js';
import { refreshLeague } from '../shared/league_data.js';
import { leagueOf } from '../signed_in/catalogue.js';
import { failureText } from '../signed_in/failure.js';
import { texts } from '../signed_in/texts/office.js';

/** @typedef {{where: import('../shared/route.js').Competition}} SiteSenderProperties */

/**
 * `joined` has the keys of the leagues that are joined with its league.
 * @template {{joined?: string[]}} Properties
 * @extends {Component<SiteSenderProperties & Properties>}
 */
export class SiteSender extends Component {
  constructor(properties) {
    super(properties);
    this.state = { outcome: '', hasFailed: false };
  }

  /**
   * @param {string} path Below the league's.
   * @param {object} body
   * @param {string} method
   * @param {object} [elsewhere] Is sent to the joined leagues.
   */
  async send(path, body, method, elsewhere) {
    const { where, joined } = this.props;
    try {
      await postSecret(`${leagueOf(where)}${path}`, body, method);
      for (const league of (elsewhere && joined) || [])
        await postSecret(`${leagueOf({ league })}${path}`, elsewhere, method);
      this.setState({ outcome: texts.form.done, hasFailed: false });
      refreshLeague();
      return true;
    } catch (wrong) {
      this.setState({ outcome: failureText(wrong), hasFailed: true });
      return false;
    }
  }

  status() {
    const { outcome, hasFailed } = this.state;
    return p({ role: 'status', class: hasFailed ? 'bad-words' : 'quiet' }, outcome);
  }
}
