// Which of the pages for clubs and referees the signed-in person has, for the menu and for "/".
import { holder } from '../components/account.js';
import { span, unseen } from '../components/elements.js';
import { entriesOf } from '../shared/league_data.js';
import { isOpen } from '../shared/match_rules.js';
import { readMatches } from '../signed_in/account_matches.js';
import { belongsTo, isOfficial, pyramidOfAccount, readAccount } from '../signed_in/catalogue.js';
import { pyramidOf, to } from '../shared/route.js';
import { awaitsLeague, countOf, needsMatchReport, tasksOf } from './due.js';
import { appointmentsIn, teamsIn } from './own_matches.js';
import { texts } from './texts/club.js';

/** The league of the signed-in account, or the one that it has joined; '' if there is none. */
export function ownLeague() {
  const tenant = pyramidOfAccount(holder()?.account ?? '');
  /** @param {Api.LeagueEntry} x */
  const isOwn = x => [x.league, ...(x.former_keys ?? [])].some(key => pyramidOf(key) === tenant);
  return entriesOf(tenant).find(isOwn)?.pyramid || tenant;
}

/**
 * @typedef {object} Roles
 * @property {boolean} hasClub
 * @property {boolean} referees
 * @property {boolean} [awaitsAppointment] A referee's account that has no match yet.
 * @property {number} due The number of things to do.
 */

/**
 * @param {string} pyramid
 * @returns {Roles | undefined} Undefined while it is loading.
 */
export function rolesIn(pyramid) {
  const none = { hasClub: false, referees: false, due: 0 };
  const { data: who, problem } = readAccount();
  if (!who) return problem ? none : undefined;
  if (!pyramid || !belongsTo(who, pyramid)) return none;
  const source = readMatches(pyramid);
  const hasClub = who.teams.length > 0;
  if (!source.data) return hasClub || source.problem ? { ...none, hasClub } : undefined;
  const appointments = appointmentsIn(source.data.competitions);
  const due = countOf(tasksOf(teamsIn(source.data.competitions), appointments));
  // An administrator who once stood in for a referee gets their usual start page back.
  const referees = appointments.some(
    x => !isOfficial(who, pyramid) || isOpen(x.match) || needsMatchReport(x) || awaitsLeague(x)
  );
  return { hasClub, referees, awaitsAppointment: !referees && who.role === 'VIEWER' && !who.duties?.length, due };
}

/** @param {string} pyramid */
export function hasOwnMatches(pyramid) {
  const roles = rolesIn(pyramid);
  return Boolean(roles?.hasClub || roles?.referees);
}

/**
 * The menu's entry for the to-do list.
 * @param {number} count
 */
export const dueEntry = count => ({
  page: 'due',
  href: to('due'),
  drawing: ['M4 7l2 2 3-4', 'M12 7h8', 'M4 16l2 2 3-4', 'M12 16h8'],
  words: texts.due.title,
  badge: count > 0 && span({ class: 'due-count' }, count, unseen(` ${texts.due.open}`))
});
