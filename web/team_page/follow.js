// The button with which a visitor follows a team. The choice stays in their browser.
import { span } from '../components/elements.js';
import { action } from '../components/controls.js';
import { icon } from '../components/pieces.js';
import { followedTeams, isFollowed } from '../shared/remembered.js';
import { texts } from './texts/team.js';
import { stableId } from './address.js';
import { followTeam, maxFollowedTeams, unfollowTeam } from './followed_teams.js';

const star = 'M12 3.5l2.6 5.4 5.9.8-4.3 4.1 1 5.9-5.2-2.8-5.2 2.8 1-5.9L3.5 9.7l5.9-.8z';

/** @param {{where: import('../shared/route.js').Competition, team: Api.TeamDetails}} properties */
export function FollowButton({ where, team }) {
  const id = stableId(where, team.team);
  const isOn = isFollowed(id);
  const toggle = () => (isOn ? unfollowTeam(id) : followTeam({ ...id, name: team.name }));
  const count = followedTeams().length;
  const isFull = !isOn && count >= maxFollowedTeams;
  return [
    action([icon(star), isOn ? texts.following : texts.follow], toggle, 'small follow', {
      'aria-pressed': String(isOn),
      disabled: isFull
    }),
    span(
      { class: 'quiet', role: 'status' },
      isOn && count === 1 && texts.followingHelp,
      isFull && texts.followLimit(count)
    )
  ];
}
