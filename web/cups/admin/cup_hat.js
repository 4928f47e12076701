// Records a draw from a hat: the secretary taps the teams in the order in which they come out.
import { action, buttonRow, selectField } from '../../components/controls.js';
import { button, div, p } from '../../components/elements.js';
import { sideName } from '../../shared/cup_words.js';
import { roundOf } from '../tree.js';
import { groupName } from './cup_data.js';
import { texts } from './texts/cups.js';

const words = texts.hat;

/**
 * @typedef {object} Hat
 * @property {number[]} drawn Positions in the round's `teams`, in the order of the draw.
 * @property {string} filling How groups are filled: "turns" or "groups".
 */

/** @type {Hat} */
export const fullHat = { drawn: [], filling: 'turns' };

/**
 * Either team of an undecided tie stands for its winner.
 * @param {Api.CupSide} side
 */
const keyOf = side => side.team || side.candidates[0];

/**
 * For each team that comes out of the hat, the number of its tie or group, from 0.
 * @param {Api.Cup} cup
 * @param {Api.CupStage} stage
 * @param {Hat} hat
 */
function destinations(cup, stage, { filling }) {
  const { groups, ties } = roundOf(cup, stage);
  const teams = stage.teams.filter(x => !x.vacant).length;
  if (!groups) return Array.from({ length: Math.min(teams, 2 * ties) }, (_, i) => Math.floor(i / 2));
  const inTurn = Array.from({ length: teams }, (_, i) => i % groups.count);
  return filling === 'turns' ? inTurn : inTurn.sort((x, y) => x - y);
}

/**
 * The CupSides that have been drawn into each tie or group.
 * @param {Api.Cup} cup
 * @param {Api.CupStage} stage
 * @param {Hat} hat
 * @returns {Api.CupSide[][]}
 */
export function drawnSides(cup, stage, hat) {
  const places = destinations(cup, stage, hat);
  const sides = [];
  hat.drawn.forEach((position, i) => (sides[places[i]] ??= []).push(stage.teams[position]));
  return sides;
}

/**
 * The `ties` or `groups` of a cup.draw; null until the draw is complete.
 * @param {Api.Cup} cup
 * @param {Api.CupStage} stage
 * @param {Hat} hat
 */
export function typedDraw(cup, stage, hat) {
  if (hat.drawn.length < destinations(cup, stage, hat).length) return null;
  const keys = drawnSides(cup, stage, hat).map(x => x.map(keyOf));
  return roundOf(cup, stage).groups
    ? { groups: keys.map(teams => ({ teams })) }
    : { ties: keys.map(([home, away = '']) => ({ home, away })) };
}

/**
 * A team's button stays in its place once it is drawn, so that the next tap does not miss.
 * @param {Api.Cup} cup
 * @param {Api.CupStage} stage
 * @param {Hat} hat
 * @param {(hat: Hat) => void} change
 */
export function hatFields(cup, stage, hat, change) {
  const { drawn } = hat;
  const hasGroups = Boolean(roundOf(cup, stage).groups);
  const next = destinations(cup, stage, hat)[drawn.length];
  const prompt = () => (hasGroups ? words.intoGroup(groupName(next)) : words.intoTie(next + 1, drawn.length % 2 === 0));
  /** @param {{side: Api.CupSide, position: number}} given */
  const ball = ({ side, position }) =>
    button(
      {
        type: 'button',
        class: 'choice',
        key: position,
        disabled: next === undefined || drawn.includes(position),
        onClick: () => change({ ...hat, drawn: [...drawn, position] })
      },
      sideName(side)
    );
  const balls = stage.teams
    .map((side, position) => ({ side, position }))
    .filter(x => !x.side.vacant)
    .sort((x, y) => sideName(x.side).localeCompare(sideName(y.side)));
  const undo = () => change({ ...hat, drawn: drawn.slice(0, -1) });
  return [
    hasGroups &&
      selectField({
        label: words.filling,
        name: 'filling',
        value: hat.filling,
        options: Object.entries(words.fillings),
        change: filling => change({ ...hat, filling })
      }),
    p({ class: 'summary-line cup-prompt', role: 'status' }, next === undefined ? words.complete : prompt()),
    next !== undefined && div({ class: 'cup-hat' }, ...balls.map(ball)),
    buttonRow(action(words.undo, undo, 'small', { disabled: !drawn.length }))
  ];
}
