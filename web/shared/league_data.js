// Which league a division belongs to, and keeping its data fresh: the event stream says when to
// request it again.
import { holder } from '../components/account.js';
import { expire, invalidate, isStreaming, read, refresh, setPathRules } from '../components/data.js';
import { leaguePath, pyramidOf } from './route.js';

const listPath = '/v1/leagues?';

/** @param {string} url */
const isOfLeague = url => url.startsWith('/v1/leagues') || url.startsWith('/v1/pyramids/');

setPathRules({
  isStreamed: isOfLeague,
  isSlow: x =>
    /^\/v1\/(pyramids\/[^/]+\/(home|usage)$|usage)/u.test(x.url) ||
    // The home page has no stream, and reads these for several competitions.
    (x.url.endsWith('/live-scores') && !isStreaming()) ||
    (x.url.startsWith(listPath) && x.data?.leagues.length > 0)
});

/** A league has changed: what is in sight of it is asked for at once, the rest when it is shown. */
export function refreshLeague() {
  invalidate('/v1/leagues/');
  invalidate('/v1/pyramids/');
  refresh(isOfLeague);
}

/** A league, a division or a season may have been added or renamed. */
export const refreshLeagueList = () => expire(listPath);

let lastTold = 0;

/** Something changed in the league that is shown: at most twice a second it is asked what. */
export function leagueChanged() {
  const gapMs = 500;
  const now = performance.now();
  if (lastTold > now) return;
  const wait = Math.max(0, lastTold + gapMs - now);
  lastTold = now + wait;
  setTimeout(() => refresh(isOfLeague), wait);
}

export { pyramidOf };

/**
 * All pages of /v1/leagues as one list. `data` is null until the last has arrived.
 * @param {string} query
 * @returns {{data: {leagues: Api.LeagueEntry[]} | null, problem: any}}
 */
export function readLeagueList(query) {
  const leagues = [];
  for (let after = ''; ;) {
    const page = read(`${listPath}${query}${after}`);
    // No league has an invalid key.
    if (page.problem?.body.field === 'pyramid') return { data: { leagues }, problem: null };
    if (!page.data) return page;
    leagues.push(...page.data.leagues);
    if (!page.data.next) return { ...page, data: { leagues } };
    after = '&after=' + encodeURIComponent(page.data.next);
  }
}

/**
 * The divisions and cups of one league, and of the league that it has joined.
 * @param {string} key Of the league, or of one of its divisions.
 */
export const readLeague = key => readLeagueList('pyramid=' + encodeURIComponent(pyramidOf(key)));

/** @param {string} [key] The same as entries; none while they are loading. */
export const entriesOf = key => (key && readLeague(key).data?.leagues) || [];

/** The start of the list. It has no `next` on a server with few leagues. */
export const readFirstLeagues = () => read(`${listPath}limit=64`);

/**
 * The key of the league that an entry of /v1/leagues belongs to.
 * @param {Api.LeagueEntry} entry
 */
export const pyramidOfEntry = entry => entry.pyramid || pyramidOf(entry.league);

/** A division's entry in /v1/leagues; undefined while that is loading. */
export const leagueEntry = league => entriesOf(league).find(x => x.league === league);

/**
 * Whether a competition shows this visitor its fixtures only.
 * @param {{league: string}} where
 */
export const hidesResults = where => !holder() && leagueEntry(where.league)?.published === 'FIXTURES_ONLY';

/** Whether a competition is a cup; undefined while that is loading. */
export function isCup(where) {
  const entry = leagueEntry(where.league);
  if (entry) return Boolean(entry.cup);
  const list = readLeague(where.league);
  if (!list.data && !list.problem) return undefined;
  // The list may be older than the cup.
  const { data, problem } = read(`${leaguePath(where)}fixtures`);
  return data || problem ? Boolean(data?.rules?.cup) : undefined;
}

/** A cup's bracket, as `read` gives it. */
export const readCup = where => read(`${leaguePath(where)}cup`);

/** The key of the league that a division belongs to now, which it may have joined. */
export const pyramidFor = where => leagueEntry(where.league)?.pyramid || pyramidOf(where.league);

/** "/v1/pyramids/P/". */
export const pyramidPath = where => /** @type {const} */ (`/v1/pyramids/${encodeURIComponent(pyramidFor(where))}/`);

/**
 * The id under which a league's clubs, grounds and calendar know a team of one of its divisions.
 * @param {string} pyramid
 * @param {string} division
 * @param {string} team
 */
export const teamId = (pyramid, division, team) =>
  pyramidOf(division) === pyramid ? team : `${pyramidOf(division)}/${team}`;

/** The entries in /v1/leagues of all divisions and cups of the same league. */
export function competitionEntries(where) {
  const pyramid = pyramidFor(where);
  return entriesOf(where.league).filter(x => pyramidOfEntry(x) === pyramid);
}

/** The same without the cups. */
export const divisionEntries = where => competitionEntries(where).filter(x => !x.cup);
