// What clubs say about their matches before the league has decided, as the league has it, and what
// they and the league say next, as commands.
import { read } from '../components/data.js';
import { leaguePath } from '../route.js';
import { dayOfSeason, scoreText } from '../words.js';
import { aboutOf, pairOf } from './matches.js';
import { latest } from './outbox.js';
import { texts } from './texts.js';

/** What is open in a season, or only what is about one club; null until it is known. */
export const deskOf = (where, team = '') =>
  read(leaguePath(where) + 'desk' + (team ? '?team=' + encodeURIComponent(team) : '')).data;

/** What has been answered here just now, while the league's own data may be older. */
export const isAnswered = about => Boolean(latest(about));

export const aboutReport = (where, match) => aboutOf(where, match) + '/report';
export const aboutRequest = (where, x) => `${where.league}/${where.season}/request/${x.request}`;

/** @param {{home: number, away: number}} score */
export const report = (where, match, names, team, score) => ({
  method: 'POST',
  path: leaguePath(where) + 'reports',
  body: { team, number: match.number, score },
  about: aboutReport(where, match),
  label: `${pairOf(names, match)}: ${scoreText(score)}`,
  shown: score
});

export const dropReports = (where, match, names) => ({
  method: 'DELETE',
  path: `${leaguePath(where)}reports/${match.number}`,
  about: aboutReport(where, match),
  label: `${pairOf(names, match)}: ${texts.tasks.left}`
});

/** Without its `label`. */
export const answerRequest = (where, x, granted) => ({
  method: 'POST',
  path: `${leaguePath(where)}requests/${x.request}/answer`,
  body: { granted },
  about: aboutRequest(where, x)
});

export const consent = (where, x, team, agrees) => ({
  method: 'POST',
  path: `${leaguePath(where)}requests/${x.request}/consent`,
  body: { team, agrees },
  about: aboutRequest(where, x),
  label: agrees ? texts.club.agree : texts.club.cannot
});

/** A club asks for another day; the league decides. */
export const requestMove = (where, team, match, names, { date, time = '', reason = '' }) => ({
  method: 'POST',
  path: leaguePath(where) + 'requests',
  body: { team, number: match.number, date, ...(time ? { time } : {}), reason },
  about: aboutOf(where, match) + '/request',
  label: `${pairOf(names, match)}: ${texts.match.moved(dayOfSeason(date), time)}`
});

export const closeGround = (where, team, days) => ({
  method: 'PUT',
  path: `${leaguePath(where)}teams/${encodeURIComponent(team)}/closed-days`,
  body: { days },
  label: texts.club.closedDays
});

/** Who has said something of a match, and what: both clubs, and the referee, who has no team. */
export const saidOf = (names, match, said) =>
  [
    { team: match.home, name: names.get(match.home) ?? match.home, score: said.home?.score },
    { team: match.away, name: names.get(match.away) ?? match.away, score: said.away?.score },
    { team: '', name: texts.referee.of, score: said.referee?.score }
  ].filter(x => x.score);

/** A club's request to rearrange, with its reason, as a sentence. */
export function requestText(names, { team, postponed, date, time, ground, reason }) {
  const name = names.get(team) ?? team;
  const sentence = postponed
    ? texts.tasks.asksToPostpone(name)
    : texts.tasks.asks(name, date && dayOfSeason(date), time, ground);
  return reason ? `${sentence} “${reason}”${/[.!?]$/u.test(reason) ? '' : '.'}` : sentence;
}
