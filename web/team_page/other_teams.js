// The other teams that a visitor follows, with their next matches.
import { action, linkRow, row, rowList } from '../components/controls.js';
import { span } from '../components/elements.js';
import { card } from '../components/pieces.js';
import { cupsOf, divisionOf } from '../shared/competitions.js';
import { crest } from '../shared/league_pieces.js';
import { followedTeams } from '../shared/remembered.js';
import { to } from '../shared/route.js';
import { locateTeam } from './address.js';
import { followTeam, isSameTeam, unfollowTeam } from './followed_teams.js';
import { whenText } from './match_time.js';
import { pairOf, postponedText, readComingMatches } from './next_match.js';
import { texts } from './texts/team.js';

/**
 * @param {import('../shared/route.js').Competition} where
 * @param {string} team
 */
function nextLines(where, team) {
  const coming = readComingMatches(team, divisionOf(where, team), cupsOf(where, team));
  if (!coming) return null;
  const { next, postponed, today } = coming;
  const lines = next ? [whenText(next.match, today), pairOf(next)] : [texts.next.none];
  return [...postponed.map(postponedText), ...lines].map(x => span({ class: 'next-line' }, x));
}

/** @param {import('../shared/remembered.js').FollowedTeam} followed */
function teamRow(followed) {
  const first = locateTeam(followed);
  const { key, found, team } = first.moved ? locateTeam(first.moved) : first;
  const title = team.data?.name ?? followed.name;
  const before = crest(key, title, 32);
  // Its own page would offer no way to stop following it.
  if ([401, 403].includes(team.problem?.status))
    return row(
      { title, before, detail: team.problem.detail },
      action(texts.unfollow, () => unfollowTeam(followed), 'small')
    );
  const detail = found === null ? texts.notFound : found && nextLines(found, key);
  const href = to('team', followed.pyramid, followed.team);
  return linkRow({ title, before, detail, href, onClick: () => followTeam(followed) });
}

/** @param {{pyramid: string, team: string}} shown The team whose page this is. */
export function OtherTeams(shown) {
  const others = followedTeams().filter(x => !isSameTeam(x, shown));
  return others.length > 0 && card(texts.otherTeams, rowList(others, teamRow));
}
