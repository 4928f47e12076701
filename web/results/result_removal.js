// Removing a match's result, and what that does to its cards and fines.
import { selectField } from '../components/controls.js';
import { Component, el, p } from '../components/elements.js';
import { isByGoals } from '../shared/match_rules.js';
import { deskOf } from '../signed_in/desk.js';
import { Form } from '../signed_in/forms.js';
import { announceOutcome } from '../signed_in/last_change.js';
import { withdrawResult } from '../signed_in/matches.js';
import { latest, send } from '../signed_in/outbox.js';
import { titleOf } from '../fixtures/league_matches.js';
import { aboutMatchReport } from '../officials/own_matches.js';
import { texts } from '../fixtures/texts/matches.js';

/** @import { LeagueMatch } from '../fixtures/league_matches.js' */

const words = texts.removal;

/**
 * Includes the cards of a report that is still on its way from this device.
 * @param {LeagueMatch} item
 * @returns {number}
 */
function cardCount({ division: { where }, match }) {
  const sent = latest(aboutMatchReport({ where, match }))?.shown;
  return (sent ?? deskOf(where)?.sheets.find(x => x.number === match.number))?.cards.length ?? 0;
}

/**
 * The walkovers that follow from a withdrawal are not fined.
 * @param {LeagueMatch} item
 */
const hasWalkoverFine = ({ division, match }) =>
  Boolean(match.score) &&
  !isByGoals(match.score) &&
  match.cause !== 'TEAM_WITHDREW' &&
  Number(deskOf(division.where)?.rules?.walkover_fine?.minor_units ?? 0) > 0;

/**
 * Whether the user must see `RemovalForm` first.
 * @param {LeagueMatch} item
 */
export const needsRemovalForm = item => cardCount(item) > 0 || hasWalkoverFine(item);

/**
 * Also reinstates an abandoned or void match.
 * @param {LeagueMatch} item
 * @param {boolean} [keepsCards] Without it, the server sets aside any cards that this page has not seen.
 */
export async function removeResult(item, keepsCards) {
  const { division, match } = item;
  const done = [
    (match.score ? words.removed : words.reinstated)(titleOf(item)),
    keepsCards !== undefined && (keepsCards ? words.cardsKept : words.cardsRemoved)(cardCount(item)),
    hasWalkoverFine(item) && words.fineCancelled
  ]
    .filter(Boolean)
    .join(' ');
  announceOutcome(await send({ ...withdrawResult(division.where, match, division.names, keepsCards), done }), done);
}

/** @typedef {{item: LeagueMatch, close: Function}} RemovalFormProperties */

/** @extends {Component<RemovalFormProperties>} */
export class RemovalForm extends Component {
  state = { cards: '' };

  /** @param {this['props']} properties */
  render({ item, close }, { cards }) {
    const count = cardCount(item);
    const save = () => {
      removeResult(item, count > 0 ? cards === 'keep' : undefined);
      return { ok: true };
    };
    const submit = item.match.score ? words.submit : texts.menu.reinstate;
    return el(
      Form,
      { save, done: close, cancel: close, submit, isDestructive: true },
      count > 0 &&
        selectField({
          label: words.cards(count),
          name: 'cards',
          required: true,
          value: cards,
          change: x => this.setState({ cards: x }),
          options: [
            ['', texts.result.choose],
            ['remove', words.removeCards(count)],
            ['keep', words.keepCards(count)]
          ],
          note: words.cardsHelp
        }),
      hasWalkoverFine(item) && p({}, words.fine)
    );
  }
}
