// "Find new dates": shows the dates that the server proposes, and saves exactly those.
import { action, buttonRow, problem, textField } from '../components/controls.js';
import { a, Component, div, el, li, p, strong, ul } from '../components/elements.js';
import { phraseText } from '../components/phrases.js';
import { longPatienceMs } from '../office/outbox.js';
import { later, today } from '../office/weeks.js';
import { toLeague } from '../route.js';
import { Form } from './forms.js';
import { seasonPath } from './league_season.js';
import { changedMatches, Preview, previewOf, sendChange } from './preview.js';
import { texts as shared } from './texts/shared.js';
import { texts } from './texts/matches.js';
import { Warnings } from './warnings.js';

const words = texts.rearrange;

/**
 * Properties: `where`; `season`, the LeagueSeason; `chosen`, a list of LeagueMatch, which is empty
 * for all matches that need a date; and `close(isSaved)`.
 */
export class RearrangeForm extends Component {
  constructor(properties) {
    super(properties);
    this.state = { start: later(today(), 1) };
    this.search = new Preview(() => this.setState({}));
    this.check = new Preview(() => this.setState({}));
  }

  question() {
    const { where, chosen } = this.props;
    const { start } = this.state;
    const matches = chosen.map(x => ({ league: x.division.where.league, number: x.match.number }));
    const path = `${seasonPath(where)}/rearrangement`;
    return start >= '1000' ? { path, body: { matches, start }, timeout: longPatienceMs } : null;
  }

  async save(change) {
    const outcome = await sendChange(this.props.where, change, words.save, texts.change.done.move);
    // One of the matches has changed meanwhile, so the proposal is out of date.
    if (!outcome.ok) this.search.forget();
    return outcome;
  }

  proposal({ matches, problems }) {
    const { where, season } = this.props;
    return [
      changedMatches(season, matches),
      el(Warnings, { clashes: this.check.outcome?.body.warnings }),
      problems.length > 0 &&
        div(
          { class: 'warnings', role: 'status' },
          strong({}, words.problems),
          ul({}, ...problems.map((x, i) => li({ key: i }, phraseText(x.phrase, x.text)))),
          a({ class: 'more', href: toLeague(where, 'calendar') }, words.toCalendar)
        )
    ];
  }

  render({ where, chosen, close }, { start }) {
    this.search.follow(this.question());
    const { outcome } = this.search;
    const found = outcome?.ok ? outcome.body : null;
    // The path names the league and the season.
    const { divisions, close: closed, reason } = found?.change ?? {};
    const change = found?.matches.length > 0 ? { divisions, close: closed, reason } : null;
    this.check.follow(change && previewOf(where, change));
    return div(
      { class: 'stack' },
      p({}, chosen.length ? words.helpSelected(chosen.length) : words.help),
      textField({
        label: words.start,
        name: 'start',
        type: 'date',
        value: start,
        change: x => this.setState({ start: x })
      }),
      !outcome && this.question() && p({ class: 'quiet', role: 'status' }, words.searching),
      outcome && !outcome.ok && problem(outcome.body.detail),
      found && this.proposal(found),
      change
        ? el(Form, {
            save: () => this.save(change),
            done: () => close(true),
            cancel: () => close(false),
            submit: words.save
          })
        : buttonRow(action(shared.cancel, () => close(false)))
    );
  }
}
