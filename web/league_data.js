// Which league a division belongs to, and keeping its data fresh: the event stream says when to
// request it again.
import { invalidate, read, refresh, setPathRules } from './components/data.js';
import { leaguePath, pyramidOf } from './route.js';

/** @param {string} url */
const isOfLeague = url => url.startsWith('/v1/leagues') || url.startsWith('/v1/pyramids/');

setPathRules({
  isStreamed: isOfLeague,
  isSlow: x => /^\/v1\/pyramids\/[^/]+\/home$/u.test(x.url) || (x.url === '/v1/leagues' && x.data?.leagues.length > 0)
});

/** A league has changed: what is in sight of it is asked for at once, the rest when it is shown. */
export function refreshLeague() {
  invalidate('/v1/leagues/');
  invalidate('/v1/pyramids/');
  refresh(isOfLeague);
}

/** A league, a division or a season may have been added or renamed. */
export function refreshLeagueList() {
  const list = read('/v1/leagues');
  list.isOutrun = list.loading;
  list.at = 0;
}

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

/** The key of the league that an entry of /v1/leagues belongs to. */
export const pyramidOfEntry = entry => entry.pyramid || pyramidOf(entry.league);

/** A division's entry in /v1/leagues; undefined while that is loading. */
export const leagueEntry = league => read('/v1/leagues').data?.leagues.find(x => x.league === league);

/** Whether a competition is a cup; undefined while that is loading. */
export function isCup(where) {
  const entry = leagueEntry(where.league);
  if (entry) return Boolean(entry.cup);
  const list = read('/v1/leagues');
  if (!list.data && !list.problem) return undefined;
  // The list may be cut short, or older than the cup.
  const { data, problem } = read(leaguePath(where) + 'fixtures');
  return data || problem ? Boolean(data?.rules?.cup) : undefined;
}

/** A cup's bracket, as `read` gives it. */
export const readCup = where => read(leaguePath(where) + 'cup');

/** The key of the league that a division belongs to now, which it may have joined. */
export const pyramidFor = where => leagueEntry(where.league)?.pyramid || pyramidOf(where.league);

/** "/v1/pyramids/P/". */
export const pyramidPath = where => `/v1/pyramids/${encodeURIComponent(pyramidFor(where))}/`;

/**
 * The id under which a league's clubs, grounds and calendar know a team of one of its divisions.
 * @param {string} pyramid
 * @param {string} division
 * @param {string} team
 */
export const teamId = (pyramid, division, team) =>
  pyramidOf(division) === pyramid ? team : `${pyramidOf(division)}/${team}`;

/** The entries in /v1/leagues of all divisions and cups of the same league. */
export const competitionEntries = where =>
  (read('/v1/leagues').data?.leagues ?? []).filter(
    x => pyramidOfEntry(x) === pyramidFor(where)
  );

/** The same without the cups. */
export const divisionEntries = where => competitionEntries(where).filter(x => !x.cup);

/** Whether the league has started a season after this one. */
export const hasLaterSeason = where =>
  divisionEntries(where).some(x => x.seasons.slice(0, -1).includes(where.season)) ||
  divisionEntries(where).some(x => x.former_keys?.includes(where.league) && x.seasons.length > 0);
