// A match's kick-off, ground and referee on This week.
import { button, Component, div, el, span } from '../components/elements.js';
import { badge } from '../components/pieces.js';
import { takesResult } from '../shared/match_rules.js';
import { kindOf, line, refereeOf, venueOf } from '../fixtures/league_matches.js';
import { usesReferees } from '../referees/matchday.js';
import { RefereeChoice } from '../referees/referee_choice.js';
import { texts } from '../fixtures/texts/matches.js';

/** @import { LeagueMatch } from '../fixtures/league_matches.js' */

/** @typedef {{season: Api.LeagueSeason, item: LeagueMatch, hasClash: boolean}} MatchDetailsProperties */

/**
 * Properties: `season`, `item` and `hasClash`, as for a MatchRow.
 * @extends {Component<MatchDetailsProperties>}
 */
export class MatchDetails extends Component {
  state = { isAppointing: false };

  /** @param {this['props']} properties */
  render({ season, item, hasClash }, { isAppointing }) {
    const referee = refereeOf(item);
    const isToPlay = takesResult(item.match);
    const name = referee && texts.referee.appointed(referee.name, referee.state);
    return div(
      { class: 'entry-details' },
      span({}, line(item.match.time, venueOf(season, item), kindOf(item), !isToPlay && name)),
      hasClash && badge(texts.clash, 'bad'),
      isToPlay &&
        usesReferees(season, item.division.where) &&
        button(
          {
            type: 'button',
            class: 'link',
            'aria-expanded': String(isAppointing),
            onClick: () => this.setState({ isAppointing: !isAppointing })
          },
          name || texts.referee.appoint
        ),
      isAppointing && el(RefereeChoice, { season, item, done: () => this.setState({ isAppointing: false }) })
    );
  }
}
