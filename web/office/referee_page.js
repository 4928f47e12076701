// The matches that somebody referees: to accept or decline, and to report on.
import { button, Component, div, el, h2, p, section, strong } from '../components/elements.js';
import { holder } from '../components/account.js';
import { read } from '../components/data.js';
import { empty, heading, instead } from '../components/pieces.js';
import { leaguePath } from '../route.js';
import { day, shortName } from '../words.js';
import { refereePath } from './catalogue.js';
import { words } from './desk.js';
import { ReportForm } from './match_report.js';
import { aboutOf } from './matches.js';
import { send } from './outbox.js';
import { ScoreEntry } from './score_entry.js';
import { texts } from './texts.js';
import { today } from './weeks.js';

class RefereeMatch extends Component {
  constructor(properties) {
    super(properties);
    /** @type {{score: any, writes: boolean}} */
    this.state = { score: null, writes: false };
  }

  answer(accepts) {
    const { where, match, names, account } = this.props;
    send({
      method: 'POST',
      path: `${leaguePath(where)}fixtures/${match.number}/referee/answer`,
      body: { account, accepts },
      about: `${aboutOf(where, match)}/referee`,
      label: `${names.get(match.home)} – ${names.get(match.away)}: ${texts.referee.answers[String(accepts)]}`
    });
  }

  render(properties, { score, writes }) {
    const { where, match, names, asked, sheet, lineUps, account, rules } = properties;
    const isDue = match.date && match.date <= today();
    const choice = (accepts, kind) =>
      button(
        { type: 'button', class: 'button ' + kind, key: kind, onClick: () => this.answer(accepts) },
        texts.referee.answers[String(accepts)]
      );
    return section(
      { class: 'card report' },
      h2({}, `${shortName(names.get(match.home))} – ${shortName(names.get(match.away))}`),
      p(
        { class: 'quiet' },
        [match.date ? day(match.date) : texts.match.states.POSTPONED, match.time, match.ground]
          .filter(Boolean)
          .join(', ')
      ),
      match.score && p({}, strong({}, words(match.score))),
      !isDue && p({ role: 'status' }, texts.referee.states[asked.state]),
      !isDue &&
        div(
          { class: 'toolbar' },
          asked.state !== 'ACCEPTED' && choice(true, 'main'),
          choice(false, '')
        ),
      isDue &&
        !writes &&
        !match.score &&
        el(ScoreEntry, {
          names,
          match,
          submit: x => texts.referee.goOn(words(x)),
          done: x => this.setState({ score: x, writes: true })
        }),
      isDue &&
        !writes &&
        match.score &&
        button(
          { type: 'button', class: 'button', onClick: () => this.setState({ writes: true }) },
          texts.referee.report
        ),
      writes &&
        el(ReportForm, {
          where,
          match,
          names,
          sheet,
          lineUps,
          account,
          score,
          hasCards: rules,
          close: () => this.setState({ score: null, writes: false })
        })
    );
  }
}

/** #/league/LEAGUE/SEASON/referee */
export function RefereePage({ where }) {
  const account = holder()?.account ?? '';
  const own = read(refereePath(where, account));
  const source = read(leaguePath(where) + 'fixtures');
  const absent = instead(own.data ? source : own, texts.weekend.theMatches, 4);
  if (absent) return div({ class: 'middle' }, heading(texts.referee.title), absent);
  const names = new Map(source.data.teams.map(x => [x.team, x.name]));
  const byNumber = new Map(source.data.fixtures.map(x => [x.number, x]));
  const all = own.data.appointments
    .filter(x => byNumber.has(x.number))
    .map(x => ({ asked: x, match: byNumber.get(x.number) }))
    .sort((x, y) => (x.match.date || '9').localeCompare(y.match.date || '9'));
  // What is over and reported stands last.
  const isDone = x => x.match.score && own.data.sheets.some(y => y.number === x.match.number);
  return div(
    { class: 'middle club' },
    heading(texts.referee.title),
    all.length === 0 && empty(texts.referee.none, texts.referee.noneYet),
    ...[...all.filter(x => !isDone(x)), ...all.filter(isDone)].map(({ asked, match }) =>
      el(RefereeMatch, {
        key: match.number,
        where,
        names,
        match,
        asked,
        account,
        rules: own.data.cards,
        sheet: own.data.sheets.find(x => x.number === match.number),
        lineUps: own.data.line_ups
      })
    )
  );
}
