// One match on This week: its score is saved as it is typed, and a menu has its other actions.
import { a, button, classes, Component, div, el, input, li, span } from '../components/elements.js';
import { icon } from '../components/pieces.js';
import { crest, walkoverMark } from '../shared/league_pieces.js';
import { isWalkover, takesResult } from '../shared/match_rules.js';
import { needsShootout } from '../signed_in/cup_ties.js';
import { expected, recordScore } from '../signed_in/matches.js';
import { send } from '../signed_in/outbox.js';
import { mayDiscard, unsaved } from '../signed_in/unsaved.js';
import { isDue, today } from '../signed_in/weeks.js';
import { toLeague } from '../shared/route.js';
import { goalsText } from '../shared/words.js';
import { titleOf } from '../fixtures/league_matches.js';
import { MatchDetails } from './match_details.js';
import { MatchMenu } from './match_menu.js';
import { goalsOf, question, reminder, rowButton, status } from './match_status.js';
import { RemindClubs } from './remind_clubs.js';
import { needsRemovalForm, removeResult } from './result_removal.js';
import { goalBoxes, ScoreTyping } from './score_typing.js';
import { texts } from '../fixtures/texts/matches.js';

/** @import { LeagueMatch } from '../fixtures/league_matches.js' */

const words = texts.row;

/** @param {Api.Score} score */
const awardedScore = score => (isWalkover(score) ? walkoverMark(score) : goalsText(score));

/** Up and down, as in a table. */
function goBeside(from, rows) {
  const all = goalBoxes();
  all[all.indexOf(from) + 2 * rows]?.focus();
}

/**
 * The match whose box had the focus last. It keeps its button when the focus leaves, or the page
 * would shift under the finger that is tapping something else.
 * @type {MatchRow | null}
 */
let currentRow = null;

/** The division of the match that was typed into last, while it is on the page. */
export const typedLeague = () => currentRow?.props.item.division.where.league ?? '';

/**
 * @typedef {{item: LeagueMatch, position: number, season: Api.LeagueSeason, hasClash: boolean,
 *   isLinked: boolean}} MatchRowProperties
 */

/**
 * Properties: `season`, the LeagueSeason; `item`, a LeagueMatch; `position` of its division in the
 * league, from 0; `hasClash`; `isLinked` if the address names this match.
 * @extends {Component<MatchRowProperties>}
 */
export class MatchRow extends Component {
  constructor(properties) {
    super(properties);
    /** @type {{menu: {part?: string, typed?: object} | null}} */
    this.state = { menu: null };
    this.typing = new ScoreTyping({
      recorded: () => goalsOf(this.match.score),
      isInFuture: () => this.match.date > today(),
      box: side => document.querySelector('#' + this.boxId(side)),
      record: score => this.record(score),
      withdraw: () => this.withdraw(),
      redraw: () => this.setState({})
    });
    this.flush = () => this.typing.flush();
  }

  componentDidMount() {
    addEventListener('pagehide', this.flush);
    // A phone may end a hidden page without another event.
    document.addEventListener('visibilitychange', this.flush);
  }

  componentWillUnmount() {
    removeEventListener('pagehide', this.flush);
    document.removeEventListener('visibilitychange', this.flush);
    this.flush();
    this.typing.stopWaiting();
    if (currentRow === this) currentRow = null;
  }

  get division() {
    return this.props.item.division;
  }

  /** Newer than `item.match` between two drawings. */
  get match() {
    return expected(this.division.where, this.props.item.stored);
  }

  boxId(side) {
    const { position } = this.props;
    return `goals-${position ? `d${position + 1}-` : ''}${this.match.number}-${side}`;
  }

  /** A decider or a cup tie cannot end level, so its shoot-out is asked for first. */
  record(score) {
    const { match, division } = this;
    if (needsShootout(division.entry.list, match, score)) this.setState({ menu: { part: 'result', typed: score } });
    else send(recordScore(division.where, match, division.names, score));
  }

