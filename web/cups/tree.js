// Arranges a cup's knock-out rounds as trees, with each tie beside the ties that lead to it.

/**
 * @typedef {object} Place A tie in a tree, or a bye between two of a team's ties.
 * @property {Api.CupTie} [tie]
 * @property {Api.CupSide} [bye] The side that has the bye.
 * @property {number} row The first of its rows, from 0.
 * @property {number} span The number of rows that it is centred in.
 * @property {boolean} isFed Whether a line leads to it.
 * @property {number} [drop] How many rows lower the next place is, if a line leads there.
 */

/**
 * @typedef {object} Tree
 * @property {string} section
 * @property {number} rows
 * @property {{stage: Api.CupStage, places: Place[]}[]} columns A round that is not drawn has no places.
 */

/**
 * A round's settings.
 * @param {Api.Cup} cup
 * @param {Api.CupStage} stage
 */
export const roundOf = (cup, stage) => cup.format.rounds[stage.stage - 1];

/**
 * Whether a round is played in groups, even before they are drawn.
 * @param {Api.Cup} cup
 * @param {Api.CupStage} stage
 */
export const hasGroups = (cup, stage) => roundOf(cup, stage).groups?.count > 0;

/**
 * The round that is being played or is next; the last of the main draw once all are over.
 * @param {Api.Cup} cup
 */
export const currentStage = cup =>
  cup.stages.find(x => !x.complete) ?? cup.stages.findLast(x => x.section === 'MAIN_DRAW');

/** @param {{row: number, span: number}} place */
const middleOf = ({ row, span }) => row + span / 2;

/**
 * Works back from the last round that is drawn, because a later draw decides which ties are
 * neighbours.
 * @param {Api.CupStage[]} stages
 * @returns {Tree}
 */
function treeOf(stages) {
  const columns = stages.map(stage => ({ stage, places: /** @type {Place[]} */ ([]) }));
  const placed = new Set();
  let rows = 0;

  /** @param {Api.CupSide} side */
  const isFromTree = side => side.source === 'WINNER_OF_TIE' && side.from_stage >= stages[0].stage;

  /** @type {(at: number, side: Api.CupSide) => Place[]} The place in column `at` that a side comes from. */
  const origin = (at, side) => {
    if (at < 0 || !isFromTree(side)) return [];
    if (side.from_stage < stages[at].stage) return [add(at, { bye: side }, [side])];
    const tie = stages[at].ties.find(x => x.number === side.from);
    return tie && !placed.has(tie) ? [addTie(at, tie)] : [];
  };

  /** @type {(at: number, content: object, sides: Api.CupSide[]) => Place} */
  const add = (at, content, sides) => {
    const row = rows;
    const earlier = sides.flatMap(x => origin(at - 1, x));
    if (!earlier.length) ++rows;
    const place = { ...content, row, span: rows - row, isFed: earlier.length > 0 };
    for (const x of earlier) x.drop = middleOf(place) - middleOf(x);
    columns[at].places.push(place);
    return place;
  };

  /**
   * @param {number} at
   * @param {Api.CupTie} tie
   */
  const addTie = (at, tie) => {
    placed.add(tie);
    return add(at, { tie }, [tie.home, tie.away]);
  };

  for (let at = stages.length - 1; at >= 0; --at)
    if (stages[at].drawn) for (const tie of stages[at].ties) if (!placed.has(tie)) addTie(at, tie);
  return { section: stages[0].section, rows, columns };
}

/**
 * One tree for the main draw, one for the third-place match and one for the plate or the matches for
 * places. A group stage between knock-out rounds divides the main draw in two.
 * @param {Api.Cup} cup
 * @returns {Tree[]}
 */
export function treesOf(cup) {
  const runs = [];
  for (const stage of cup.stages.filter(x => !hasGroups(cup, x))) {
    const run = runs.at(-1) ?? [];
    const last = run.at(-1);
    if (last?.stage === stage.stage - 1 && last.section === stage.section) run.push(stage);
    else runs.push([stage]);
  }
  return runs.map(treeOf);
}
