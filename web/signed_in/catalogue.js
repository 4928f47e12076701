// The catalogue's messages as /openapi.json describes them: what there is to do, with which fields,
// and who may.
import { holder } from '../components/account.js';
import { read, redraw } from '../components/data.js';
import { operationsOf } from './operations.js';
import { pyramidFor, pyramidOf, pyramidPath } from '../shared/league_data.js';
import { isRemovedName } from '../shared/removed_player.js';

/** The document changes with the program only. */
const source = '/openapi.json';

/** @type {Map<string, import('./operations.js').Operation>} */
let operations = new Map();
let readFrom = null;

/** The messages by name; empty until they are known. */
export function catalogue() {
  const document = read(source).data;
  if (document && readFrom !== document) {
    readFrom = document;
    operations = operationsOf(document);
  }
  return operations;
}

/** Whether the league sends mail; where it does not, nothing of it is offered. */
export const sendsMail = () => catalogue().has('account.setmail');

/** The signed-in account, as `read` gives it. */
export const readAccount = () => read(`/v1/accounts/${encodeURIComponent(holder()?.account ?? '')}`);

/** The signed-in account. Null without one, which the signed-in pages rule out before they are drawn. */
export const me = () => /** @type {Api.AccountDetails} */ (holder() ? readAccount().data : null);

/** The pages of accounts that have been read, by their paths. */
const accountPages = new Map();

/** Reads the accounts and rights again now; they are otherwise read only every ten seconds. */
export function refreshAccounts() {
  for (const source of [...accountPages.values(), readRights()]) {
    source.isOutrun = source.loading;
    source.at = 0;
  }
  redraw();
}

/** The first page has 100 accounts, and each further one 1,000. */
const mostAccountPages = 64;

/**
 * The accounts of a pyramid, or those of no pyramid, read page by page. `data` is null until all have arrived.
 * @param {string} [pyramid]
 * @returns {{data: {accounts: Api.AccountDetails[], next: string | null} | null, problem: any}}
 */
export function accountsOf(pyramid) {
  const query = new URLSearchParams(pyramid ? { pyramid } : { global: 'true' });
  const accounts = [];
  for (let pages = 1; ; ++pages) {
    const page = read(`/v1/accounts?${query}`);
    accountPages.set(page.url, page);
    if (!page.data) return page;
    const { next } = page.data;
    accounts.push(...page.data.accounts);
    if (!next || pages === mostAccountPages) return { ...page, data: { accounts, next } };
    query.set('limit', '1000');
    query.set('after', next);
  }
}

export const leagueOf = where => /** @type {const} */ (`/v1/leagues/${encodeURIComponent(where.league)}/`);

export const teamPath = (where, team) => /** @type {const} */ (`${leagueOf(where)}teams/${encodeURIComponent(team)}`);

/** A team's details, as `read` gives them. */
export const readTeam = (where, team) => read(teamPath(where, team));

/**
 * The players of a club by their numbers; none until they are known.
 * @param {{league: string, season?: string, teams?: Api.TeamRef[], sponsors?: Api.SponsorDetails[],
 *   matches?: any[]}} where
 * @param {string} team
 */
export const squadOf = (where, team) =>
  [...((team && readTeam(where, team).data?.squad) || [])].sort((x, y) => x.shirt_number - y.shirt_number);

/**
 * The squad without erased players, who stay in it only to keep its minimum size.
 * @type {typeof squadOf}
 */
export const activeSquadOf = (where, team) => squadOf(where, team).filter(x => !isRemovedName(x.name));

export { pyramidOf };

const settingsOf = where => read(`${pyramidPath(where)}league`).data?.settings;

export const pyramidOfAccount = account => (account.includes('/') ? account.split('/')[0] : '');

/** The signed-in account's Rights, as `read` gives them. */
export const readRights = () => read(`/v1/accounts/${encodeURIComponent(holder()?.account ?? '')}/rights`);

/**
 * The leagues in which the signed-in account acts: its own, and those joined with it.
 * @param {Api.AccountDetails} who
 * @returns {{pyramid: string, teams: string[], sponsors: string[]}[]}
 */
function ownLeagues(who) {
  const pyramid = pyramidOfAccount(who.account);
  if (!pyramid) return [];
  const { teams = [], sponsors = [] } = who;
  return readRights().data?.leagues ?? [{ pyramid, teams, sponsors }];
}

/**
 * @param {Api.AccountDetails} who
 * @param {string} league
 */
const rightsIn = (who, league) => ownLeagues(who).find(x => x.pyramid === pyramidOf(league));

/**
 * Whether an account is of no league, of a division's own, or of one joined with it.
 * @param {Api.AccountDetails} who
 * @param {string} league
 */
export const belongsTo = (who, league) =>
  !pyramidOfAccount(who.account) ||
  pyramidOfAccount(who.account) === pyramidFor({ league }) ||
  Boolean(rightsIn(who, league));

/**
 * Whether the pages offer wages: the league uses them, or one of these players has a wage.
 * @param {{league: string}} where
 * @param {Api.Player[]} players
 */
export const usesWages = (where, players) =>
  Boolean(settingsOf(where)?.uses_wages) || players.some(x => Number(x.wage_minor_units) > 0);

/**
 * Whether the pages offer transfers: the league uses them, or has a transfer window, without which
 * it cannot have had any.
 * @param {{league: string}} where
 */
export const usesTransfers = where =>
  Boolean(settingsOf(where)?.uses_transfers) || read(`${leagueOf(where)}rules`).data?.windows.length > 0;

/**
 * Whether an account runs leagues: all, or those of its pyramid.
 * @param {Api.AccountDetails | undefined} who
 */
export const isOfficial = (who, league = '') =>
  who?.role === 'OPERATOR' || (who?.role === 'LEAGUE_ADMINISTRATOR' && (!league || belongsTo(who, league)));

/**
 * Whether the one who is signed in may send a message about these. What is not offered here is
 * refused by the league all the same.
 * @param {string} name
 * @param {{league?: string, team?: string, sponsor?: string}} about
 */
export function may(name, about = {}) {
  const who = me();
  if (!who) return false;
  const isOwnLeague = !about.league || belongsTo(who, about.league);
  const own = about.league ? rightsIn(who, about.league) : who;
  const holds = {
    ANYONE: true,
    OWN_LEAGUE: isOwnLeague,
    OWN_TEAM: own?.teams.includes(about.team ?? ''),
    OWN_SPONSOR: own?.sponsors.includes(about.sponsor ?? ''),
    OWN_ACCOUNT: true
  };
  return (catalogue().get(name)?.allow ?? []).some(x => x.role === who.role && holds[x.about]);
}

/** The path of a message with its fields in it, and the fields that are left for the body. */
export function addressed(operation, values) {
  const body = { ...values };
  let path = operation.path;
  for (const name of operation.inPath) {
    path = path.replace(`{${name}}`, encodeURIComponent(body[name] ?? ''));
    delete body[name];
  }
  return { method: operation.method, path, body };
}
