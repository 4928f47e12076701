// One match on This week: its score is saved as it is typed, and a menu has its other actions.
import {
  a,
  button,
  classes,
  Component,
  div,
  el,
  input,
  li,
  p,
  span,
  strong,
  unseen
} from '../components/elements.js';
import { icon } from '../components/pieces.js';
import { reasonOf } from '../match_reason.js';
import { crest } from '../league_pieces.js';
import { isByGoals, takesResult } from '../match_rules.js';
import { accountsOf, pyramidOf } from '../office/catalogue.js';
import { allowsExtraTime, needsShootout, offersShootout } from '../office/cup_ties.js';
import { deskOf, saidOf } from '../office/desk.js';
import { sendAndWarn } from '../office/last_change.js';
import { aboutOf, expected, move, recordScore, takeBack } from '../office/matches.js';
import { drop, latest, lost, refusal, send } from '../office/outbox.js';
import { texts as office } from '../office/texts.js';
import { mayDiscard, unsaved } from '../office/unsaved.js';
import { entryConsequences } from '../office/waiting.js';
import { isDue, today, usualTime } from '../office/weeks.js';
import { toLeague } from '../route.js';
import { day, scoreNote } from '../words.js';
import { kindOf, line, outcomeOf, refereeOf, titleOf, venueOf } from './league_matches.js';
import { MatchMenu } from './match_menu.js';
import { RefereeChoice, usesReferees } from './referee_choice.js';
import { goalBoxes, ScoreTyping } from './score_typing.js';
import { texts } from './texts/matches.js';

const words = texts.row;

/** Up and down, as in a table. */
function goBeside(from, rows) {
  const all = goalBoxes();
  all[all.indexOf(from) + 2 * rows]?.focus();
}

/** A button that leaves the focus, and a phone's keyboard, in the goal box. */
const rowButton = (text, onClick, kind = '') =>
  button(
    {
      type: 'button',
      class: classes('button small', kind),
      key: text,
      onMouseDown: event => event.preventDefault(),
      onClick
    },
    text
  );

const linkButton = (text, onClick) => button({ type: 'button', class: 'link', onClick }, text);

/** A score that the boxes can show. */
const goalsOf = score => (score && isByGoals(score) ? score : null);

/** A telephone number or an address as a link. */
function reach(contact) {
  if (/^[^@\s]+@[^@\s]+$/u.test(contact)) return a({ href: 'mailto:' + contact }, contact);
  if (/^[+\d][\d\s/()-]{4,}$/u.test(contact))
    return a({ href: 'tel:' + contact.replace(/[^\d+]/gu, '') }, contact);
  return contact;
}

/** For a result that is due: what one club has reported, or whom to ask at the home team. */
function reminder({ division: { where, names }, match }) {
  const report = deskOf(where)?.reports.find(x => x.number === match.number);
  if (report?.state === 'ONE_REPORT') {
    const [{ name, score }] = saidOf(names, match, report);
    return span(
      { class: 'entry-ask' },
      office.tasks.says(name, score),
      ' ',
      linkButton(words.accept(score), () => send(recordScore(where, match, names, score)))
    );
  }
  const official = accountsOf(pyramidOf(where.league)).data?.accounts.find(
    x => x.role === 'TEAM_OWNER' && x.teams.includes(match.home) && (x.contact || x.active)
  );
  return (
    official &&
    span(
      { class: 'entry-ask' },
      words.ask(official.name),
      official.contact && [' ', reach(official.contact)]
    )
  );
}

/**
 * The match whose box had the focus last. It keeps its button when the focus leaves, or the page
 * would shift under the finger that is tapping something else.
 * @type {MatchRow | null}
 */
let currentRow = null;

/** The division of the match that was typed into last, while it is on the page. */
export const typedLeague = () => currentRow?.props.item.division.where.league ?? '';

/** @param {Element | null} question */
function reveal(question) {
  question?.scrollIntoView({ block: 'nearest' });
}

/**
 * Properties: `season`, the LeagueSeason; `item`, a LeagueMatch; `position` of its division in the
 * league, from 0; `hasClash`.
 */
