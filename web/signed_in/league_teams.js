// The teams of a whole league, with their divisions, clubs and grounds.
import { read } from '../components/data.js';
import { leagueEntry } from '../shared/league_data.js';
import { leagueOf, pyramidOf, readTeam } from './catalogue.js';
import { competitionsByTeam, cupsOf, divisionsOf, seasonPath, teamId } from './league_season.js';
import { comparable } from './team_names.js';

/** @import { DivisionView } from './league_season.js' */

/**
 * @typedef {object} LeagueTeam
 * @property {string} id As clubs, grounds and calendars name it.
 * @property {string} team Its key.
 * @property {string} name
 * @property {import('./league_season.js').DivisionView} division
 * @property {Api.Club} [club]
 * @property {Api.Ground} [ground]
 * @property {boolean} isListed Its division's fixture list has it.
 * @property {boolean} isWithdrawn
 */

/**
 * The league's newest season and a division that has it, if that is later than this season.
 * @param {Api.LeagueSeason} season
 */
export function laterSeason(season) {
  const later = divisionsOf(season).flatMap(({ entry: { division } }) => {
    const newest = leagueEntry(division.league)?.seasons.at(-1) ?? '';
    return newest > season.season ? [{ league: division.league, season: newest }] : [];
  });
  return later[0];
}

/**
 * Whether a team left this registration behind when it moved to a league that has since been joined.
 * Joining ends such registrations (server/seasons/old_registrations.hpp), but release 0.3.0 did not.
 * @param {Api.LeagueSeason} season
 * @param {DivisionView} division
 * @param {Api.TeamRef} team
 */
function isOldRegistration(season, division, { team, name }) {
  if (division.names.has(team)) return false;
  /** @param {DivisionView} x */
  const isOwnLeague = x => pyramidOf(x.where.league) === pyramidOf(division.where.league);
  const playsElsewhere = divisionsOf(season).some(
    x =>
      !isOwnLeague(x) &&
      x.entry.division.age_group === division.entry.division.age_group &&
      x.teams.some(y => comparable(y.name) === comparable(name))
  );
  if (!playsElsewhere || cupsOf(season).some(x => isOwnLeague(x) && x.names.has(team))) return false;
  // A team that has never played here is a new entry, and only shares the name.
  return !['', season.season].includes(readTeam(division.where, team).data?.season);
}

/**
 * @param {Api.LeagueSeason} season
 * @param {DivisionView} division
 * @param {Api.TeamRef} ref
 * @returns {LeagueTeam}
 */
function leagueTeam(season, division, { team, name }) {
  const id = teamId(season.league.pyramid, division.where.league, team);
  const rules = division.entry.list?.rules;
  return {
    id,
    team,
    name,
    division,
    club: season.clubs.find(x => x.teams.includes(id)),
    ground: season.grounds.find(x => x.teams.includes(id)),
    isListed: division.names.has(team) && !rules?.moved?.includes(team),
    isWithdrawn: Boolean(rules?.withdrawn.some(x => x.team === team))
  };
}

/**
 * The teams that play in no division, each under the first cup or tournament that it entered.
 * @param {Api.LeagueSeason} season
 */
export const cupTeamsOf = season =>
  competitionsByTeam(season).flatMap(cup =>
    cup.teams
      .filter(x => cup.isCup && cup.entry.list.cup.format.rounds.some(round => round.entrants.includes(x.team)))
      .map(x => leagueTeam(season, cup, x))
  );

/**
 * The teams of a LeagueSeason. In the newest season they include those without matches.
 * @param {Api.LeagueSeason} season
 * @returns {LeagueTeam[]}
 */
export function teamsOf(season) {
  const isNewest = !laterSeason(season);
  const divisions = divisionsOf(season).map(division => ({
    division,
    members: ((isNewest && read(`${leagueOf(division.where)}teams`).data?.teams) || []).filter(
      x => !isOldRegistration(season, division, x)
    )
  }));
  /**
   * @param {DivisionView} division
   * @param {Api.TeamRef} x
   */
  const idOf = (division, x) => teamId(season.league.pyramid, division.where.league, x.team);
  const current = new Set(divisions.flatMap(x => x.members.map(y => idOf(x.division, y))));
  return divisions.flatMap(({ division, members }) => {
    const rules = division.entry.list?.rules;
    const others = division.teams.filter(x => !current.has(idOf(division, x)) && !rules?.moved?.includes(x.team));
    return [...members, ...others]
      .filter(x => !rules?.mergers.some(y => y.duplicate === x.team))
      .map(x => leagueTeam(season, division, x))
      .sort((x, y) => x.name.localeCompare(y.name));
  });
}

/**
 * A season's stored calendar, or else the one that its fixtures suggest.
 * @param {Api.LeagueSeason} season
 * @returns {{data: Api.Calendar, problem: any}}
 */
export const readCalendar = (where, season) =>
  season.calendar?.revision ? { data: season.calendar, problem: null } : read(`${seasonPath(where)}/calendar/proposal`);
