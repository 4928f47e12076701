// Where the site opens: addresses that name no page lead to the one that suits the visitor.
import { a, div } from '../components/elements.js';
import { holder } from '../components/account.js';
import { read } from '../components/data.js';
import { texts } from '../components/language.js';
import { empty, heading, instead } from '../components/pieces.js';
import { loadingPage } from './lazy.js';
import { pyramidOf, pyramidOfEntry, readFirstLeagues, readLeague } from './league_data.js';
import { followedTeam, lastLeague } from './remembered.js';
import { go, replace, to, toLeague } from './route.js';

/** The last page before the sign-in form, and whether it asked the visitor to sign in. */
let beforeSignIn = { address: '', hasAsked: false };
let isSigningIn = false;

/**
 * @param {string} address The page that is shown, which is not the sign-in form.
 * @param {boolean} hasAsked
 */
export function notePage(address, hasAsked) {
  beforeSignIn = { address, hasAsked };
  isSigningIn = false;
}

/** @param {string} [kind] Its class. Nothing unless visitors can create leagues. */
export const signUpLink = kind =>
  !holder() && read('/v1/first-account').data?.sign_up && a({ class: kind, href: '#/sign-up' }, texts.frame.signUp);

export function afterSignIn() {
  isSigningIn = true;
  go(beforeSignIn.hasAsked ? beforeSignIn.address : '/');
}

/** @param {Api.LeagueEntry} entry */
const newest = entry => ({ league: entry.league, season: entry.seasons.at(-1) ?? '' });

/**
 * The newest season of a league's first division, or of its latest cup if it has no division.
 * @param {Api.LeagueEntry[]} entries
 * @param {string} pyramid
 */
export function firstCompetition(entries, pyramid) {
  const own = entries.filter(x => x.seasons.length > 0 && pyramidOfEntry(x) === pyramid);
  const first = own.find(x => !x.cup) ?? own.sort((x, y) => newest(x).season.localeCompare(newest(y).season)).pop();
  return first && newest(first);
}

/**
 * The entries of the league that was visited last and of the signed-in account's league. Without
 * either, the start of the list.
 * @returns {{data: {leagues: Api.LeagueEntry[]} | null, problem: any}}
 */
export function readUsualLeagues() {
  const own = holder()?.account.split('/').slice(0, -1) ?? [];
  const sources = [lastLeague(), ...own].filter(Boolean).map(readLeague);
  const leagues = sources.flatMap(x => x.data?.leagues ?? []);
  return (
    sources.find(x => !x.data && !x.problem) ??
    (leagues.length ? { data: { leagues }, problem: null } : readFirstLeagues())
  );
}

/**
 * The league that the visitor saw last, or the only one; '' if they must choose.
 * @param {Api.LeagueEntry[]} entries
 */
export function usualLeague(entries) {
  const all = new Set(entries.map(pyramidOfEntry));
  if (all.has(lastLeague())) return lastLeague();
  return all.size === 1 ? [...all][0] : '';
}

/**
 * The league of a competition, and any that it belonged to before.
 * @param {Api.LeagueEntry} x
 */
const leaguesOf = x => [pyramidOfEntry(x), x.league, ...(x.former_keys ?? [])].map(pyramidOf);

/**
 * Where "/" leads; undefined while loading.
 * @param {Api.LeagueEntry[]} entries
 * @param {any} office
 */
function startAddress(entries, office) {
  const work = holder() ? office?.workPage(entries) : '';
  if (work !== '') return work;
  if (isSigningIn && beforeSignIn.address) return beforeSignIn.address;
  const followed = followedTeam();
  const source = followed && readLeague(followed.pyramid);
  if (source && !source.data && !source.problem) return undefined;
  if (followed && source?.data?.leagues.some(x => leaguesOf(x).includes(followed.pyramid)))
    return to('team', followed.pyramid, followed.team);
  const usual = usualLeague(entries);
  return usual ? to('league', usual) : to('search');
}

/**
 * The current table of a division, also under the key that it had before it joined a league.
 * @param {Api.LeagueEntry[]} entries
 * @param {string} key
 */
function tableAddress(entries, key) {
  const played = entries.filter(x => x.seasons.length > 0);
  const entry = played.find(x => x.former_keys?.includes(key)) ?? played.find(x => x.league === key);
  const where = entry ? newest(entry) : firstCompetition(entries, key);
  return where ? toLeague(where, 'table') : '';
}

/** @param {{where: import('./route.js').Where, office: any}} properties */
export function StartPage({ where, office }) {
  const words = texts.frame;
  const key = where.league;
  const source = key ? readLeague(key) : readUsualLeagues();
  const missing = instead(source, words.theLeagues, 12);
  if (missing) return div({}, heading('Touchline'), missing, source.problem && signUpLink('button main'));
  const entries = source.data?.leagues ?? [];
  const address = key ? tableAddress(entries, key) : entries.length ? startAddress(entries, office) : '';
  if (address) queueMicrotask(() => replace(address));
  if (address !== '') return loadingPage();
  const create = a({ class: 'button main', href: '#/office/new' }, words.makeFirst);
  const signIn = signUpLink('button main') || a({ class: 'button', href: '#/account' }, words.signIn);
  if (!key)
    return div(
      {},
      heading('Touchline'),
      empty(words.noLeagues, words.noLeaguesHelp, holder() ? office?.isOfficial(office.me()) && create : signIn)
    );
  const name = entries.find(x => x.league === key)?.name;
  const search = a({ class: 'button', href: to('search') }, words.search);
  return div(
    {},
    heading(name || words.nothing),
    name ? empty(words.noSeason, words.noSeasonHelp(name), search) : empty(words.nowhere, words.nowhereHelp, search)
  );
}
