// Public pages: who plays in each competition, and what visitors see of it.
import { pair } from '../components/controls.js';
import { Component, el, h2, p, section } from '../components/elements.js';
import { DivisionFinder } from '../signed_in/large_league.js';
import { texts as office } from '../signed_in/texts/office.js';
import { suggestedPlayers } from './age_hints.js';
import { choiceField, everything, isYoungAge, saveChoices } from './choice.js';
import { presentCompetitions, withAgeHints } from './competitions.js';
import { texts } from './texts/publishing.js';
import { adults, childrensAge, playersField, usualChoice } from './who_plays.js';

/** @typedef {import('./who_plays.js').Edit} Edit */

/** @typedef {{where: import('../shared/route.js').Competition, season: Api.LeagueSeason}} ChoicesCardProperties */

/** @extends {Component<ChoicesCardProperties>} */
export class ChoicesCard extends Component {
  /** `saving` has the choices that the list of leagues does not show yet. */
  state = { saving: /** @type {Record<string, Edit | undefined>} */ ({}), outcome: '', hasFailed: false };

  /**
   * @param {string} league
   * @param {Edit} edit
   */
  async choose(league, edit) {
    this.setState(x => ({ saving: { ...x.saving, [league]: { ...x.saving[league], ...edit } }, outcome: '' }));
    const { ok, body } = await saveChoices([{ league, ...edit }]);
    this.setState(x => ({
      saving: ok ? x.saving : { ...x.saving, [league]: undefined },
      outcome: ok ? office.form.done : body.detail,
      hasFailed: !ok
    }));
  }

  componentDidUpdate() {
    const { saving } = this.state;
    const saved = presentCompetitions(this.props.where).find(
      x => saving[x.league] && Object.entries(saving[x.league] ?? {}).every(([field, value]) => x[field] === value)
    );
    if (saved) this.setState({ saving: { ...saving, [saved.league]: undefined } });
  }

  /** @param {import('./who_plays.js').Asked} competition */
  fields(competition) {
    const { league, name, hints } = competition;
    const known = { ...competition.known, ...this.state.saving[league] };
    const { players = '', published = everything } = known;
    const limit = players === adults ? childrensAge(suggestedPlayers({ name: '', hints })) : 0;
    return pair(
      playersField({
        name: `players-${league}`,
        label: texts.playersIn(name),
        value: players,
        note: limit > 0 && texts.stillHidden(limit),
        change: x => this.choose(league, { players: x, published: usualChoice(x, known) })
      }),
      choiceField({
        name: `published-${league}`,
        label: texts.fieldOf(name),
        value: published,
        isYoung: published === everything && isYoungAge(childrensAge(players || suggestedPlayers(competition))),
        change: x => this.choose(league, { published: x })
      })
    );
  }

  /** @param {this['props']} properties */
  render({ where, season }, { outcome, hasFailed }) {
    /** @param {Api.LeagueEntry[]} shown */
    const draw = shown =>
      section(
        { class: 'card stack', 'aria-label': texts.title },
        h2({}, texts.title),
        p({ class: 'quiet' }, texts.help),
        ...withAgeHints(shown, season).map(x => this.fields(x)),
        p({ role: 'status', class: hasFailed ? 'bad-words' : 'quiet' }, outcome)
      );
    return el(DivisionFinder, { divisions: presentCompetitions(where), first: where.league, draw });
  }
}
