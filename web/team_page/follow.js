// The button with which a visitor follows a team. The choice stays in their browser.
import { span } from '../components/elements.js';
import { action } from '../components/controls.js';
import { icon } from '../components/pieces.js';
import { followTeam, isFollowed } from '../shared/remembered.js';
import { texts } from './texts/team.js';
import { stableId } from './address.js';

const star = 'M12 3.5l2.6 5.4 5.9.8-4.3 4.1 1 5.9-5.2-2.8-5.2 2.8 1-5.9L3.5 9.7l5.9-.8z';

/** @param {{where: import('../shared/route.js').Competition, team: Api.TeamDetails}} properties */
export function FollowButton({ where, team }) {
  const id = stableId(where, team.team);
  const isOn = isFollowed(id);
  const toggle = () => followTeam(isOn ? null : { ...id, name: team.name });
  return [
    action([icon(star), isOn ? texts.following : texts.follow], toggle, 'small follow', {
      'aria-pressed': String(isOn)
    }),
    span({ class: 'quiet', role: 'status' }, isOn ? texts.followingHelp : '')
  ];
}
