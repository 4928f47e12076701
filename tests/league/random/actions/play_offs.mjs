// Play-offs: who qualifies, and the one that parallel divisions share.
import { invariant } from '../findings.mjs';
import { isOpen, teamsOf } from '../model/matches.mjs';
import { clubMates, ranking } from '../model/promotion.mjs';
import { listDifferences, unless } from '../model/values.mjs';
import { playOpenMatches } from './matches.mjs';

const bestTeamsQualify = invariant('play-offs are between the best teams that can go up');
const sharedPlayOffHasWinner = invariant('a shared play-off has a winner');

/** A play-off has at most three rounds, of up to two legs. */
const maxBatches = 6;

/** Whether a team's club will have a team in the division above, unless that one is relegated. */
function isBarred({ now }, team, upper) {
  const staying = now[upper].table.rows.slice(0, -now[upper].fixtures.rules.relegated || undefined).map(x => x.team);
  const isThere = x => staying.includes(x) && ranking(now, upper).includes(x);
  return now.settings.separate_club_teams && clubMates(now, team).some(isThere);
}

function qualifiersOf(league, path) {
  const eligible = ranking(league.now, path.from).filter(x => !isBarred(league, x, path.league));
  return eligible.slice(path.up, path.up + (path.play_offs || path.shared_play_off));
}

/** Checks a division's own play-offs, if they have been drawn but not started. */
export async function checkQualifiers(league, key) {
  const path = league.now.paths.find(x => x.from === key);
  const playOffs = () => league.matches(key).filter(x => x.play_off && x.state !== 'VOID');
  if (playOffs().length === 0 || !playOffs().every(isOpen) || !league.list(path.league).complete) return;
  await league.check(bestTeamsQualify, () => {
    const wanted = qualifiersOf(league, path);
    // With too few eligible teams, others fill the places or the play-offs shrink.
    const { rows } = league.now[key].table;
    const relegated = rows.slice(rows.length - league.list(key).rules.relegated).map(x => x.team);
    return wanted.filter(x => !relegated.includes(x)).length < path.play_offs
      ? []
      : listDifferences(wanted, [...new Set(playOffs().flatMap(teamsOf))]);
  });
}

/** The answer of cup.get for the shared play-off, or nothing if the league has none. */
export function sharedPlayOff(league) {
  const key = league.now.paths.find(x => x.shared_cup)?.shared_cup;
  return key && league.client.get(league.path(key, '/cup'));
}

export const matchesOf = bracket => (bracket.stages ?? []).flatMap(x => x.ties.flatMap(y => y.matches));

export async function playSharedPlayOff(league) {
  const qualifiers = () => league.now.paths.flatMap(path => qualifiersOf(league, path));
  let bracket = await sharedPlayOff(league);
  if (!bracket || qualifiers().length < 2) return;
  if (!matchesOf(bracket).some(x => x.score))
    await league.check(bestTeamsQualify, async () => {
      bracket = await sharedPlayOff(league);
      const entered = (bracket.teams ?? []).map(x => x.team);
      return listDifferences(qualifiers(), entered);
    });
  for (let batch = 0; batch < maxBatches && bracket.stages && !bracket.complete; ++batch) {
    await playOpenMatches(
      league,
      bracket.league,
      matchesOf(bracket).filter(x => x.number > 0)
    );
    bracket = await sharedPlayOff(league);
  }
  league.expect(sharedPlayOffHasWinner, unless(bracket.winner, 'no winner'));
}
