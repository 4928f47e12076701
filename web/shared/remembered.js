// What this browser remembers between visits: the last league, and the teams that are followed.

/** @typedef {{pyramid: string, team: string, name: string}} FollowedTeam */

/** @type {Map<string, any>} Used where the browser does not allow storage. */
const unstored = new Map();

/** @param {string} key */
export function load(key) {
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
export function save(key, value) {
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

/** @returns {FollowedTeam | null} The team that "My team" opens. */
export const followedTeam = () => load('team') ?? null;

/** @returns {FollowedTeam[]} Starting with `followedTeam`. */
export const followedTeams = () => [followedTeam(), ...(load('otherTeams') ?? [])].filter(Boolean);

/** @param {{pyramid?: string, team?: string}} id */
export const isFollowed = ({ pyramid, team }) => followedTeams().some(x => x.pyramid === pyramid && x.team === team);
