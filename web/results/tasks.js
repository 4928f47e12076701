// What waits for the league's decision in one competition. Each task is settled where it is shown.
import { buttonRow, rowList } from '../components/controls.js';
import { button, classes, Component, div, el, li, p, span, strong } from '../components/elements.js';
import { phraseText } from '../components/phrases.js';
import { isByGoals } from '../shared/match_rules.js';
import {
  aboutReport,
  aboutRequest,
  answerRequest,
  deskOf,
  dropReports,
  isAnswered,
  reportText,
  requestText,
  saidOf
} from '../signed_in/desk.js';
import { sendAndWarn } from '../signed_in/last_change.js';
import { aboutOf, recordScore } from '../signed_in/matches.js';
import { texts as office } from '../signed_in/texts/office.js';
import { later, today } from '../signed_in/weeks.js';
import { current, leaguePath } from '../shared/route.js';
import { scoreText } from '../shared/words.js';
import { grouped, line, titleOf, whenOf } from '../fixtures/league_matches.js';
import { AwardOffer } from './award_offer.js';
import { linkedKey } from './linked_match.js';
import { isDecided, isFlagged, PlayerDecision } from '../squads/player_decision.js';
import { Preview, previewOf } from '../fixtures/preview.js';
import { RefereeChoice } from '../referees/referee_choice.js';
import { TeamRegistrations } from '../squads/team_registrations.js';
import { texts } from '../fixtures/texts/matches.js';
import { Warnings } from '../signed_in/warnings.js';
import { isSameScore } from '../shared/result_rules.js';

/** @import { DivisionView } from '../signed_in/league_season.js' */

/** @typedef {import('../fixtures/league_matches.js').LeagueMatch} LeagueMatch */

const words = texts.attention;

const act = (label, command, kind = '') =>
  button({ type: 'button', class: 'choice ' + kind, key: label, onClick: () => sendAndWarn(command()) }, label);

const taskItem = (properties, title, body, ...choices) =>
  li(properties, strong({}, title), typeof body === 'string' ? body && p({}, body) : body, buttonRow(...choices));

/** One entry of the list "Needs attention": a title, a sentence or elements, and buttons. */
export const task = (key, title, body, ...choices) => taskItem({ class: 'task', key }, title, body, ...choices);

/** @param {LeagueMatch} item */
const isLinked = item => item.key === linkedKey(current());

/** @param {LeagueMatch} item */
const matchTask = (kind, item, body, ...choices) =>
  taskItem(
    { class: classes('task', isLinked(item) && 'linked'), key: `${kind}/${item.key}`, tabindex: '-1' },
    line(titleOf(item), whenOf(item.match)),
    body,
    ...choices
  );

/**
 * The clubs, or a club and the saved result, disagree.
 * @param {LeagueMatch} item
 * @param {Api.ReportedMatch} report
 */
function reportTask(item, report) {
  const { match } = item;
  const { where, names } = item.division;
  const all = saidOf(names, match, report);
  const sentence = all.map(reportText).join(' ');
  const keep = label => act(label, () => dropReports(where, match, names));
  const accept = label => x => act(label(x.score), () => recordScore(where, match, names, x.score), 'good');
  const different = all.filter((x, i) => all.findIndex(y => isSameScore(y.score, x.score)) === i);
  if (report.state === 'RESULT_DISPUTED' && match.score)
    return matchTask(
      'report',
      item,
      `${office.tasks.recorded(match.score)} ${sentence}`,
      keep(texts.row.keep(match.score)),
      ...different.map(accept(words.correct))
    );
  return matchTask(
    'report',
    item,
    [sentence, phraseText(report.phrase, report.problem)].filter(Boolean).join(' '),
    ...different.map(accept(scoreText)),
    report.state === 'NOT_RECORDED' && keep(office.dismiss)
  );
}

/** @typedef {{item: LeagueMatch, request: Api.FixtureRequest, all: LeagueMatch[]}} RequestWarningsProperties */

/**
 * The clashes that approving a request would cause.
 * @extends {Component<RequestWarningsProperties>}
 */
class RequestWarnings extends Component {
  constructor(properties) {
    super(properties);
    /** @type {Preview<Api.ChangedMatches>} */
    this.preview = new Preview(() => this.setState({}));
  }

  /** @param {this['props']} properties */
  render({ item, request: { date, time, ground }, all }) {
    const { where } = item.division;
    const change = {
      number: item.match.number,
      date,
      ...(time ? { time } : {}),
      ...(ground ? { ground, ground_id: '', pitch: '' } : {})
    };
    const sameDay = all.filter(x => x.stored.date === (date || item.match.date));
    this.preview.follow(
      previewOf(where, { divisions: [{ league: where.league, matches: [change] }] }),
      sameDay.map(x => `${x.key}/${x.stored.revision}`).join()
    );
    return el(Warnings, { clashes: this.preview.outcome?.body.warnings });
  }
}

/**
 * @param {LeagueMatch} item
 * @param {Api.FixtureRequest} request
 * @param {Api.Consent | undefined} consent
 * @param {LeagueMatch[]} all
 */
