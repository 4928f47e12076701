// Clubs' reports and requests that the league has not decided yet, and the league's answers to them.
import { read } from '../components/data.js';
import { leaguePath } from '../shared/route.js';
import { dayOfSeason } from '../shared/words.js';
import { aboutOf, pairOf } from './matches.js';
import { latest } from './outbox.js';
import { texts } from './texts/office.js';

/** What is open in a season, or only what is about one club; null until it is known. */
export const deskOf = (where, team = '') =>
  read(leaguePath(where) + 'desk' + (team ? '?team=' + encodeURIComponent(team) : '')).data;

/** What has been answered here just now, while the league's own data may be older. */
export const isAnswered = about => Boolean(latest(about));

export const aboutReport = (where, match) => aboutOf(where, match) + '/report';
export const aboutRequest = (where, x) => `${where.league}/${where.season}/request/${x.request}`;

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