export class MatchRow extends Component {
  constructor(properties) {
    super(properties);
    /** @type {{menu: {part?: string, typed?: object} | null, isAppointing: boolean}} */
    this.state = { menu: null, isAppointing: false };
    this.typing = new ScoreTyping({
      recorded: () => goalsOf(this.match.score),
      isInFuture: () => this.match.date > today(),
      box: side => document.querySelector('#' + this.boxId(side)),
      record: score => this.record(score),
      withdraw: () => send(takeBack(this.division.where, this.match, this.division.names)),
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
    if (needsShootout(division.entry.list, match, score))
      this.setState({ menu: { part: 'result', typed: score } });
    else send(recordScore(division.where, match, division.names, score));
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

  /** What has to be settled before the typed result is saved. */
  question() {
    const { typing, match } = this;
    const { score, question } = typing;
    if (!question || !score) return null;
    const save = words.save;
    return div(
      { class: 'entry-question', role: 'alert', key: question, ref: reveal },
      strong({}, words.notSavedYet),
      question === 'future'
        ? [
            p({ key: 'p' }, office.match.inFuture(day(match.date))),
            rowButton(save(score), () => typing.save(true), 'main'),
            rowButton(words.cancel, () => typing.cancel())
          ]
        : [
            p({ key: 'p' }, words.whichScore),
            ...typing.longScores().map(x => rowButton(save(x), () => typing.keepLong(x))),
            rowButton(save(score), () => typing.keepShort())
          ]
    );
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

  refused(entry) {
    if (entry.needsConfirmation) return entryConsequences(entry);
    const typed = goalsOf(entry.shown?.score);
    const recorded = goalsOf(this.props.item.stored.score);
    const isRace = typed && recorded && entry.code !== 'invalid-argument';
    const saveTyped = () => {
      drop(entry);
      this.record(typed);
    };
    return div(
      { class: 'entry-refused', role: 'alert' },
      strong({}, isRace ? words.twoResults : words.notSaved),
      p({}, isRace ? words.recordedMeanwhile(recorded, typed) : entry.sentence),
      typed && rowButton(words.save(typed), saveTyped, 'main'),
      rowButton(isRace ? words.keep(recorded) : office.dismiss, () => drop(entry))
    );
  }

  /** How far the entry is, or why the match has no score. */
  status() {
    const { match, division } = this;
    const { where, names, fixtures, entry } = division;
    const about = aboutOf(where, match);
    if (refusal(about)) return this.refused(refusal(about));
    if (latest(about)?.state === 'waiting')
      return span({ class: 'entry-waits' }, lost() ? words.waitsHere : words.saving);
    if (this.typing.isHalf && !this.typing.isLong)
      return span({ class: 'entry-half' }, words.oneSide);
    const goals = goalsOf(match.score);
    if (goals && !scoreNote(goals)) {
      const openResult = () => this.setState({ menu: { part: 'result' } });
      if (offersShootout(entry.list, match, goals)) return linkButton(words.addShootout, openResult);
      if (allowsExtraTime(entry.list, match)) return linkButton(words.addExtraTime, openResult);
      return span({ class: 'entry-done' }, unseen(words.saved));
    }
    const outcome = outcomeOf({ division, match });
    const date = match.state === 'POSTPONED' && match.postponed_from;
    const restore = () =>
      sendAndWarn(move(where, match, names, { date, time: usualTime(fixtures, date) }));
    return (
      outcome &&
      span(
        { class: 'entry-state' },
        outcome,
        match.reason && `: ${reasonOf(match, entry.list)}`,
        date && [' ', linkButton(words.undo, restore)]
      )
    );
  }

  /** Kick-off, ground and referee. */
  details() {
    const { season, item, hasClash } = this.props;
    const referee = refereeOf(item);
    const isToPlay = takesResult(item.match);
    const name = referee && texts.referee.appointed(referee.name, referee.state);
    const { isAppointing } = this.state;
    return div(
      { class: 'entry-details' },
      span({}, line(item.match.time, venueOf(season, item), kindOf(item), !isToPlay && name)),
      hasClash && span({ class: 'tag bad' }, texts.clash),
      isToPlay &&
        usesReferees(item.division.where) &&
        button(
          {
            type: 'button',
            class: 'link',
            'aria-expanded': String(isAppointing),
            onClick: () => this.setState({ isAppointing: !isAppointing })
          },
          name || texts.referee.appoint
        ),
      isAppointing && el(RefereeChoice, { item, done: () => this.setState({ isAppointing: false }) })
    );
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

  render({ season, item }, { menu }) {
    const { match } = this;
    return li(
      {
        class: classes('entry', match.score && 'played', menu && 'chosen'),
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
        : div({ class: 'entry-goals none' }, '–'),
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
      this.details(),
      div(
        { class: 'entry-status' },
        this.question() ?? this.status(),
        this.longScore(),
        isDue(match) && reminder(item)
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
