// Names the teams of suspended players.
import { readTeam } from '../signed_in/catalogue.js';

/**
 * A team that left in an earlier season is not in this season's list.
 * @param {import('../signed_in/league_season.js').DivisionView} division
 * @param {string} team
 */
export const teamNameIn = (division, team) =>
  division.names.get(team) ?? readTeam(division.where, team).data?.name ?? team;
