// Warns when a rollover brings two teams of one club into the same division.
import { notice } from '../components/pieces.js';
import { teamId } from '../signed_in/league_season.js';
import { texts } from './texts/rollover.js';

/**
 * One notice for each such club. A league that keeps them apart gets the server's issues instead.
 * @param {Api.RolloverPlan} plan
 * @param {Api.LeagueSeason} season The one that is over.
 */
export function clubMateNotices(plan, { league, clubs }) {
  if (league.settings?.separate_club_teams) return [];
  const clubOf = new Map(clubs.flatMap(club => club.teams.map(id => [id, club.club])));
  return plan.divisions.flatMap(({ name, teams }) => {
    const keys = teams.map(x => clubOf.get(teamId(league.pyramid, x.from_league, x.from_team)));
    return [...new Set(keys)]
      .filter(Boolean)
      .map(club => teams.filter((_, i) => keys[i] === club))
      .filter(mates => new Set(mates.map(x => x.from_league)).size > 1)
      .map(mates =>
        notice(
          'warn',
          texts.check,
          texts.clubMates(
            mates.map(x => x.name),
            name
          )
        )
      );
  });
}
