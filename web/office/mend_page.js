// New days for matches that were called off, around what was played, and with as few changes of the
// rest as possible.
import { button, Component, div, el, form, h2, li, p, ul } from '../components/elements.js';
import { read } from '../components/data.js';
import { heading, instead } from '../components/pieces.js';
import { leaguePath } from '../route.js';
import { day } from '../words.js';
import { closedWishes, deskOf } from './desk.js';
import { draftReport } from './draft_list.js';
import { ask, longPatienceMs, send } from './outbox.js';
import { texts } from './texts.js';
import { unsaved } from './unsaved.js';
import { missing, today, usualTime } from './weeks.js';
import { WishBox } from './wish_box.js';
import { weekdayOf, wishText } from './wishes.js';

const isWithoutDay = x => !x.date && !x.score && !['VOID', 'REMOVED'].includes(x.state);
const when = x => (x?.date ? [day(x.date), x.time].filter(Boolean).join(', ') : texts.history.noDate);

const isOwnWish = x => x.line > 0 && !/^(?:listed|played):/u.test(x.wish);

/** Meetings of the same two at the same ground, in the order in which they are played. */
function byPair(fixtures) {
  const found = new Map();
  for (const x of [...fixtures].sort((a, b) => (a.date || '9').localeCompare(b.date || '9'))) {
    const pair = x.home + ' ' + x.away;
    found.set(pair, [...(found.get(pair) ?? []), x]);
  }
  return found;
}

/** What another list would change: each match as it is, and as it was. */
export function changesOf(before, after) {
  const old = byPair(before.filter(x => !x.play_off && !['VOID', 'REMOVED'].includes(x.state)));
  return [...byPair(after)].flatMap(([pair, matches]) =>
    matches
      .map((is, i) => ({ is, was: old.get(pair)?.[i] }))
      .filter(({ is, was }) => was?.date !== is.date || (was.time && was.time !== is.time))
  );
}

export class MendPage extends Component {
  constructor(properties) {
    super(properties);
    /** @type {{wishes: string[], draft: any, busy: boolean, wrong: string, done: string}} */
    this.state = { wishes: [], draft: null, busy: false, wrong: '', done: '' };
  }

  /** The days and times are those that the list has. */
  async find({ fixtures, rules }, closed) {
    this.setState({ busy: true, wrong: '', done: '' });
    const wishes = this.wishBox?.add() ?? this.state.wishes;
    const dated = fixtures.filter(x => x.date && !x.play_off);
    const start = dated.map(x => x.date).sort()[0] ?? today();
    const counts = new Map();
    for (const x of dated)
      counts.set(weekdayOf(x.date), (counts.get(weekdayOf(x.date)) ?? 0) + 1);
    // A match that was moved into the week once is no match day of the league.
    const days = [...counts].filter(([, x]) => x * 10 >= dated.length).map(([x]) => x);
    const outcome = await ask({
      method: 'POST',
      path: leaguePath(this.props.where) + 'fixtures/draft',
      patience: longPatienceMs,
      body: {
        wishes: wishText({
          start,
          time: usualTime(dated, '') || '15:00',
          days: days.length ? days : [weekdayOf(start)],
          meetings: rules?.meetings || 2,
          wishes: [...closed, ...wishes]
        })
      }
    });
    this.setState({
      busy: false,
      draft: outcome.ok ? outcome.body : null,
      wrong: outcome.ok ? '' : outcome.body.detail
    });
  }

  async accept() {
    const { draft } = this.state;
    this.setState({ busy: true, wrong: '' });
    const outcome = await send({
      method: 'POST',
      path: leaguePath(this.props.where) + 'fixtures',
      body: draft.list,
      label: texts.mend.title
    });
    this.setState(
      outcome.ok
        ? { busy: false, draft: null, done: outcome.body.text ?? texts.form.done }
        : { busy: false, wrong: outcome.body.detail }
    );
  }

  draft(fixtures) {
    const { draft, busy } = this.state;
    const names = new Map(draft.list.teams.map(x => [x.team, x.name]));
    const changes = changesOf(fixtures, draft.list.fixtures);
    return div(
      { class: 'card stack', role: 'status', ...unsaved(changes.length > 0 && !busy) },
      h2({}, texts.mend.changes(changes.length)),
      ul(
        { class: 'plain' },
        ...changes.map(({ is, was }, i) =>
          li(
            { key: i },
            texts.mend.change(
              `${names.get(is.home)} – ${names.get(is.away)}`,
              when(is),
              when(was)
            )
          )
        )
      ),
      // What was played breaks wishes too, and the changes stand above.
      draftReport({ ...draft, unmet: draft.unmet.filter(x => x.must || isOwnWish(x)) }),
      div(
        { class: 'toolbar' },
        changes.length > 0 &&
          button(
            { type: 'button', class: 'button main', disabled: busy, onClick: () => this.accept() },
            busy ? texts.form.busy : texts.mend.accept
          ),
        button(
          { type: 'button', class: 'button', onClick: () => this.setState({ draft: null }) },
          texts.mend.back
        )
      )
    );
  }

  render({ where }, { wishes, draft, busy, wrong, done }) {
    const source = read(leaguePath(where) + 'fixtures');
    const absent = instead(source, texts.mend.theList, 8);
    if (absent) return div({}, heading(texts.mend.title), absent);
    const { fixtures, teams } = source.data;
    const undated = fixtures.filter(isWithoutDay).length;
    const clubs = new Map(teams.map(x => [x.team, x.name]));
    const closed = closedWishes(deskOf(where)?.closed ?? [], clubs, today());
    return div(
      { class: 'narrow stack' },
      heading(texts.mend.title),
      p({}, texts.mend.help),
      p({ class: 'summary-line' }, texts.mend.open(undated, missing(fixtures).length)),
      done && p({ class: 'summary-line', role: 'status' }, done),
      wrong && p({ class: 'bad-words', role: 'alert' }, wrong),
      draft
        ? this.draft(fixtures)
        : form(
            {
              class: 'card stack',
              onSubmit: event => {
                event.preventDefault();
                this.find(source.data, closed);
              }
            },
            closed.length > 0 && p({}, texts.mend.closed(closed)),
            el(WishBox, {
              shown: x => (this.wishBox = x),
              clubs: teams.map(x => x.name),
              wishes,
              change: x => this.setState({ wishes: x })
            }),
            button(
              { type: 'submit', class: 'button main', disabled: busy },
              busy ? texts.form.busy : texts.mend.find
            )
          )
    );
  }
}
