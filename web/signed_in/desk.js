// Clubs' reports and requests that the league has not decided yet, and the league's answers to them.
import { read } from '../components/data.js';
import { leaguePath } from '../shared/route.js';
import { dayOfSeason } from '../shared/words.js';
import { aboutOf, pairOf } from './matches.js';
import { latest } from './outbox.js';
import { texts } from './texts/office.js';

/** What is open in a season, or only what is about one club; null until it is known. */
export function deskOf(where, team = '') {
  /** @type {Api.Query} */
  const query = team ? `?team=${encodeURIComponent(team)}` : '';
  return read(`${leaguePath(where)}desk${query}`).data;
}

/** What has been answered here just now, while the league's own data may be older. */
export const isAnswered = about => Boolean(latest(about));

/** @param {Api.Fixture} match */
export const aboutReport = (where, match) => aboutOf(where, match) + '/report';
/** @param {Api.FixtureRequest} x */
export const aboutRequest = (where, x) => `${where.league}/${where.season}/request/${x.request}`;

/**
 * @param {Api.Fixture} match
 * @param {Map<string, string>} names
 */
export const dropReports = (where, match, names) => ({
  method: 'DELETE',
  path: `${leaguePath(where)}reports/${match.number}`,
  about: aboutReport(where, match),
  label: `${pairOf(names, match)}: ${texts.tasks.left}`
});

/**
 * Without its `label`.
 * @param {Api.FixtureRequest} x
 */
export const answerRequest = (where, x, granted) => ({
  method: 'POST',
  path: `${leaguePath(where)}requests/${x.request}/answer`,
  body: /** @satisfies {Api.Request<'POST', '/v1/leagues/{}/seasons/{}/requests/{}/answer'>} */ ({ granted }),
  about: aboutRequest(where, x)
});

/**
 * Who has said something of a match, and what: both clubs, and the referee, who has no team.
 * @param {Map<string, string>} names
 * @param {Api.Fixture} match
 * @param {Api.ReportedMatch} said
 */
export const saidOf = (names, match, said) =>
  [
    { team: match.home, name: names.get(match.home) ?? match.home, score: said.home?.score, note: said.home?.note },
    { team: match.away, name: names.get(match.away) ?? match.away, score: said.away?.score, note: said.away?.note },
    { team: '', name: texts.referee.of, score: said.referee?.score }
  ].filter(x => x.score);

/**
 * One of those reports as a sentence, with the club's explanation.
 * @param {ReturnType<typeof saidOf>[number]} report
 */
export const reportText = ({ name, score, note }) => texts.tasks.says(name, score) + (note ? ` “${note}”` : '');

/**
 * A club's request to rearrange, with its reason, as a sentence.
 * @param {Map<string, string>} names
 * @param {Api.FixtureRequest} request
 */
export function requestText(names, { team, postponed, date, time, ground, reason }) {
  const name = names.get(team) ?? team;
  const sentence = postponed
    ? texts.tasks.asksToPostpone(name)
    : // An abbreviated month may already end with a full stop.
      texts.tasks.asks(name, date && dayOfSeason(date), time, ground).replace(/\.\.$/u, '.');
  return reason ? `${sentence} “${reason}”${/[.!?]$/u.test(reason) ? '' : '.'}` : sentence;
}
