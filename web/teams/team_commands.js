// The commands that Teams and clubs sends.
import { leagueOf, teamPath } from '../signed_in/catalogue.js';
import { ask, send } from '../signed_in/outbox.js';
import { isPartial, pyramidPath, teamId } from '../signed_in/league_season.js';
import { inTurn, refused } from '../signed_in/setup_pieces.js';
import { clubIdOf, clubNameOf, comparable, uniqueKey } from '../signed_in/team_names.js';
import { checkRoom } from '../quotas/room.js';
import { pyramidOf } from '../shared/route.js';
import { texts } from './texts/teams.js';

/** @typedef {import('../signed_in/league_teams.js').LeagueTeam} LeagueTeam */

/**
 * @template {string} Method
 * @template {string} Path
 * @param {Method} method
 * @param {Path} path
 * @param {NoInfer<Api.Request<Method, Path>>} [body]
 */
const command = (method, path, body) => send({ method, path, body, label: texts.title });
const groundsPath = where => /** @type {const} */ (`${pyramidPath(where)}grounds`);
const clubsPath = where => /** @type {const} */ (`${pyramidPath(where)}clubs`);

/** @param {LeagueTeam} team */
export const updateTeam = (team, fields) => command('PATCH', teamPath(team.division.where, team.team), fields);

/**
 * A large league's page does not know all clubs and grounds. If a new one exists already, this adds
 * its teams to that one with `join(existing)`.
 */
async function createOrJoin(path, list, body, where, join) {
  const created = await command('POST', path, body);
  if (!isPartial(where) || created.body.code !== 'already-exists') return created;
  const all = await ask({ method: 'GET', path });
  const existing = all.body[list]?.find(x => comparable(x.name) === comparable(body.name));
  return existing
    ? join(existing, { name: existing.name, teams: [...new Set([...existing.teams, ...body.teams])] })
    : created;
}

/**
 * Changes a ground. One with revision 0 is new, or only a stadium that teams name, and is created.
 * @param {Partial<Api.Ground>} ground
 * @param {object} fields Those of a Ground that change.
 */
export function saveGround(where, ground, fields) {
  const { ground_id, revision, name, address, pitches, closed, closed_pitches, teams } = { ...ground, ...fields };
  if (!revision)
    return createOrJoin(
      groundsPath(where),
      'grounds',
      { ground_id, name, address, pitches, closed, closed_pitches, teams },
      where,
      (x, joined) => saveGround(where, x, joined)
    );
  return command('PATCH', `${groundsPath(where)}/${encodeURIComponent(/** @type {string} */ (ground_id))}`, {
    ground: fields,
    mask: Object.keys(fields),
    revision
  });
}

/**
 * A team without a ground plays at the stadium that it names, so that is cleared when it leaves one.
 * @param {LeagueTeam[]} teams
 */
export const clearStadiums = teams => inTurn(teams.map(x => () => updateTeam(x, { stadium: '' })));

/**
 * @param {Api.Ground} ground
 * @param {LeagueTeam[]} teams
 */
export const removeGround = (where, ground, teams) =>
  inTurn([
    async () =>
      ground.revision
        ? command('DELETE', `${groundsPath(where)}/${encodeURIComponent(ground.ground_id)}`, {
            revision: ground.revision
          })
        : undefined,
    () => clearStadiums(teams.filter(x => ground.teams.includes(x.id)))
  ]);

/**
 * @param {LeagueTeam} team
 * @param {Partial<Api.Ground> | undefined} ground A new one has only a name.
 */
export const setHomeGround = (where, team, ground) =>
  inTurn([
    async () => {
      if (ground) return saveGround(where, ground, { teams: [...(ground.teams ?? []), team.id] });
      const teams = team.ground?.teams.filter(x => x !== team.id);
      return team.ground?.revision ? saveGround(where, team.ground, { teams }) : undefined;
    },
    () => clearStadiums(team.ground ? [team] : [])
  ]);

