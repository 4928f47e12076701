// What waits for a decision of the league: clubs that do not agree, and wishes for other days. Each
// is settled where it stands.
import { button, div, el, h2, li, p, section, span, strong, ul } from '../components/elements.js';
import { leaguePath } from '../route.js';
import { dayOfSeason, shortName } from '../words.js';
import {
  aboutReport,
  aboutRequest,
  answerRequest,
  dropReports,
  isAnswered,
  saidOf,
  words
} from './desk.js';
import { aboutOf, awardMatch, recordScore } from './matches.js';
import { send } from './outbox.js';
import { RefereeChoice } from './referee_choice.js';
import { texts } from './texts.js';
import { later, today } from './weeks.js';

const act = (label, command, kind = '') =>
  button(
    { type: 'button', class: 'choice ' + kind, key: label, onClick: () => send(command()) },
    label
  );

const pair = (names, x) =>
  `${shortName(names.get(x.home) ?? x.home)} – ${shortName(names.get(x.away) ?? x.away)}`;

const task = (key, title, sentence, ...choices) =>
  li(
    { class: 'task', key },
    strong({}, title),
    p({}, sentence),
    div({ class: 'task-choices' }, ...choices)
  );

/** Two clubs, or a club and the record, say different things. */
function reportTask(where, names, match, said) {
  const all = saidOf(names, match, said);
  const title = `${pair(names, match)}, ${dayOfSeason(match.date)}`;
  const sentence = all.map(x => texts.tasks.says(x.name, x.score)).join(' ');
  const leave = label => act(label, () => dropReports(where, match, names));
  const take = label => x =>
    act(label(x.score), () => recordScore(where, match, names, x.score.home, x.score.away), 'good');
  const different = all.filter((x, i) => all.findIndex(y => words(y.score) === words(x.score)) === i);
  if (said.state === 'RESULT_DISPUTED' && match.score)
    return task(
      'report' + match.number,
      title,
      `${texts.tasks.recorded(match.score)} ${sentence}`,
      leave(texts.weekend.leave(match.score)),
      ...different.map(take(texts.tasks.correct))
    );
  return task(
    'report' + match.number,
    title,
    [sentence, said.problem].filter(Boolean).join(' '),
    ...different.map(take(words)),
    said.state === 'NOT_RECORDED' && leave(texts.weekend.forget)
  );
}

function requestTask(where, names, match, x, word) {
  const wish = x.postponed
    ? texts.tasks.postponed
    : texts.tasks.wish(x.date ? dayOfSeason(x.date) : '', x.time, x.ground);
  const other = x.team === match.home ? match.away : match.home;
  const name = names.get(other) ?? other;
  return task(
    'request' + x.request,
    `${pair(names, match)}, ${match.date ? dayOfSeason(match.date) : texts.history.noDate}`,
    [
      texts.tasks.asks(names.get(x.team) ?? x.team, wish),
      x.reason && `"${x.reason}"`,
      texts.tasks.word(name, word)
    ]
      .filter(Boolean)
      .join(' '),
    act(texts.tasks.grant, () => answerRequest(where, x, true), 'good'),
    act(texts.tasks.refuse, () => answerRequest(where, x, false))
  );
}

/** Somebody plays, or played, who must not. */
function barredTask(where, names, match, lineUp) {
  const team = names.get(lineUp.team) ?? lineUp.team;
  const all = lineUp.players.filter(x => x.barred);
  const award = lineUp.team === match.home ? 'TO_AWAY' : 'TO_HOME';
  return task(
    'barred' + match.number + lineUp.team,
    `${pair(names, match)}, ${match.date ? dayOfSeason(match.date) : texts.history.noDate}`,
    all.map(x => texts.tasks.barred(team, x.name, x.barred)).join(' '),
    match.score &&
      act(texts.match.awarded(award, names.get(match.home), names.get(match.away)), () =>
        awardMatch(where, match, names, award, `${all[0].name}: ${all[0].barred}`)
      )
  );
}

