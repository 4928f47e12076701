// The registrations of one team that wait for the league's decision.
import { ageLimitsNote } from './age_limits.js';
import { action, buttonRow, rowList } from '../components/controls.js';
import { Component, div, el, p } from '../components/elements.js';
import { deskOf } from '../signed_in/desk.js';
import { decide, isFlagged, PlayerDecision } from './player_decision.js';
import { texts } from './texts/registrations.js';

/** A longer list opens on request, so that whole squads do not bury the other tasks. */
const mostShownAtOnce = 3;

/** @typedef {{where: any, registrations: Api.Registration[]}} TeamRegistrationsProperties */

/**
 * Properties: `where`, and the team's undecided `registrations`.
 * @extends {Component<TeamRegistrationsProperties>}
 */
export class TeamRegistrations extends Component {
  constructor(properties) {
    super(properties);
    this.state = { isOpen: properties.registrations.length <= mostShownAtOnce };
  }

  /** @param {this['props']} properties */
  render({ where, registrations }, { isOpen }) {
    const wanted = registrations.filter(x => x.state === 'WANTED').length;
    const plain = registrations.filter(x => !isFlagged(x) && !x.rejected_before);
    const flagged = registrations.filter(isFlagged).length;
    const rejected = registrations.filter(x => x.rejected_before).length;
    const approveAll = () => plain.map(x => decide(where, x, { approved: true }));
    const summary = [
      wanted > 0 && texts.wants(wanted),
      flagged > 0 && texts.flagged(flagged),
      rejected > 0 && texts.rejected(rejected)
    ];
    const approveWords = rejected > 0 ? texts.approveOthers : flagged > 0 ? texts.approveRest : texts.approveAll;
    return div(
      {},
      p({}, summary.filter(Boolean).join(' ')),
      isOpen && ageLimitsNote(deskOf(where)),
      isOpen &&
        rowList(
          [...registrations.filter(x => !plain.includes(x)), ...plain],
          candidate => el(PlayerDecision, { where, candidate }),
          x => x.player
        ),
      buttonRow(
        !isOpen && action(texts.review, () => this.setState({ isOpen: true }), 'small'),
        isOpen && plain.length > 1 && action(approveWords(plain.length), approveAll, 'small')
      )
    );
  }
}
