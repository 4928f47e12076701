// The yellow and red cards of a match.
import { action, hint, pair, row, rowList, selectField, textField } from '../components/controls.js';
import { div, p } from '../components/elements.js';
import { audienceNote } from '../signed_in/audience.js';
import { isSamePlayer, longestName, playerNamed, withMinute } from './players.js';
import { removeButton } from './remove_button.js';
import { texts } from './texts/club.js';

export const cardKinds = ['YELLOW', 'SECOND_YELLOW', 'RED'];

/** The choice for a typed name. No player's key or name begins with a line break. */
const someoneElse = '\nother';

/**
 * The cards that were added, and the one that is being chosen.
 * @typedef {{cards: DraftedCard[], side: number, player: string, name: string, kind: string}} CardsDraft
 */

/** @typedef {Pick<Api.Card, 'team' | 'player' | 'name'> & {kind: string, minute?: number, id?: number}} DraftedCard */

/** @typedef {{team: string, name: string, players: import('./players.js').Players}} BookedTeam */

/**
 * @param {DraftedCard[]} cards
 * @returns {CardsDraft}
 */
export const cardsDraft = (cards, side = 0) => ({ cards, side, player: '', name: '', kind: cardKinds[0] });

/** @param {Api.LinedPlayer | Api.Player} x */
const idOf = x => x.player || x.name;

/**
 * The cards to send. They include one that was chosen but not yet added.
 * @param {BookedTeam[]} teams
 * @param {CardsDraft} draft
 */
export function draftedCards(teams, { cards, side, player, name, kind }) {
  const { team, players } = teams[side];
  const found =
    player === someoneElse
      ? playerNamed(players, name)
      : [...players.listed, ...players.others].find(x => idOf(x) === player);
  return found?.name ? [...cards, { team, player: found.player, name: found.name, kind }] : cards;
}

/**
 * "Ada (Red), Bea (Yellow)".
 * @param {DraftedCard[]} cards
 */
export const cardsText = cards => cards.map(x => `${x.name} (${texts.cards.kinds[x.kind]})`).join(', ');

/**
 * "Cards: Ada (Red)"; nothing if there are none.
 * @param {DraftedCard[]} cards
 */
export const cardsLine = cards => cards.length > 0 && p({}, texts.cards.list(cardsText(cards)));

/**
 * @param {DraftedCard} x
 * @param {DraftedCard} y
 */
const isAlike = (x, y) => x.team === y.team && x.kind === y.kind && isSamePlayer(x, y);

/**
 * Adds the cards of a live score that are not among those entered.
 * @param {DraftedCard[]} entered
 * @param {DraftedCard[]} live
 */
export const withLiveCards = (entered, live) => [...entered, ...live.filter(x => !entered.some(y => isAlike(x, y)))];

/**
 * The cards that were set aside when a match's result was removed.
 * @param {Api.MatchSheet | undefined} sheet
 * @param {string} [team] Only those of this team.
 */
export const setAsideCards = (sheet, team) => (sheet?.set_aside_cards ?? []).filter(x => !team || x.team === team);

/**
 * @param {DraftedCard} card
 * @param {Api.Card[]} setAside
 */
export const isSetAside = (card, setAside) => setAside.some(x => x.id === card.id && isAlike(x, card));

/** @param {Api.Card[]} setAside */
export const setAsideNote = setAside => setAside.length > 0 && hint(texts.cards.setAsideList(cardsText(setAside)));

/**
 * @param {BookedTeam[]} teams One for a club, both for a referee.
 * @param {CardsDraft} draft
 * @param {(draft: CardsDraft) => void} change
 * @param {Api.Card[]} setAside Those of the draft's cards that do not count at present.
 */
export function cardFields(teams, draft, change, setAside) {
  const words = texts.cards;
  const { cards } = draft;
  const { listed, others } = teams[draft.side].players;
  const field = (name, more) => ({
    label: words.fields[name],
    name,
    value: draft[name],
    change: value => change({ ...draft, [name]: value }),
    ...more
  });
  const cardRow = x =>
    row(
      {
        title: withMinute(x.name, x),
        detail: [
          words.kinds[x.kind],
          teams.find(y => y.team === x.team)?.name,
          isSetAside(x, setAside) && words.setAside
        ]
          .filter(Boolean)
          .join(' · ')
      },
      removeButton(words.remove(x.name), () => change({ ...draft, cards: cards.filter(y => y !== x) }))
    );
  const playerOptions = [
    ['', words.choose],
    ...listed.map(x => [idOf(x), x.name]),
    ...others.map(x => [idOf(x), words.notInLineUp(x.name)]),
    [someoneElse, texts.someoneElse]
  ];
  const all = draftedCards(teams, draft);
  return div(
    { class: 'stack' },
    cards.length > 0 && rowList(cards, cardRow),
    pair(
      teams.length > 1 &&
        selectField(
          field('side', {
            options: teams.map((x, i) => [i, x.name]),
            change: side => change({ ...draft, side: Number(side), player: '' })
          })
        ),
      selectField(field('kind', { options: cardKinds.map(x => [x, words.kinds[x]]) }))
    ),
    // A card without its player must not be dropped silently.
    selectField(field('player', { options: playerOptions, required: draft.kind !== cardKinds[0] })),
    draft.player === someoneElse &&
      textField(
        field('name', {
          required: true,
          pattern: '.*\\S.*',
          maxlength: longestName,
          autocomplete: 'off',
          autocapitalize: 'words',
          note: audienceNote('match.report', 'cards', 'name')
        })
      ),
    action(words.add, () => change(cardsDraft(all, draft.side)), '', { disabled: all === cards })
  );
}
