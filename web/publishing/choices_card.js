// Public pages: what visitors see of each competition.
import { Component, el, h2, p, section } from '../components/elements.js';
import { DivisionFinder } from '../signed_in/large_league.js';
import { texts as office } from '../signed_in/texts/office.js';
import { choiceField, saveChoices } from './choice.js';
import { texts } from './texts/publishing.js';
import { presentCompetitions, youngCompetitions } from './young_competitions.js';

/** @extends {Component<{where: import('../shared/route.js').Competition, season: Api.LeagueSeason}>} */
export class ChoicesCard extends Component {
  /** `saving` has the choices that the list of leagues does not show yet. */
  state = { saving: /** @type {Record<string, string | undefined>} */ ({}), outcome: '', hasFailed: false };

  /**
   * @param {string} league
   * @param {string} published
   */
  async choose(league, published) {
    this.setState(x => ({ saving: { ...x.saving, [league]: published }, outcome: '' }));
    const { ok, body } = await saveChoices([{ league, published }]);
    this.setState(x => ({
      saving: ok ? x.saving : { ...x.saving, [league]: undefined },
      outcome: ok ? office.form.done : body.detail,
      hasFailed: !ok
    }));
  }

  componentDidUpdate() {
    const { saving } = this.state;
    const saved = presentCompetitions(this.props.where).find(x => x.published && saving[x.league] === x.published);
    if (saved) this.setState({ saving: { ...saving, [saved.league]: undefined } });
  }

  /** @param {this['props']} properties */
  render({ where, season }, { saving, outcome, hasFailed }) {
    const young = youngCompetitions(where, season);
    /** @param {Api.LeagueEntry} x */
    const field = ({ league, name, published }) => {
      const value = saving[league] ?? published ?? 'FIXTURES_AND_RESULTS';
      return choiceField({
        name: `published-${league}`,
        label: name,
        value,
        isYoung: young.has(league) && value === 'FIXTURES_AND_RESULTS',
        change: x => this.choose(league, x)
      });
    };
    /** @param {Api.LeagueEntry[]} shown */
    const draw = shown =>
      section(
        { class: 'card stack', 'aria-label': texts.title },
        h2({}, texts.title),
        p({ class: 'quiet' }, texts.help),
        shown.map(field),
        p({ role: 'status', class: hasFailed ? 'bad-words' : 'quiet' }, outcome)
      );
    return el(DivisionFinder, { divisions: presentCompetitions(where), first: where.league, draw });
  }
}
