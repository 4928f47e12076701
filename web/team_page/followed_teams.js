// Changes the list of followed teams. The first is stored alone, where earlier releases read it.
import { redraw } from '../components/data.js';
import { updateAlerts } from '../offline/alerts/subscriptions.js';
import { followedTeams, isFollowed, save } from '../shared/remembered.js';

/** @import { FollowedTeam } from '../shared/remembered.js' */
/** @typedef {{pyramid?: string, team?: string}} TeamId */

export const maxFollowedTeams = 16;

/**
 * @param {TeamId} x
 * @param {TeamId} y
 */
export const isSameTeam = (x, y) => x.pyramid === y.pyramid && x.team === y.team;

/** @param {FollowedTeam[]} teams */
function store(teams) {
  const [first = null, ...others] = teams.filter(x => x === teams.find(y => isSameTeam(x, y)));
  save('team', first);
  save('otherTeams', others);
  redraw();
  updateAlerts();
}

/** @param {FollowedTeam} team It becomes the one that "My team" opens. */
export const followTeam = team => store([team, ...followedTeams()]);

/** @param {TeamId} id */
export const unfollowTeam = id => store(followedTeams().filter(x => !isSameTeam(x, id)));

/**
 * A team's id changes when its league joins another, and again when a rollover moves it there.
 * @param {TeamId} before
 * @param {Required<TeamId>} after
 */
export function keepFollowing(before, after) {
  if (isFollowed(before) && !isSameTeam(before, after))
    store(followedTeams().map(x => (isSameTeam(x, before) ? { ...x, ...after } : x)));
}