/** A club with revision 0 is new. */
export function saveClub(where, club, { name, teams }) {
  if (!club.revision)
    return createOrJoin(clubsPath(where), 'clubs', { name, teams }, where, (x, joined) => saveClub(where, x, joined));
  return command('PATCH', `${clubsPath(where)}/${encodeURIComponent(club.club)}`, {
    name,
    add_teams: teams.filter(x => !club.teams.includes(x)),
    remove_teams: club.teams.filter(x => !teams.includes(x)),
    revision: club.revision
  });
}

/** @param {Api.Club} club */
export const removeClub = (where, club) =>
  command('DELETE', `${clubsPath(where)}/${encodeURIComponent(club.club)}`, {
    revision: club.revision
  });

/**
 * Where new teams fit in: the club that their names suggest, and their ground or else the club's.
 * It keeps its own copy of clubs and grounds, as each change gives them a new revision.
 */
export class Newcomers {
  /** @param {LeagueTeam[]} teams */
  constructor(where, season, teams) {
    this.where = where;
    this.teams = teams.map(({ id, name }) => ({ id, name }));
    this.clubs = season.clubs.map(x => ({ ...x }));
    this.grounds = season.grounds.map(x => ({ ...x }));
  }

  /** The teams whose names say that they belong to the same club as a new one. */
  relatives(name) {
    return this.teams.filter(x => clubIdOf(x.name) === clubIdOf(name)).map(x => x.id);
  }

  /** @param {import('../setup/pasted_teams.js').PastedTeam} team */
  groundOf({ name, ground }) {
    if (ground)
      return (
        this.grounds.find(x => comparable(x.name) === comparable(ground)) ?? {
          name: ground,
          teams: []
        }
      );
    return this.grounds.find(x => this.relatives(name).some(id => x.teams.includes(id)));
  }

  /** Puts a registered team into its club and its ground. */
  async settle(id, team) {
    const relatives = this.relatives(team.name);
    const ground = this.groundOf(team);
    const club = this.clubs.find(x => relatives.some(y => x.teams.includes(y))) ??
      this.clubs.find(x => clubIdOf(x.name) === clubIdOf(team.name)) ?? {
        name: relatives.length ? clubNameOf(team.name) : team.name,
        teams: relatives
      };
    this.teams.push({ id, name: team.name });
    const stored = (list, entry) => outcome => {
      if (outcome.ok && !list.includes(entry)) list.push(entry);
      if (outcome.ok) Object.assign(entry, outcome.body);
      return outcome;
    };
    return inTurn([
      () => saveClub(this.where, club, { name: club.name, teams: [...club.teams, id] }).then(stored(this.clubs, club)),
      async () =>
        ground && saveGround(this.where, ground, { teams: [...ground.teams, id] }).then(stored(this.grounds, ground))
    ]);
  }
}

/**
 * Registers teams in a division, each with its club and ground.
 * @param {Api.LeagueSeason} season
 * @param {import('../signed_in/league_season.js').DivisionView} division
 * @param {LeagueTeam[]} teams Those that the league has.
 * @param {import('../setup/pasted_teams.js').PastedTeam[]} added
 */
export function addTeams(where, season, division, teams, added) {
  const known = added.find(x => teams.some(y => comparable(y.name) === comparable(x.name)));
  if (known) return Promise.resolve(refused(texts.exists(known.name)));
  const newcomers = new Newcomers(where, season, teams);
  const keys = new Set(teams.map(x => x.team));
  const add = async team => {
    // A renamed team keeps its key, so the key that this name suggests may be in use.
    const isTaken = keys.has(uniqueKey(team.name, new Set(), 'team'));
    const created = await command('POST', `${leagueOf(division.where)}teams`, {
      name: team.name,
      team: isTaken ? uniqueKey(team.name, keys, 'team') : ''
    });
    if (!created.ok) return created;
    keys.add(created.body.team);
    return newcomers.settle(teamId(season.league.pyramid, division.where.league, created.body.team), team);
  };
  const hasRoom = () => checkRoom(pyramidOf(division.where.league), { teams: added.length });
  return inTurn([hasRoom, ...added.map(x => () => add(x))]);
}