  withdraw() {
    const item = { ...this.props.item, match: this.match };
    if (needsRemovalForm(item)) this.setState({ menu: { part: 'removal' } });
    else removeResult(item);
  }

  /** The next digit replaces what is in the box. */
  enter(event) {
    const box = event.currentTarget;
    const { value } = box;
    for (const row of [currentRow, this]) row?.setState({});
    currentRow = this;
    box.select();
    // A finger puts the cursor somewhere after this.
    setTimeout(() => document.activeElement === box && box.value === value && box.select());
  }

  key(side, event) {
    const steps = { ArrowDown: 1, ArrowUp: -1 };
    if (!steps[event.key]) return this.typing.key(side, event);
    event.preventDefault();
    return goBeside(event.currentTarget, steps[event.key]);
  }

  /** The way to ten goals or more, shown at the match that is being typed. */
  longScore() {
    const { typing } = this;
    if (typing.question) return null;
    if (typing.isLong)
      return typing.score && typing.isTyped
        ? rowButton(words.save(typing.score), () => typing.save(), 'main')
        : span({}, words.typeBoth);
    return currentRow === this && rowButton(words.tenOrMore, () => typing.beginLong());
  }

  goals(side) {
    const { names } = this.division;
    const match = this.match;
    const other = side === 'home' ? 'away' : 'home';
    return input({
      id: this.boxId(side),
      class: 'goals',
      type: 'text',
      inputmode: 'numeric',
      autocomplete: 'off',
      enterkeyhint: 'next',
      value: this.typing.value(side),
      'aria-label': words.goalsOf(names.get(match[side]), names.get(match[other])),
      onFocus: event => this.enter(event),
      onInput: event => this.typing.input(side, event),
      onKeyDown: event => this.key(side, event)
    });
  }

  side(side) {
    const { names, where } = this.division;
    const team = this.match[side];
    const name = names.get(team) ?? team;
    return a(
      { class: 'entry-team ' + side, href: toLeague(where, 'team', team), tabindex: '-1' },
      crest(team, name, 24),
      span({}, name)
    );
  }

  /** @param {this['props']} properties */
  render({ season, item, hasClash, isLinked }, { menu }) {
    const { match } = this;
    return li(
      {
        class: classes('entry', match.score && 'played', menu && 'chosen', isLinked && 'linked'),
        tabindex: isLinked ? '-1' : undefined,
        ...unsaved(this.typing.isUnsaved),
        onFocusOut: event => {
          if (!event.currentTarget.contains(event.relatedTarget)) this.typing.leave();
        }
      },
      this.side('home'),
      takesResult(match) || goalsOf(match.score)
        ? div(
            { class: 'entry-goals' },
            this.goals('home'),
            span({ class: 'dash', 'aria-hidden': 'true' }, '–'),
            this.goals('away')
          )
        : div({ class: 'entry-goals none' }, match.score ? awardedScore(match.score) : '–'),
      this.side('away'),
      button(
        {
          type: 'button',
          class: 'icon-button more-button',
          'aria-expanded': String(Boolean(menu)),
          'aria-label': words.more(titleOf(item)),
          onClick: event => {
            if (mayDiscard(event.currentTarget.closest('.entry').querySelector('.match-menu')))
              this.setState({ menu: menu ? null : {} });
          }
        },
        icon('M5 12h.01', 'M12 12h.01', 'M19 12h.01')
      ),
      el(MatchDetails, { season, item, hasClash }),
      div(
        { class: 'entry-status' },
        question(this) ?? status(this),
        this.longScore(),
        isDue(match) && reminder(item),
        isDue(match) && el(RemindClubs, { item })
      ),
      menu &&
        el(MatchMenu, {
          ...menu,
          key: menu.part,
          season,
          item,
          close: () => this.setState({ menu: null })
        })
    );
  }
}
