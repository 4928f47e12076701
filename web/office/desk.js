// What clubs say about their matches before the league has decided, as the league has it, and what
// they and the league say next, as commands.
import { read } from '../components/data.js';
import { leaguePath } from '../route.js';
import { aboutOf } from './matches.js';
import { latest } from './outbox.js';
import { texts } from './texts.js';
import { wishKinds } from './wishes.js';

/** What is open in a season, or only what is about one club; null until it is known. */
export const deskOf = (where, team = '') =>
  read(leaguePath(where) + 'desk' + (team ? '?team=' + encodeURIComponent(team) : '')).data;

/** What has been answered here just now, while the league's own data may be older. */
export const isAnswered = about => Boolean(latest(about));

export const aboutReport = (where, match) => aboutOf(where, match) + '/report';
export const aboutRequest = (where, x) => `${where.league}/${where.season}/request/${x.request}`;

export const words = score => `${score.home}–${score.away}`;

const pairOf = (names, x) => `${names.get(x.home)} – ${names.get(x.away)}`;

/** @param {{home: number, away: number}} score */
export const report = (where, match, names, team, score) => ({
  method: 'POST',
  path: leaguePath(where) + 'reports',
  body: { team, number: match.number, score },
  about: aboutReport(where, match),
  label: `${pairOf(names, match)}: ${words(score)}`,
  shown: score
});

export const dropReports = (where, match, names) => ({
  method: 'DELETE',
  path: `${leaguePath(where)}reports/${match.number}`,
  about: aboutReport(where, match),
  label: `${pairOf(names, match)}: ${texts.tasks.left}`
});

export const answerRequest = (where, x, granted) => ({
  method: 'POST',
  path: `${leaguePath(where)}requests/${x.request}/answer`,
  body: { granted },
  about: aboutRequest(where, x),
  label: granted ? texts.tasks.grant : texts.tasks.refuse
});

export const consent = (where, x, team, agrees) => ({
  method: 'POST',
  path: `${leaguePath(where)}requests/${x.request}/consent`,
  body: { team, agrees },
  about: aboutRequest(where, x),
  label: agrees ? texts.club.agree : texts.club.cannot
});

/** A club asks for another day; the league decides. */
export const requestMove = team => (where, match, names, { date, time = '', reason = '' }) => ({
  method: 'POST',
  path: leaguePath(where) + 'requests',
  body: { team, number: match.number, date, ...(time ? { time } : {}), reason },
  about: aboutOf(where, match) + '/request',
  label: `${pairOf(names, match)}: ${texts.match.moved(date, time)}`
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

const lastOf = x => x.to || x.from;

/** Why nobody can play on the ground of the hosts on a day; nothing when it is open. */
export const closedOn = (closed, host, date) =>
  closed.find(x => x.team === host)?.days.find(x => x.from <= date && date <= lastOf(x));

/** Closed grounds as wishes for a fixture list, from a day on. */
export const closedWishes = (closed, names, since) =>
  closed.flatMap(ground =>
    ground.days
      .filter(x => lastOf(x) >= since && names.has(ground.team))
      .map(x =>
        wishKinds.notAtHome.write({ club: names.get(ground.team), date: x.from, last: x.to })
      )
  );