function requestTask(item, request, consent, all) {
  const { match } = item;
  const { where, names } = item.division;
  const other = request.team === match.home ? match.away : match.home;
  const answer = isGranted => ({
    ...answerRequest(where, request, isGranted),
    label: isGranted ? words.granted(titleOf(item)) : `${titleOf(item)}: ${words.refuse}`
  });
  return matchTask(
    `request-${request.request}`,
    item,
    div(
      {},
      p(
        {},
        `${requestText(names, request)} ${office.tasks.word(names.get(other), Boolean(consent), consent?.agrees, consent?.reason)}`
      ),
      !request.postponed && el(RequestWarnings, { item, request, all })
    ),
    act(words.grant, () => answer(true), 'good'),
    act(words.refuse, () => answer(false))
  );
}

/**
 * A line-up has a player who is suspended, not registered or outside the age limits.
 * @param {LeagueMatch} item
 * @param {Api.LineUp} lineUp
 */
function ineligibleTask(item, lineUp) {
  const { match } = item;
  const { where, names } = item.division;
  const players = lineUp.players.filter(x => x.barred);
  if (!players.length) return null;
  const award = lineUp.team === match.home ? 'TO_AWAY' : 'TO_HOME';
  /** @param {Api.LinedPlayer} x */
  const sentenceAbout = x => words.ineligible(names.get(lineUp.team), x.name, phraseText(x.phrase, x.barred));
  const failedAgeCheck = players
    .map(x => ({ ...x, team: lineUp.team }))
    .filter(x => x.player && isFlagged(x) && !isDecided(where, x));
  return matchTask(
    `ineligible-${lineUp.team}`,
    item,
    div(
      {},
      p({}, players.map(sentenceAbout).join(' ')),
      failedAgeCheck.length > 0 &&
        rowList(
          failedAgeCheck,
          candidate => el(PlayerDecision, { where, candidate }),
          x => x.player
        )
    ),
    match.score && el(AwardOffer, { item, award })
  );
}

/**
 * @param {DivisionView} view
 * @param {Api.Registration[]} all
 */
function registrationTasks({ where, names, name }, all) {
  const waiting = all.filter(x => !isDecided(where, x));
  return grouped(waiting, x => x.team).map(([team, registrations]) =>
    task(
      `registration/${where.league}/${team}`,
      line(names.get(team), name),
      el(TeamRegistrations, { where, registrations })
    )
  );
}

/**
 * A referee's note waits until somebody marks it as read.
 * @param {LeagueMatch} item
 * @param {Api.MatchSheet} sheet
 */
function noteTask(item, sheet) {
  const { where } = item.division;
  const about = `${aboutOf(where, item.match)}/note`;
  if (isAnswered(about)) return null;
  return matchTask(
    'note',
    item,
    p({}, span({ class: 'referee-note' }, `${words.refereeNote}: ${sheet.text}`)),
    act(words.markRead, () => ({
      method: 'POST',
      path: `${leaguePath(where)}fixtures/${item.match.number}/note/acknowledgement`,
      body: /** @satisfies {Api.Request<'POST', '/v1/leagues/{}/seasons/{}/fixtures/{}/note/acknowledgement'>} */ ({
        text: sheet.text
      }),
      about,
      label: words.refereeNote
    }))
  );
}

const undecided = new Set(['REPORTS_DIFFER', 'RESULT_DISPUTED', 'NOT_RECORDED']);
const recentDays = 14;

/**
 * An awarded match needs no decision about its players or referee. Nor does an older one, unless a
 * link leads to it.
 * @param {LeagueMatch} item
 */
const isCurrent = item =>
  (item.match.date >= later(today(), -recentDays) || isLinked(item)) &&
  (!item.match.score || isByGoals(item.match.score));

/**
 * A competition's tasks, as list items.
 * @param {Api.LeagueSeason} season
 * @param {import('../signed_in/league_season.js').DivisionView} division
 * @param {LeagueMatch[]} all The matches of the whole league.
 */
export function tasksOf(season, division, all) {
  const { where } = division;
  const desk = division.fixtures.length > 0 ? deskOf(where) : null;
  const items = new Map(all.filter(x => x.division === division).map(x => [x.match.number, x]));
  /** @param {LeagueMatch} match */
  const isSettled = ({ match }) => isAnswered(aboutOf(where, match)) || isAnswered(aboutReport(where, match));
  /** @type {<T extends {number: number}>(list: T[] | undefined, make: (item: LeagueMatch, x: T) => any) => any[]} */
  const each = (list, make) =>
    (list ?? []).map(x => items.has(x.number) && make(/** @type {LeagueMatch} */ (items.get(x.number)), x));
  return [
    ...each(desk?.reports, (item, x) => undecided.has(x.state) && !isSettled(item) && reportTask(item, x)),
    ...each(
      division.entry.list?.requests,
      (item, x) =>
        x.state === 'OPEN' &&
        !isAnswered(aboutRequest(where, x)) &&
        requestTask(
          item,
          x,
          desk?.consents.find(y => y.request === x.request),
          all
        )
    ),
    ...each(desk?.line_ups, (item, x) => isCurrent(item) && !isSettled(item) && ineligibleTask(item, x)),
    ...each(desk?.sheets, (item, x) => x.unread && noteTask(item, x)),
    ...registrationTasks(division, desk?.registrations ?? []),
    ...each(
      desk?.appointments,
      (item, x) =>
        x.state === 'REFUSED' &&
        isCurrent(item) &&
        matchTask('referee', item, words.declined(x.name, x.reason), el(RefereeChoice, { season, item }))
    )
  ].filter(Boolean);
}
