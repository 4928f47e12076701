// The matches that somebody referees: to accept or decline, and to report on.
import { button, Component, div, el, h2, p, section, strong } from '../components/elements.js';
import { holder } from '../components/account.js';
import { read } from '../components/data.js';
import { empty, heading, instead } from '../components/pieces.js';
import { readGrounds, venueText } from '../grounds.js';
import { isSuperseded } from '../match_rules.js';
import { leaguePath } from '../route.js';
import { day, scoreText } from '../words.js';
import { competitionsOfAccount, refereePath } from './catalogue.js';
import { ReportForm } from './match_report.js';
import { aboutOf, cupRoundOf, pairOf, stateText } from './matches.js';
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
      label: `${pairOf(names, match)}: ${texts.referee.answers[String(accepts)]}`
    });
  }

  render(properties, { score, writes }) {
    const { where, match, names, asked, sheet, lineUps, account, hasCards, list } = properties;
    const venue = venueText(match, readGrounds(where)(match));
    const isDue = match.date && match.date <= today();
    const choice = (accepts, kind) =>
      button(
        { type: 'button', class: 'button ' + kind, key: kind, onClick: () => this.answer(accepts) },
        texts.referee.answers[String(accepts)]
      );
    return section(
      { class: 'card report' },
      h2({}, pairOf(names, match)),
      match.stage > 0 && p({}, cupRoundOf(list, match)),
      p(
        { class: 'quiet' },
        [match.date ? day(match.date) : stateText(match), match.time, venue]
          .filter(Boolean)
          .join(', ')
      ),
      match.score && p({}, strong({}, scoreText(match.score))),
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
          list,
          submit: x => texts.referee.goOn(scoreText(x)),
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
          hasCards,
          close: () => this.setState({ score: null, writes: false })
        })
    );
  }
}

/** The properties of a RefereeMatch for each appointment in one competition. */
function appointmentsOf({ where, own, list }, account) {
  if (!own.data || !list.data) return [];
  const names = new Map(list.data.teams.map(x => [x.team, x.name]));
  return own.data.appointments
    .map(asked => ({
      key: `${where.league}/${asked.number}`,
      where,
      names,
      match: list.data.fixtures.find(x => x.number === asked.number),
      asked,
      account,
      list: list.data,
      hasCards: own.data.cards,
      sheet: own.data.sheets.find(x => x.number === asked.number),
      lineUps: own.data.line_ups
    }))
    .filter(x => x.match && !isSuperseded(x.match));
}

/** /league/LEAGUE/SEASON/referee: the matches in all competitions of the league. */
export function RefereePage({ where }) {
  const account = holder()?.account ?? '';
  const others = competitionsOfAccount({ account }, where).filter(x => x.league !== where.league);
  const divisions = [where, ...others].map(x => ({
    where: x,
    own: read(refereePath(x, account)),
    list: read(leaguePath(x) + 'fixtures')
  }));
  const sources = divisions.flatMap(x => [x.own, x.list]);
  const waited = sources.find(x => !x.data && !x.problem) ?? divisions[0].own;
  const absent = instead(waited, texts.match.theMatches, 4);
  if (absent) return div({ class: 'middle' }, heading(texts.referee.title), absent);
  const all = divisions
    .flatMap(x => appointmentsOf(x, account))
    .sort((x, y) => (x.match.date || '9').localeCompare(y.match.date || '9'));
  // What is over and reported stands last.
  const isDone = x => x.match.score && x.sheet;
  return div(
    { class: 'middle club' },
    heading(texts.referee.title),
    all.length === 0 && empty(texts.referee.none, texts.referee.noneYet),
    ...[...all.filter(x => !isDone(x)), ...all.filter(isDone)].map(x => el(RefereeMatch, x))
  );
}
