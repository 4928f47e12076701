// Awards a match to the opponents of a team that named an ineligible player.
import { button, Component, div, el } from '../components/elements.js';
import { Form } from '../signed_in/forms.js';
import { sendAndWarn } from '../signed_in/last_change.js';
import { asksIfPlayed, playedField } from '../signed_in/match_played.js';
import { awardMatch, awardOf } from '../signed_in/matches.js';
import { texts as office } from '../signed_in/texts/office.js';
import { texts } from '../fixtures/texts/matches.js';

/** @typedef {{item: import('../fixtures/league_matches.js').LeagueMatch, award: string}} AwardOfferProperties */

/** @extends {Component<AwardOfferProperties>} */
export class AwardOffer extends Component {
  state = { isOpen: false, played: /** @type {boolean | undefined} */ (undefined) };

  save() {
    const { item, award } = this.props;
    const { where, names } = item.division;
    const score = awardOf(item.match, award);
    sendAndWarn(awardMatch(where, item.match, names, score, texts.attention.ineligibleReason, this.state.played));
    return { ok: true };
  }

  /** @param {this['props']} properties */
  render({ item: { match, division }, award }, { isOpen, played }) {
    const label = office.match.awarded(award, division.names.get(match.home), division.names.get(match.away));
    const onClick = () => (asksIfPlayed(match) ? this.setState({ isOpen: true }) : this.save());
    const close = () => this.setState({ isOpen: false, played: undefined });
    return div(
      { class: 'stack grow' },
      div({}, button({ type: 'button', class: 'choice', 'aria-expanded': String(isOpen), onClick }, label)),
      isOpen &&
        el(
          Form,
          { save: () => this.save(), done: close, cancel: close, submit: texts.result.award },
          playedField(match, played, x => this.setState({ played: x }))
        )
    );
  }
}
