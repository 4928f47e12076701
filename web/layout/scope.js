// Which league and competition the header and menus are about. Pages such as the account page have
// none of their own, and keep the last one.
import { holder } from '../components/account.js';
import { read } from '../components/data.js';
import { loadOffice } from '../shared/lazy.js';
import { entriesOf, isCup, pyramidFor } from '../shared/league_data.js';
import { setLeagueZone } from '../shared/league_time.js';
import { writtenSite } from '../shared/look.js';
import { isSignedInPage } from '../app/pages.js';
import { rememberLeague } from '../shared/remembered.js';
import { current } from '../shared/route.js';
import { firstCompetition, readUsualLeagues, usualLeague } from '../shared/start.js';

/**
 * @typedef {object} Scope
 * @property {import('../shared/route.js').Where} where
 * @property {string} pyramid The league's key, or ''.
 * @property {import('../shared/route.js').Competition | undefined} competition
 * @property {import('../shared/route.js').Competition | undefined} division The one that was seen last. It is a cup
 *   only in a league without divisions.
 * @property {Api.Site | undefined} site The league's colours and settings, once they are known.
 * @property {any} office The code for people who are signed in, once it is needed and loaded.
 * @property {boolean} isAdmin Whether the signed-in person runs the league.
 */

/** @type {import('../shared/route.js').Competition | undefined} */
let lastCompetition;
/** @type {import('../shared/route.js').Competition | undefined} */
let lastDivision;

/** Entries that were unsent when the page was closed are sent as soon as it opens again. */
const hadUnsent = (() => {
  try {
    return (localStorage.getItem('touchline.outbox') ?? '[]') !== '[]';
  } catch {
    return false;
  }
})();

/** @param {any} office The league of a page that names none. */
function defaultLeague(office) {
  const entries = readUsualLeagues().data?.leagues ?? [];
  return office?.managedLeague(entries) || usualLeague(entries);
}

/** @returns {Scope} */
export function currentScope() {
  const where = current();
  const office = holder() || hadUnsent || isSignedInPage(where) ? loadOffice() : null;
  const who = office?.me();
  if (where.season) lastCompetition = { league: where.league, season: where.season };
  const last = lastCompetition ? pyramidFor(lastCompetition) : '';
  const named = where.area === 'due' ? office?.ownLeague() : where.pyramid;
  // Somebody who is creating their own league must not see another one's name and menus.
  const own = where.area === 'office' && office?.ownLeague();
  const isOutside = ['sign-up', 'entry'].includes(where.area);
  if (isOutside) lastCompetition = undefined;
  const pyramid = isOutside ? '' : named || own || last || defaultLeague(office);
  const entries = entriesOf(pyramid);
  setLeagueZone(entries.find(x => x.pyramid === pyramid)?.time_zone);
  // Its season may have been replaced or undone from a cup's address.
  if (lastDivision?.season !== lastCompetition?.season) lastDivision = undefined;
  if (where.season && isCup(where) === false) lastDivision = lastCompetition;
  const seen = pyramid === last ? lastCompetition : undefined;
  const first = firstCompetition(entries, pyramid);
  const usual = first && !isCup(first) ? first : (seen ?? first);
  const division = lastDivision && pyramidFor(lastDivision) === pyramid ? lastDivision : usual;
  const competition = where.season ? lastCompetition : division;
  if ((where.season || where.pyramid) && entries.some(x => x.pyramid === pyramid)) rememberLeague(pyramid);
  const key = where.pyramid || competition?.league;
  const site = key ? (read(`/v1/leagues/${encodeURIComponent(key)}/site`).data ?? writtenSite(key)) : undefined;
  const isAdmin = Boolean(office?.isOfficial(who, competition?.league ?? pyramid));
  return { where, pyramid, competition, division, site, office, isAdmin };
}
