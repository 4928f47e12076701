// What the join form proposes from the names of two leagues and their teams.
import { withoutSeason } from '../shared/words.js';
import { clubsOf, noEdits } from '../setup/team_groups.js';
import { clubIdOf } from '../signed_in/team_names.js';
import { texts } from './texts/joining.js';

/**
 * A team of either league.
 * @typedef {object} JoinedTeam
 * @property {string} id As the combined league's clubs name it.
 * @property {string} name
 * @property {string} league Its division's key.
 */

const tierWords = /(?:^|\s)(?:div(?:ision)?\.?|premier|league|liga|staffel)(?:\s.*)?$/iu;

/**
 * "Millbrook League" for "Millbrook Division One 2027/28" and "Millbrook Division Two 2027/28". A
 * league that already has a name apart from those of its divisions keeps it.
 * @param {string} name The league's present name.
 * @param {string[]} divisions The names of both leagues' divisions.
 */
export function proposedName(name, divisions) {
  const own = withoutSeason(name);
  const names = divisions.map(withoutSeason);
  if (!names.includes(own)) return own;
  const words = own.split(/\s+/u);
  const differs = words.findIndex((word, i) => names.some(x => x.split(/\s+/u)[i] !== word));
  const shared = (differs < 0 ? words : words.slice(0, differs)).join(' ').replace(tierWords, '');
  return shared ? texts.leagueOf(shared) : own;
}

/**
 * The clubs with several teams, found from the teams' names as for a new league.
 * @param {JoinedTeam[]} teams
 * @returns {{name: string, teams: JoinedTeam[]}[]}
 */
export const detectedClubs = teams =>
  clubsOf(teams, noEdits)
    .map(club => ({ name: club.name, teams: teams.filter(x => club.teams.includes(x.name)) }))
    .filter(x => x.teams.length > 1);

/**
 * Whether the leagues seem to keep a club's teams apart already.
 * @param {{teams: JoinedTeam[]}[]} clubs
 */
export const areClubsApart = clubs =>
  clubs.length > 0 && clubs.every(({ teams }) => new Set(teams.map(x => x.league)).size === teams.length);

/**
 * The stored club that a detected one belongs in, and its teams afterwards. A team stays in a club
 * that has other teams or officials, because somebody chose that.
 * @param {{name: string, teams: JoinedTeam[]}} detected
 * @param {Api.Club[]} stored
 * @returns {{club?: Api.Club, teams: string[], emptied: Api.Club[]}}
 */
export function placeClub(detected, stored) {
  const ids = detected.teams.map(x => x.id);
  const holders = stored.filter(x => x.teams.some(id => ids.includes(id)));
  /** @param {Api.Club} x */
  const isChosen = x => x.teams.length > 1 || x.officials.length > 0;
  const club =
    stored.find(x => x.name === detected.name) ??
    holders.find(isChosen) ??
    stored.find(x => clubIdOf(x.name) === clubIdOf(detected.name)) ??
    holders[0];
  const others = holders.filter(x => x !== club);
  const free = ids.filter(id => !others.some(x => isChosen(x) && x.teams.includes(id)));
  return { club, teams: [...new Set([...(club?.teams ?? []), ...free])], emptied: others.filter(x => !isChosen(x)) };
}
