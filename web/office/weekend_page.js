// The weekend on one page: results typed one after the other, saved as they are typed, and what
// became of the matches that were not played.
import {
  a,
  button,
  classes,
  Component,
  div,
  el,
  h2,
  input,
  li,
  p,
  section,
  span,
  strong,
  table,
  tbody,
  td,
  th,
  thead,
  tr,
  ul,
  unseen
} from '../components/elements.js';
import { read } from '../components/data.js';
import { crest, progress } from '../league_pieces.js';
import { empty, heading, icon, instead } from '../components/pieces.js';
import { leaguePath, replace, toLeague } from '../route.js';
import { day, shortName } from '../words.js';
import { accountsOf, isOfficial, me, pyramidOf } from './catalogue.js';
import { deskOf, saidOf, words } from './desk.js';
import { MatchMenu } from './match_menu.js';
import { aboutOf, expected, isOpen, move, recordScore, takeBack } from './matches.js';
import { drop, latest, lost, refusal, send } from './outbox.js';
import { goalBoxes, ScoreTyping } from './score_typing.js';
import { Tasks } from './tasks.js';
import { texts } from './texts.js';
import { mayDiscard, unsaved } from './unsaved.js';
import { currentWeek, missing, today, usualTime, weeksOf } from './weeks.js';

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

const counted = score => (score && (score.award ?? 'BY_GOALS') === 'BY_GOALS' ? score : null);

/**
 * The match whose box had the focus last. It keeps its button when the focus leaves, or the page
 * would shift under the finger that is tapping something else.
 * @type {MatchRow | null}
 */
let currentRow = null;

/** @param {Element | null} question */
function reveal(question) {
  question?.scrollIntoView({ block: 'nearest' });
}

