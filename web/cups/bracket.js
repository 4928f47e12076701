// A cup's bracket: a tree on a wide screen and on paper, and one round at a time on a phone.
import {
  button,
  classes,
  Component,
  div,
  el,
  h2,
  h3,
  li,
  ol,
  p,
  section,
  span,
  strong,
  ul
} from '../components/elements.js';
import { texts } from '../components/language.js';
import { icon } from '../components/pieces.js';
import { dayOfSeason } from '../shared/words.js';
import { stageName, teamName } from '../shared/cup_words.js';
import { Groups } from './groups.js';
import { fitToSheet } from './sheet.js';
import { sideLabel, tieCard } from './tie.js';
import { currentStage, hasGroups, roundOf, treesOf } from './tree.js';
import './style.js';
import { scroller } from '../components/figures.js';

/** @import { Place, Tree } from './tree.js' */

const trophy = ['M8 4h8v6a4 4 0 0 1-8 0z', 'M12 14v6', 'M8 20h8', 'M8 6H4c0 3 1.5 5 4 5', 'M16 6h4c0 3-1.5 5-4 5'];

/**
 * The winner and the other honours, as far as they are decided.
 * @param {Api.Cup} cup
 */
function honours(cup) {
  const words = texts.cup.honours;
  const decided = Object.keys(words).filter(x => cup[x]);
  return (
    decided.length > 0 &&
    div(
      { class: 'card honours' },
      cup.winner && icon(...trophy),
      ...decided.map(x => p({ key: x, class: x }, span({}, words[x]), ' ', strong({}, teamName(cup, cup[x]))))
    )
  );
}

/**
 * The positions that are decided in a cup that plays for every place.
 * @param {Api.Cup} cup
 */
const positions = cup =>
  cup.positions.length > 0 &&
  section(
    { class: 'card cup-positions' },
    h2({}, texts.cup.positions),
    ol({}, ...cup.positions.map(x => li({ key: x.position, value: x.position }, x.name)))
  );

/**
 * The first and last dates of a round's matches, or those that are planned for it.
 * @param {Api.Cup} cup
 * @param {Api.CupStage} stage
 */
function datesOf(cup, stage) {
  if (cup.format.tournament) return '';
  const own = stage.ties.flatMap(x => x.matches.map(match => match.date)).filter(Boolean);
  const dates = own.length ? own.sort() : roundOf(cup, stage).dates.filter(Boolean).slice(0, 1);
  return [...new Set([dates[0], dates.at(-1)])].filter(Boolean).map(dayOfSeason).join(' – ');
}

/**
 * What a tree does not show of a round: byes, the draw's seed, or who is waiting for the draw.
 * @param {Api.CupStage} stage
 */
function noteOf(stage) {
  const words = texts.cup;
  /** @param {Api.CupSide[]} sides */
  const known = sides => sides.filter(x => x.team).map(x => x.name);
  const unknown = stage.byes.filter(x => !x.team && !x.vacant).length;
  const byes = known(stage.byes);
  const waiting = stage.drawn ? [] : known(stage.teams);
  return [
    waiting.length > 0 && words.inTheDraw(waiting),
    byes.length > 0 && words.byes(byes),
    unknown > 0 && words.laterByes(unknown),
    stage.seed !== undefined && words.drawnWith(stage.seed)
  ]
    .filter(Boolean)
    .join(' ');
}

/** @param {Api.CupTie} tie */
const hasTeam = tie => Boolean(tie.home.team || tie.away.team);

/**
 * @param {{stage: Api.CupStage, cup: Api.Cup, isPreview: boolean | undefined, chosen: Api.CupStage}} context
 * @param {import('./tree.js').Place} place
 */
function placeItem(context, place) {
  const { tie, bye, row, span: rows, isFed, drop } = place;
  return li(
    {
      key: tie ? tie.number : `bye ${row}`,
      class: classes(
        tie ? !hasTeam(tie) && 'distant' : 'bye',
        isFed && 'fed',
        drop !== undefined && (drop < 0 ? 'up' : 'down')
      ),
      style: { '--row': row + 1, '--span': rows, '--drop': Math.abs(drop ?? 0) / rows }
    },
    tie
      ? tieCard({ ...context, tie })
      : div(
          { class: 'cup-tie' },
          div({ class: 'tie-side' }, sideLabel(context, /** @type {Api.CupSide} */ (bye)), span({}, texts.cup.bye))
        )
  );
}

/**
 * How many ties a round has, or will have.
 * @param {Api.Cup} cup
 * @param {Api.CupStage} stage
 */
const tiesIn = (cup, stage) => (stage.drawn ? stage.ties.length : roundOf(cup, stage).ties);

/**
 * @param {{cup: Api.Cup, isPreview: boolean | undefined, chosen: Api.CupStage}} context
 * @param {Tree} tree
 * @param {{stage: Api.CupStage, places: Place[]}} given
 */
