// What this browser remembers between visits: the last league, and the team that is followed.
import { redraw } from '../components/data.js';

/** @typedef {{pyramid: string, team: string, name: string}} FollowedTeam */

/** @type {Map<string, any>} Used where the browser does not allow storage. */
const unstored = new Map();

/** @param {string} key */
function load(key) {
  try {
    return JSON.parse(localStorage.getItem('touchline.' + key) ?? 'null') ?? unstored.get(key);
  } catch {
    return unstored.get(key);
  }
}

/**
 * @param {string} key
 * @param {unknown} value
 */
function save(key, value) {
  try {
    localStorage.setItem('touchline.' + key, JSON.stringify(value));
  } catch {
    unstored.set(key, value);
  }
}

/** @returns {string} The key of the league that an installed app opens on, or that was visited last, or ''. */
export const lastLeague = () =>
  (location.pathname === '/' && new URLSearchParams(location.search).get('league')) || load('league') || '';

/** @param {string} pyramid */
export function rememberLeague(pyramid) {
  if (pyramid !== lastLeague()) save('league', pyramid);
}

/** @returns {FollowedTeam | null} */
export const followedTeam = () => load('team') ?? null;

/** @param {{pyramid?: string, team?: string}} id */
export function isFollowed({ pyramid, team }) {
  const followed = followedTeam();
  return followed !== null && followed.pyramid === pyramid && followed.team === team;
}

/** @param {FollowedTeam | null} team Null to stop following. */
export function followTeam(team) {
  save('team', team);
  redraw();
}
