// #/due: everything that is due for the signed-in person, across their teams and roles.
import { action, buttonRow, linkRow, rowList } from '../components/controls.js';
import { Component, div, el, h2 } from '../components/elements.js';
import { card, empty, heading, instead, linkButton } from '../components/pieces.js';
import { ownRenewal, RenewalCard } from '../entries/renewals.js';
import { entriesOf } from '../shared/league_data.js';
import { readMatches } from '../signed_in/account_matches.js';
import { isOfficial, me } from '../signed_in/catalogue.js';
import { LastChange } from '../signed_in/last_change.js';
import { today } from '../signed_in/weeks.js';
import { OffersCard } from '../money/transfers.js';
import { to, toLeague } from '../shared/route.js';
import { firstCompetition, readUsualLeagues, usualLeague } from '../shared/start.js';
import { ComingMatches, comingOf } from './coming_matches.js';
import {
  awaitsLeague,
  isComing,
  isLatelyDecided,
  isNear,
  needsAnswer,
  needsMatchReport,
  needsReply,
  requestsOf,
  resultStep,
  tasksOf
} from './due.js';
import { LineUpCard } from './line_up.js';
import { appointmentsIn, byKickOff, teamsIn } from './own_matches.js';
import { prepareForms } from './prepare_forms.js';
import { RefereeCard } from './referee_card.js';
import { RejectionsCard } from './registrations.js';
import { RequestsCard } from './requests.js';
import { ResultCard } from './result_card.js';
import { ownLeague } from './roles.js';
import { MissingPlayersCard } from './suspensions.js';
import { texts } from './texts/club.js';

/** @typedef {import('./own_matches.js').Team} Team */
/** @typedef {import('./own_matches.js').RefereedMatch} RefereedMatch */

/** Further tasks are behind a button. */
const tasksShown = 20;
const comingMatchesPerTeam = 2;
const comingAppointmentsShown = 5;

/** @param {import('./due.js').Task} task */
function taskCard({ kind, key, item }) {
  switch (kind) {
    case 'matchReport':
    case 'appointment':
    case 'refereeDispute':
      return el(RefereeCard, { item, task: kind, key });
    case 'request':
      return el(RequestsCard, { requests: [item], key });
    case 'lineUp':
      return el(LineUpCard, { item, isFolded: true, key });
    case 'suspension':
      return el(MissingPlayersCard, { item, key });
    case 'offer':
      return el(OffersCard, { where: item.where, offers: [item.offer], key });
    case 'registration':
      return el(RejectionsCard, { own: item.own, key });
    default:
      return el(ResultCard, { item, task: kind, key });
  }
}

/** Properties: `tasks`. */
class Tasks extends Component {
  constructor(properties) {
    super(properties);
    this.state = { shown: tasksShown };
  }

  render({ tasks }, { shown }) {
    const more = () => this.setState({ shown: shown + tasksShown });
    return div(
      { class: 'due-tasks' },
      tasks.slice(0, shown).map(taskCard),
      tasks.length > shown && buttonRow(action(texts.due.more(tasks.length - shown), more))
    );
  }
}

/**
 * What the person has done lately, and can still add to.
 * @param {Team[]} teams
 * @param {RefereedMatch[]} appointments
 */
function recentCards(teams, appointments) {
  const matches = teams.flatMap(x => x.matches).sort(byKickOff);
  /** @param {{match: Api.Fixture}} x */
  const isRecent = x => x.match.score && isNear(x.match);
  const results = matches.filter(x => resultStep(x) === 'waiting' || (!resultStep(x) && isRecent(x)));
  const reports = appointments.filter(
    x => !needsMatchReport(x) && !awaitsLeague(x) && (x.sent || isRecent(x) || isLatelyDecided(x))
  );
  const requests = matches.flatMap(requestsOf).filter(x => !needsReply(x));
  return (
    results.length + reports.length + requests.length > 0 &&
    div(
      { class: 'due-recent' },
      h2({ class: 'club-part' }, texts.due.recent),
      el(RequestsCard, { requests }),
      results.map(item => el(ResultCard, { item, key: item.key })),
      reports.map(item => el(RefereeCard, { item, key: item.key }))
    )
  );
}

/**
 * @param {Team[]} teams
 * @param {RefereedMatch[]} appointments
 */
function ownPages(teams, appointments) {
  const refereed = appointments.at(-1);
  const links = [
    ...teams.map(x => ({ title: x.name, detail: texts.due.clubHelp, href: toLeague(x.where, 'club', x.team) })),
    ...(refereed
      ? [{ title: texts.referee.title, detail: texts.due.refereeHelp, href: toLeague(refereed.where, 'referee') }]
      : [])
  ];
  return links.length > 0 && card(texts.due.pages, rowList(links, linkRow));
}

export function DuePage() {
  const pyramid = ownLeague() || usualLeague(readUsualLeagues().data?.leagues ?? []);
  const words = texts.due;
  const page = (...parts) => div({ class: 'middle club' }, heading(words.title), ...parts);
  const nothing = help => empty(words.nothing, help, linkButton(words.toLeague, pyramid ? to('league', pyramid) : '/'));
  if (!pyramid) return page(nothing(words.noRoles));
  const source = readMatches(pyramid);
  if (!source.data) return page(instead(source, texts.theMatches, 6));
  const teams = teamsIn(source.data.competitions);
  const appointments = appointmentsIn(source.data.competitions);
  prepareForms(teams, appointments);
  const tasks = tasksOf(teams, appointments);
  const hasRoles = teams.length + appointments.length > 0;
  const coming = [
    ...teams.flatMap(x => comingOf(x, comingMatchesPerTeam)),
    ...appointments.filter(x => isComing(x) && !needsAnswer(x)).slice(0, comingAppointmentsShown)
  ].sort(byKickOff);
  // An empty list would say that there are no more matches, below a task about one.
  const hasComingTask = tasks.some(x => x.date >= today() && !x.item.match.score);
  const managed = isOfficial(me(), pyramid) && firstCompetition(entriesOf(pyramid), pyramid);
  const renewal = ownRenewal(pyramid, teams);
  return page(
    managed &&
      div(
        { class: 'card' },
        linkRow({ title: words.admin, detail: words.adminHelp, href: toLeague(managed, 'weekend') })
      ),
    div(
      { class: 'two' },
      div(
        {},
        tasks.length === 0 && !renewal?.isDue && nothing(hasRoles ? words.allDone : words.noRoles),
        el(Tasks, { tasks }),
        renewal && el(RenewalCard, renewal)
      ),
      div(
        {},
        hasRoles && (coming.length > 0 || !hasComingTask) && el(ComingMatches, { items: coming }),
        recentCards(teams, appointments),
        ownPages(teams, appointments)
      )
    ),
    el(LastChange, {})
  );
}