const approve = (where, team, approved) => ({
  method: 'PUT',
  path: leaguePath(where) + 'registrations',
  body: { team, approved },
  about: `${where.league}/${where.season}/registrations/${team}`,
  label: approved ? texts.tasks.register : texts.tasks.reject
});

function registrationTasks(where, names, registrations) {
  const teams = new Map();
  for (const x of registrations)
    if (x.state === 'WANTED') teams.set(x.team, [...(teams.get(x.team) ?? []), x.name]);
  return [...teams]
    .filter(([team]) => !isAnswered(approve(where, team, true).about))
    .map(([team, players]) =>
      task(
        'registration' + team,
        names.get(team) ?? team,
        texts.tasks.wantsPlayers(players),
        act(texts.tasks.register, () => approve(where, team, true), 'good'),
        act(texts.tasks.reject, () => approve(where, team, false))
      )
    );
}

const acknowledge = (where, match, sheet) => ({
  method: 'POST',
  path: `${leaguePath(where)}fixtures/${match.number}/note/acknowledgement`,
  body: { text: sheet.text },
  about: `${aboutOf(where, match)}/note`,
  label: texts.tasks.refereeNote
});

/** A referee's note waits until somebody marks it as read. */
const noteTask = (where, names, match, sheet) =>
  task(
    'note' + match.number,
    `${pair(names, match)}, ${match.date ? dayOfSeason(match.date) : texts.history.noDate}`,
    span({ class: 'referee-note' }, `${texts.tasks.refereeNote}: ${sheet.text}`),
    act(texts.tasks.markRead, () => acknowledge(where, match, sheet))
  );

const undecided = new Set(['REPORTS_DIFFER', 'RESULT_DISPUTED', 'NOT_RECORDED']);

/** What is longer ago than two weeks, or awarded, is nobody's task any more. */
const isRecent = match =>
  match?.date && match.date >= later(today(), -14) && (match.score?.award ?? 'BY_GOALS') === 'BY_GOALS';

/**
 * @param {{where: any, names: Map<string, string>, fixtures: any[], requests: any[], desk: any}} x
 */
export function Tasks({ where, names, fixtures, requests, desk }) {
  const byNumber = new Map(fixtures.map(x => [x.number, x]));
  const isOpen = match =>
    match && !isAnswered(aboutOf(where, match)) && !isAnswered(aboutReport(where, match));
  const all = [
    ...(desk?.reports ?? [])
      .filter(x => undecided.has(x.state) && isOpen(byNumber.get(x.number)))
      .map(x => reportTask(where, names, byNumber.get(x.number), x)),
    ...requests
      .filter(
        x =>
          x.state === 'OPEN' && byNumber.has(x.number) && !isAnswered(aboutRequest(where, x))
      )
      .map(x =>
        requestTask(
          where,
          names,
          byNumber.get(x.number),
          x,
          desk?.consents.find(y => y.request === x.request)
        )
      ),
    ...(desk?.line_ups ?? [])
      .filter(x => isRecent(byNumber.get(x.number)) && isOpen(byNumber.get(x.number)))
      .map(x => barredTask(where, names, byNumber.get(x.number), x)),
    ...(desk?.sheets ?? [])
      .filter(x => x.unread && byNumber.has(x.number) && !isAnswered(`${aboutOf(where, x)}/note`))
      .map(x => noteTask(where, names, byNumber.get(x.number), x)),
    ...registrationTasks(where, names, desk?.registrations ?? []),
    ...(desk?.appointments ?? [])
      .filter(x => x.state === 'REFUSED' && isRecent(byNumber.get(x.number)))
      .map(x =>
        task(
          'referee' + x.number,
          `${pair(names, byNumber.get(x.number))}, ${dayOfSeason(byNumber.get(x.number).date)}`,
          texts.tasks.declined(x.name, x.reason),
          el(RefereeChoice, { where, match: byNumber.get(x.number), asked: x })
        )
      )
  ];
  if (!all.length) return null;
  return section(
    { class: 'card tasks', 'aria-label': texts.tasks.title },
    h2({}, texts.tasks.title),
    ul({}, ...all)
  );
}
