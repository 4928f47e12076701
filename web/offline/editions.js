// Drops saved answers once their league has withdrawn something, such as an erased person's name.
//
// The server gives each league an edition, which changes when that happens. Every saved answer is
// marked with the edition that it was read under. Unsent entries are kept elsewhere, and stay.
import { headers, holder } from '../components/account.js';
import { expire, forgetUnseen, load } from '../components/data.js';
import { abortAfter } from '../components/timeout.js';
import { dropLeague, forgetSaveTimes, provisional, savedLeagues } from './saved_reads.js';

/** Each costs a request at every check. The answers of leagues that were read longer ago are deleted. */
const maxSavedLeagues = 8;
const checkMs = 20000;
const requestTimeoutMs = 10000;
/** Another gateway or a replica may give the old answers for a moment, so they are read again after this time. */
const settleMs = 5000;
/** The edition of a league that the user may not read, or that has been removed. */
const refused = 'refused';

/**
 * @typedef {object} League What this tab knows of a league's edition.
 * @property {string} key
 * @property {string} edition `provisional` until the server has answered.
 * @property {number} settling The timer that runs after a change, or 0.
 * @property {Promise<void>} checked The latest check.
 */

/** @type {Map<string, League>} */
const leagues = new Map();
/** The token that `leagues` was filled with. */
let askedWith = holder()?.token;
let isChecking = false;
let isCheckDue = false;

/**
 * @param {string} key
 * @returns {Promise<string | null>} Null if the server did not answer.
 */
async function askForEdition(key) {
  try {
    const reply = await fetch(`/v1/pyramids/${encodeURIComponent(key)}/edition`, {
      headers: headers(),
      cache: 'no-store',
      signal: abortAfter(requestTimeoutMs)
    });
    // A proxy's error page or a hotel's sign-in page is not JSON.
    const { edition } = await reply.json();
    if (reply.ok && edition) return edition;
    return [401, 403, 404, 422].includes(reply.status) ? refused : null;
  } catch {
    return null;
  }
}

/** Forgets what this tab has loaded, and loads and saves again what it needs. */
function renew() {
  expire('');
  forgetSaveTimes();
  for (const source of forgetUnseen()) load(source);
  dispatchEvent(new Event('touchline-renewed'));
}

/** @param {League} league */
async function compare(league) {
  const edition = await askForEdition(league.key);
  if (!edition || leagues.get(league.key) !== league) return;
  const kept = league.settling && edition === league.edition ? [edition, provisional] : [edition];
  // A refusal says nothing about what other sign-ins may read.
  const dropped = await dropLeague(league.key, { kept, withOthers: edition !== refused });
  const isChanged = dropped.some(x => x !== provisional) || ![provisional, edition].includes(league.edition);
  league.edition = edition;
  if (isChanged) {
    clearTimeout(league.settling);
    league.settling = setTimeout(() => {
      league.settling = 0;
      renew();
    }, settleMs);
  }
  if (isChanged || dropped.length > 0) renew();
}

/**
 * @param {string} key
 * @param {boolean} isRepeat Whether to ask again about a league that has been checked.
 */
async function checkLeague(key, isRepeat) {
  if (askedWith !== holder()?.token) leagues.clear();
  askedWith = holder()?.token;
  const known = leagues.get(key);
  const league = known ?? { key, edition: provisional, settling: 0, checked: Promise.resolve() };
  leagues.set(key, league);
  if (!known || isRepeat) league.checked = league.checked.then(() => compare(league));
  // A repeated check may hang, and the edition from the last one will do meanwhile.
  if (isRepeat || league.edition === provisional) await league.checked;
  return league;
}

/**
 * The mark for an answer that is saved now; null if it must not be saved.
 * @param {string} key Its league.
 */
export async function editionOf(key) {
  const { edition, settling } = await checkLeague(key, false);
  if (edition === refused) return null;
  return settling ? provisional : edition;
}

async function checkAll() {
  isCheckDue = isChecking;
  if (isChecking) return;
  isChecking = true;
  const keys = [...new Set([...(await savedLeagues()), ...leagues.keys()])];
  for (const key of keys.splice(maxSavedLeagues)) {
    leagues.delete(key);
    await dropLeague(key);
  }
  await Promise.all(keys.map(key => checkLeague(key, true)));
  isChecking = false;
  if (isCheckDue) checkAll();
}

/** Checks every league that has saved answers, whichever page is open. */
export function watchEditions() {
  for (const type of ['online', 'popstate', 'touchline-connected', 'touchline-moved']) addEventListener(type, checkAll);
  const checkIfVisible = () => document.hidden || checkAll();
  document.addEventListener('visibilitychange', checkIfVisible);
  setInterval(checkIfVisible, checkMs);
  checkAll();
}