class MatchRow extends Component {
  constructor(properties) {
    super(properties);
    this.state = { menu: false };
    this.typing = new ScoreTyping({
      recorded: () => counted(this.match.score),
      isInFuture: () => this.match.date > today(),
      box: side => document.querySelector(`#goals-${this.match.number}-${side}`),
      record: ({ home, away }) =>
        send(recordScore(this.props.where, this.match, this.props.names, home, away)),
      withdraw: () => send(takeBack(this.props.where, this.match, this.props.names)),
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
  }

  get match() {
    return expected(this.props.where, this.props.match);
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
    const save = texts.weekend.saveAllTheSame;
    return div(
      { class: 'entry-question', role: 'alert', key: question, ref: reveal },
      strong({}, texts.weekend.notSavedYet),
      question === 'future'
        ? [
            p({ key: 'p' }, texts.weekend.inFuture(day(match.date))),
            rowButton(save(score), () => typing.save(true), 'main'),
            rowButton(texts.weekend.cancel, () => typing.cancel())
          ]
        : [
            p({ key: 'p' }, texts.weekend.whichScore),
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
        ? rowButton(texts.weekend.saveAllTheSame(typing.score), () => typing.save(), 'main')
        : span({}, texts.weekend.typeBoth);
    return currentRow === this && rowButton(texts.weekend.tenOrMore, () => typing.beginLong());
  }

  goals(side) {
    const { names } = this.props;
    const match = this.match;
    const other = side === 'home' ? 'away' : 'home';
    const id = `goals-${match.number}-${side}`;
    return input({
      id,
      class: 'goals',
      type: 'text',
      inputmode: 'numeric',
      autocomplete: 'off',
      enterkeyhint: 'next',
      value: this.typing.value(side),
      'aria-label': texts.weekend.goalsOf(names.get(match[side]), names.get(match[other])),
      onFocus: event => this.enter(event),
      onInput: event => this.typing.input(side, event),
      onKeyDown: event => this.key(side, event)
    });
  }

  /** What to read about the match: how far it is, or why it has no result. */
  status() {
    const { where, names, fixtures } = this.props;
    const match = this.match;
    const about = aboutOf(where, match);
    const no = refusal(about);
    if (no) {
      const typed = counted(no.shown?.score);
      const recorded = counted(this.props.match.score);
      const both = typed && recorded;
      return div(
        { class: 'entry-refused', role: 'alert' },
        strong({}, both ? texts.weekend.twoResults : texts.weekend.notSaved),
        p({}, both ? texts.weekend.recordedMeanwhile(recorded, typed) : no.sentence),
        typed &&
          button(
            {
              type: 'button',
              class: 'button small main',
              onClick: () => {
                drop(no);
                send(recordScore(where, this.match, names, typed.home, typed.away));
              }
            },
            texts.weekend.saveAllTheSame(typed)
          ),
        button(
          { type: 'button', class: 'button small', onClick: () => drop(no) },
          both ? texts.weekend.leave(recorded) : texts.weekend.forget
        )
      );
    }
    const last = latest(about);
    if (last?.state === 'waiting')
      return span(
        { class: 'entry-waits' },
        lost() ? texts.weekend.waitsHere : texts.weekend.isSaved
      );
    if (this.typing.isHalf && !this.typing.isLong)
      return span({ class: 'entry-half' }, texts.weekend.oneSide);
    const state = match.state ?? 'SCHEDULED';
    if (match.score && !counted(match.score))
      return span(
        { class: 'entry-state' },
        texts.match.awarded(match.score.award, names.get(match.home), names.get(match.away)),
        match.reason && `: ${match.reason}`
      );
    if (match.score)
      return span({ class: 'entry-done' }, icon('M5 12l5 5 9-10'), unseen(texts.weekend.saved));
    if (state === 'SCHEDULED') return null;
    return span(
      { class: 'entry-state' },
      texts.match.states[state],
      match.reason && `: ${match.reason}`,
      state === 'POSTPONED' &&
        match.postponed_from && [
          ' ',
          button(
            {
              type: 'button',
              class: 'link',
              onClick: () =>
                send(
                  move(where, match, names, {
                    date: match.postponed_from,
                    time: usualTime(fixtures, match.postponed_from)
                  })
                )
            },
            texts.weekend.undo
          )
        ]
    );
  }

  side(side) {
    const { names, where } = this.props;
    const team = this.match[side];
    const name = names.get(team) ?? team;
    return a(
      { class: 'entry-team ' + side, href: toLeague(where, 'team', team), tabindex: '-1' },
      crest(team, name, 24),
      span({ class: 'long' }, name),
      span({ class: 'short' }, shortName(name))
    );
  }

  render({ where, names, fixtures, contact }, { menu }) {
    const match = this.match;
    const takesGoals = isOpen(match) || counted(match.score);
    const name = `${names.get(match.home)} – ${names.get(match.away)}`;
    return li(
      {
        class: classes('entry', match.score && 'played', menu && 'chosen'),
        ...unsaved(this.typing.isUnsaved),
        onFocusOut: event => {
          if (!event.currentTarget.contains(event.relatedTarget)) this.typing.leave();
        }
      },
      span({ class: 'entry-time' }, match.time),
      this.side('home'),
      takesGoals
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
          'aria-expanded': String(menu),
          'aria-label': texts.weekend.more(name),
          onClick: event => {
            if (mayDiscard(event.currentTarget.closest('.entry').querySelector('.match-menu')))
              this.setState({ menu: !menu });
          }
        },
        icon('M5 12h.01', 'M12 12h.01', 'M19 12h.01')
      ),
      div({ class: 'entry-status' }, this.question() ?? this.status(), this.longScore(), contact),
      menu &&
        el(MatchMenu, {
          where,
          match,
          names,
          fixtures,
          close: () => this.setState({ menu: false })
        })
    );
  }
}

/** A telephone number or an address as a link. */
function reach(contact) {
  if (/^[^@\s]+@[^@\s]+$/u.test(contact)) return a({ href: 'mailto:' + contact }, contact);
  if (/^[+\d][\d\s/()-]{4,}$/u.test(contact))
    return a({ href: 'tel:' + contact.replace(/[^\d+]/gu, '') }, contact);
  return contact;
}

/** Whom to ask for a result: who has the account of the hosts. */
function whomToAsk(where) {
  const known = isOfficial(me(), where.league) ? accountsOf(pyramidOf(where.league)).data : null;
  return match => {
    const holder = known?.accounts.find(
      x => x.role === 'TEAM_OWNER' && x.teams.includes(match.home)
    );
    if (!holder) return null;
    return span(
      { class: 'entry-ask' },
      texts.weekend.ask(holder.name),
      holder.contact && [' ', reach(holder.contact)]
    );
  };
}

/** What one club has said of a match while the other one is silent. */
function oneReport(where, names, match, said) {
  if (said?.state !== 'ONE_REPORT') return null;
  const [{ name, score }] = saidOf(names, match, said);
  return span(
    { class: 'entry-ask' },
    texts.tasks.says(name, score),
    ' ',
    button(
      {
        type: 'button',
        class: 'link',
        onClick: () => send(recordScore(where, match, names, score.home, score.away))
      },
      texts.tasks.take(words(score))
    )
  );
}

/** The table beside the results: what they change is seen at once. */
function SmallTable({ where }) {
  const known = read(leaguePath(where) + 'table').data;
  if (!known?.rows.length) return null;
  return section(
    { class: 'card flush small-table', 'aria-label': texts.weekend.table },
    table(
      {},
      thead(
        {},
        tr(
          {},
          th({ scope: 'col', class: 'n' }, '#'),
          th({ scope: 'col' }, texts.weekend.table),
          th({ scope: 'col', class: 'n' }, texts.weekend.played),
          th({ scope: 'col', class: 'n' }, texts.weekend.points)
        )
      ),
      tbody(
        {},
        ...known.rows.map(x =>
          tr(
            { key: x.team },
            td({ class: 'n' }, x.position),
            th({ scope: 'row' }, crest(x.team, x.name, 18), ' ', shortName(x.name)),
            td({ class: 'n' }, x.played),
            td({ class: 'n points' }, x.points)
          )
        )
      )
    ),
    a({ class: 'more', href: toLeague(where, 'table') }, texts.weekend.toTable)
  );
}

export function WeekendPage({ where }) {
  const source = read(leaguePath(where) + 'fixtures');
  const absent = instead(source, texts.weekend.theMatches, 8);
  if (absent) return div({}, heading(texts.weekend.title), absent);
  const fixtures = source.data.fixtures.map(x => expected(where, x));
  const names = new Map(source.data.teams.map(x => [x.team, x.name]));
  const { weeks, undated } = weeksOf(fixtures);
  if (!weeks.length)
    return div({}, heading(texts.weekend.title), empty(texts.weekend.none, texts.weekend.noneYet));
  const now = currentWeek(weeks);
  const chosen = weeks.findIndex(x => x.monday === where.rest[0]);
  const at = chosen < 0 ? now : chosen;
  const week = weeks[at];
  const go = index => replace(toLeague(where, 'weekend', weeks[index].monday));
  const step = (index, words, drawing) =>
    button(
      {
        type: 'button',
        class: 'icon-button',
        disabled: index < 0 || index >= weeks.length,
        onClick: () => go(index),
        'aria-label': words
      },
      icon(drawing)
    );
  const original = new Map(source.data.fixtures.map(x => [x.number, x]));
  const ask = whomToAsk(where);
  const desk = deskOf(where);
  const said = new Map((desk?.reports ?? []).map(x => [x.number, x]));
  const late = missing(week.matches);
  const older = missing(weeks.slice(0, now).flatMap(x => x.matches)).filter(
    x => !week.matches.includes(x)
  );
  const postponed = fixtures.filter(
    x => x.state === 'POSTPONED' && !week.matches.includes(x)
  ).length;
  const decided = week.matches.filter(x => !isOpen(x)).length;
  const row = x =>
    el(MatchRow, {
      key: x.number,
      where,
      match: original.get(x.number),
      names,
      fixtures,
      contact: late.includes(x) && (oneReport(where, names, x, said.get(x.number)) ?? ask(x))
    });
  const days = new Map();
  for (const x of week.matches) {
    const on = x.date || x.postponed_from;
    days.set(on, [...(days.get(on) ?? []), x]);
  }
  const oldest = older[0] && weeks.findIndex(x => x.matches.includes(older[0]));
  return div(
    { class: 'columns weekend' },
    div(
      {},
      heading(
        texts.weekend.title,
        progress(decided, week.matches.length, texts.weekend.progress(decided, week.matches.length))
      ),
      div(
        { class: 'toolbar week-bar' },
        step(at - 1, texts.weekend.before, 'M15 5l-7 7 7 7'),
        strong(
          { class: 'grow week-name' },
          week.first === week.last ? day(week.first) : `${day(week.first)} – ${day(week.last)}`
        ),
        step(at + 1, texts.weekend.after, 'M9 5l7 7-7 7'),
        at !== now &&
          button({ type: 'button', class: 'button', onClick: () => go(now) }, texts.weekend.current)
      ),
      el(Tasks, { where, names, fixtures, requests: source.data.requests, desk }),
      older.length > 0 &&
        oldest !== at &&
        p(
          { class: 'hint' },
          a(
            { href: toLeague(where, 'weekend', weeks[oldest].monday) },
            texts.weekend.older(older.length)
          )
        ),
      postponed > 0 &&
        p({ class: 'hint' }, a({ href: toLeague(where, 'mend') }, texts.weekend.needDays(postponed))),
      p({ class: 'quiet keys' }, texts.weekend.keys),
      ...[...days].map(([date, matches]) =>
        section(
          { class: 'card entries', key: date, 'aria-label': day(date) },
          days.size > 1 && h2({ class: 'day' }, day(date)),
          ul({}, ...matches.map(row))
        )
      ),
      undated.length > 0 &&
        section(
          { class: 'card entries' },
          h2({ class: 'day' }, texts.weekend.undated),
          ul({}, ...undated.map(row))
        )
    ),
    el(SmallTable, { where })
  );
}