function column(context, tree, { stage, places }) {
  const { cup, chosen } = context;
  const blanks = stage.drawn ? 0 : tiesIn(cup, stage);
  const blank = (_, i) => li({ key: i, class: 'blank' }, div({ class: 'cup-tie' }, texts.cup.toBeDrawn));
  return div(
    { key: stage.stage, class: classes('cup-round', stage === chosen && 'chosen') },
    h3({}, span({}, stageName(stage)), ' ', span({ class: 'quiet' }, datesOf(cup, stage))),
    ol(
      { style: { '--rows': blanks || tree.rows } },
      ...places.map(x => placeItem({ ...context, stage }, x)),
      ...Array.from({ length: blanks }, blank)
    )
  );
}

/**
 * @param {{cup: Api.Cup, isPreview: boolean | undefined, chosen: Api.CupStage}} context
 * @param {import('./tree.js').Tree} tree
 */
function treeSection(context, tree) {
  const name = texts.cup.sections[tree.section];
  const isChosen = tree.columns.some(x => x.stage === context.chosen);
  return section(
    { key: tree.columns[0].stage.stage, class: classes('cup-section', isChosen && 'chosen') },
    h2({ class: ['PLATE', 'PLACES'].includes(tree.section) ? '' : 'unseen' }, name),
    scroller(name, div({ class: 'cup-tree' }, ...tree.columns.map(x => column(context, tree, x))))
  );
}

/**
 * The honours and final positions, for a page that arranges them itself.
 * @param {Api.Cup} cup
 */
export const outcomeCards = cup => [honours(cup), positions(cup)];

/**
 * The trees, for such a page.
 * @param {Api.Cup} cup
 */
export const bracketCards = cup =>
  treesOf(cup).map(x => treeSection({ cup, isPreview: true, chosen: cup.stages[0] }, x));

/**
 * A tree's size, including the rounds that are not drawn.
 * @param {Api.Cup} cup
 * @param {Tree} tree
 */
function sizeOf(cup, { rows, columns }) {
  return {
    rows: Math.max(rows, ...columns.map(x => tiesIn(cup, x.stage))),
    columns: columns.length,
    ties: columns.flatMap(x => x.stage.ties).filter(hasTeam).length
  };
}

/** @typedef {{cup: Api.Cup, isPreview?: boolean, stage?: number}} RoundsProperties */

/** @extends {Component<RoundsProperties>} */
class Rounds extends Component {
  constructor(properties) {
    super(properties);
    /** The round that the reader chose. Until then, the page follows the current round. */
    this.state = { stage: 0 };
    /** @type {HTMLElement | null} */
    this.tabs = null;
    this.centred = '';
  }

  componentDidMount() {
    this.componentDidUpdate();
  }

  /** Centres the chosen round's tab when it changes, without scrolling the page. */
  componentDidUpdate() {
    const tab = this.tabs?.querySelector('[aria-pressed=true]');
    if (!this.tabs?.clientWidth || !(tab instanceof HTMLElement)) return;
    const place = `${tab.offsetLeft} ${tab.offsetWidth}`;
    if (place === this.centred) return;
    this.centred = place;
    this.tabs.scrollLeft = tab.offsetLeft - (this.tabs.clientWidth - tab.offsetWidth) / 2;
  }

  /**
   * @param {Api.Cup} cup
   * @param {Api.CupStage} chosen
   */
  roundTabs(cup, chosen) {
    return div(
      {
        class: 'round-tabs',
        role: 'group',
        'aria-label': texts.cup.rounds,
        ref: x => {
          this.tabs = x;
        }
      },
      ...cup.stages.map(x =>
        button(
          {
            key: x.stage,
            type: 'button',
            'aria-pressed': String(x === chosen),
            onClick: () => this.setState({ stage: x.stage })
          },
          stageName(x)
        )
      )
    );
  }

  /** @param {this['props']} properties */
  render({ cup, isPreview, stage: opening }, { stage }) {
    const chosen = cup.stages[(stage || opening) - 1] ?? currentStage(cup);
    const trees = treesOf(cup);
    const notes = trees
      .flatMap(x => x.columns)
      .map(x => ({ stage: x.stage, name: `${stageName(x.stage)}: `, text: noteOf(x.stage) }))
      .filter(x => x.text);
    const { layout, points } = fitToSheet(
      trees.map(x => sizeOf(cup, x)),
      notes.map(x => x.name + x.text)
    );
    return div(
      {
        class: classes('bracket', trees.length > 0 && `sheet-${layout}`),
        style: { '--sheet-type': `${points}pt` }
      },
      honours(cup),
      cup.stages.length > 1 && this.roundTabs(cup, chosen),
      hasGroups(cup, chosen) && el(Groups, { cup, stage: chosen }),
      div({ class: 'cup-trees' }, ...trees.map(x => treeSection({ cup, isPreview, chosen }, x))),
      notes.length > 0 &&
        ul(
          { class: 'round-notes' },
          ...notes.map(x =>
            li({ key: x.stage.stage, class: classes(x.stage === chosen && 'chosen') }, strong({}, x.name), x.text)
          )
        ),
      positions(cup)
    );
  }
}

/**
 * @param {{cup: Api.Cup, stage?: number, isPreview?: boolean}} properties `cup` is the answer of
 *   cup.get. `stage` is the round to open on, by default the current one. `isPreview` leaves out the
 *   links of ties that have not been saved.
 */
export const Bracket = properties => el(Rounds, properties);
