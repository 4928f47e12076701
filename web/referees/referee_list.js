// A league's referees on one matchday. The secretary can enter their unavailable dates here.
import { UnavailableDates } from './availability.js';
import { action, buttonRow, panel, row, rowList } from '../components/controls.js';
import { Component, div, el } from '../components/elements.js';
import { badge, card, linkButton } from '../components/pieces.js';
import { mayDiscard } from '../signed_in/unsaved.js';
import { toLeague } from '../shared/route.js';
import { matchesToday } from './referee_plan.js';
import { texts } from './texts/referees.js';
import { administers } from '../signed_in/committee.js';

/** @import { Matchday } from './matchday.js' */

/**
 * @typedef {{season: Api.LeagueSeason, choices: Map<any, any>, where: any, matchday: Matchday}} RefereeListProperties
 */

/**
 * Properties: `where`, `season`, `matchday`, and its `choices`.
 * @extends {Component<RefereeListProperties>}
 */
export class RefereeList extends Component {
  /** The account whose dates are shown. */
  state = { open: '' };

  /** @param {import('./referee_plan.js').PlanReferee} referee */
  refereeRow(referee) {
    const { account, name, elsewhere, isUnavailable } = referee;
    const { season, choices } = this.props;
    const isOpen = this.state.open === account;
    const count = matchesToday(referee, choices);
    const toggle = event =>
      mayDiscard(event.currentTarget.closest('.card')) && this.setState({ open: isOpen ? '' : account });
    return div(
      {},
      row(
        {
          title: [name, ' ', isUnavailable && badge(texts.unavailable, 'bad')],
          detail: texts.load(count, count + elsewhere)
        },
        administers(this.props.where) &&
          action(texts.editDates, toggle, 'small', {
            'aria-label': texts.editDatesOf(name),
            'aria-expanded': String(isOpen)
          })
      ),
      isOpen && panel(el(UnavailableDates, { account, pyramid: season.league.pyramid }))
    );
  }

  /** @param {this['props']} properties */
  render({ where, matchday, choices }) {
    const listed = matchday.referees.filter(x => x.isRegular || matchesToday(x, choices) > 0);
    return card(
      texts.referees,
      rowList(
        listed,
        x => this.refereeRow(x),
        x => x.account
      ),
      administers(where) && buttonRow(linkButton(texts.invite, toLeague(where, 'people', 'referees')))
    );
  }
}
