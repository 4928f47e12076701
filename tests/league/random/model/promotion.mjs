// Who may go up. `now` has all reads of a league.
import { playingTeams } from './matches.mjs';

/** The other teams of a team's club. */
export function clubMates({ clubs }, team) {
  const keysOf = club => club.teams.map(id => id.split('/').at(-1));
  return (clubs.map(keysOf).find(x => x.includes(team)) ?? []).filter(x => x !== team);
}

/** A division's teams in the order of its table, without those that have withdrawn. */
export function ranking(now, key) {
  return now[key].table.rows.map(x => x.team).filter(x => playingTeams(now[key].fixtures).includes(x));
}

/** The winner and the loser of a play-off's final, or nothing if it was not played. */
export function finalists(matches) {
  const { home, away, score } = matches.findLast(x => x.score) ?? {};
  if (!score || score.award === 'TO_NOBODY') return [];
  const lead = score.home - score.away || score.shootout_home - score.shootout_away;
  const homeWon = score.award === 'BY_GOALS' ? lead > 0 : score.award === 'TO_HOME';
  return homeWon ? [home, away] : [away, home];
}
