// Chooses a cup's teams: the league's own, by division, and guests.
import { areaField, checkField } from '../../components/controls.js';
import { read } from '../../components/data.js';
import { div, fieldset, legend } from '../../components/elements.js';
import { grouped } from '../../fixtures/league_matches.js';
import { entriesOf } from '../../shared/league_data.js';
import { leaguePath, pyramidOf } from '../../shared/route.js';
import { leagueOf } from '../../signed_in/catalogue.js';
import { publishedName } from '../../signed_in/setup_pieces.js';
import { comparable, uniqueKey } from '../../signed_in/team_names.js';
import { isSeeded } from './cup_plan.js';
import { texts as cupTexts } from './texts/cups.js';

const words = cupTexts.teams;

/** The number of cups, counted from the last, whose guests are recognised by name. */
const maxGuestCups = 64;

/**
 * A team that can enter a cup.
 * @typedef {object} Entrant
 * @property {string} id Its key in the cup.
 * @property {string} name
 * @property {string} group The name of its division, or of the guests.
 * @property {import('../../signed_in/league_teams.js').LeagueTeam} [member] Absent for a guest.
 */

/**
 * The league's teams. One of a joined league keeps its key unless another team has it.
 * @param {import('../../signed_in/league_teams.js').LeagueTeam[]} teams
 * @returns {Entrant[]}
 */
export function leagueEntrants(teams) {
  const keys = new Set(teams.filter(x => x.id === x.team).map(x => x.team));
  return teams.map(member => ({
    id: member.id === member.team ? member.team : uniqueKey(member.team, keys, 'team'),
    name: member.name,
    group: member.division.name,
    member
  }));
}

/**
 * The teams that are registered under a league's cups.
 * @param {string} [pyramid]
 * @returns {Entrant[]}
 */
const earlierGuests = pyramid =>
  entriesOf(pyramid)
    .filter(x => x.cup && pyramidOf(x.league) === pyramid)
    .slice(-maxGuestCups)
    .map(x => read(`${leagueOf(x)}teams`).data)
    .flatMap(x => (x ? [...x.teams, ...x.former] : []))
    .map(x => ({ id: x.team, name: x.name, group: words.guests }));

/**
 * The ticked teams, and then the guests. A key means the same team throughout a league, so a guest
 * with a known team's name is that team, and any other gets an unused key.
 * @param {Entrant[]} listed
 * @param {{ticked: string[], guests: string}} choice
 * @param {Api.LeagueSeason} [season] Absent if there is no league yet.
 * @returns {Entrant[]}
 */
export function chosenEntrants(listed, { ticked, guests }, season) {
  const known = [...listed, ...earlierGuests(season?.league.pyramid).filter(x => listed.every(y => y.id !== x.id))];
  const keys = new Set(known.map(x => x.id));
  // Reversed, so that the first team with a name wins.
  const byName = new Map(known.reverse().map(x => [comparable(x.name), x]));
  const chosen = listed.filter(x => ticked.includes(x.id));
  const names = new Set(chosen.map(x => comparable(x.name)));
  for (const name of guests.split('\n').map(x => x.trim())) {
    const plain = comparable(name);
    if (!name || names.has(plain)) continue;
    names.add(plain);
    chosen.push(byName.get(plain) ?? { id: uniqueKey(name, keys, 'guest'), name, group: words.guests });
  }
  return chosen;
}

/**
 * A team's position in its division's table; 0 while that is not known.
 * @param {Entrant} entrant
 */
const positionOf = ({ member }) =>
  (member &&
    read(`${leaguePath(member.division.where)}table`).data?.rows.find(x => x.team === member.team)?.position) ??
  0;

/**
 * For a seeded draw, teams by division and position, unless the secretary has put them in another order.
 * @param {Entrant[]} entrants
 */
export function inSeedingOrder(entrants, { draw, seeding }) {
  if (!isSeeded(draw)) return entrants;
  const groups = [...new Set(entrants.map(x => x.group))];
  /** @param {Entrant} x */
  const chosen = x => (seeding.includes(x.id) ? seeding.indexOf(x.id) : seeding.length);
  return [...entrants].sort(
    (x, y) =>
      chosen(x) - chosen(y) || groups.indexOf(x.group) - groups.indexOf(y.group) || positionOf(x) - positionOf(y)
  );
}

/** @param {Entrant[]} entrants */
export const teamRefs = entrants => entrants.map(({ id, name }) => ({ team: id, name }));

/**
 * @param {Entrant[]} listed
 * @param {string[]} ticked
 * @param {(fields: object) => void} change
 */
export function leagueTeamBoxes(listed, ticked, change) {
  const box = (name, label, entrants) => {
    const ids = entrants.map(x => x.id);
    return checkField({
      label,
      name,
      value: ids.every(x => ticked.includes(x)),
      change: isOn => change({ ticked: [...ticked.filter(x => !ids.includes(x)), ...(isOn ? ids : [])] })
    });
  };
  const division = ([name, entrants], i) =>
    fieldset(
      { class: 'group cup-division', key: name },
      legend({}, box(`division-${i}`, name, entrants)),
      div({ class: 'cup-teams' }, ...entrants.map(x => box(`team-${x.id}`, x.name, [x])))
    );
  return grouped(listed, x => x.group).map(division);
}

/**
 * @param {Entrant[]} listed
 * @param {{ticked: string[], guests: string}} choice
 * @param {(fields: object) => void} change
 */
export function cupTeamsField(listed, { ticked, guests }, change) {
  return [
    leagueTeamBoxes(listed, ticked, change),
    areaField({
      label: words.addGuests,
      name: 'guests',
      rows: guests.split('\n').length + 1,
      autocorrect: 'off',
      spellcheck: false,
      value: guests,
      change: x => change({ guests: x }),
      note: publishedName()
    })
  ];
}
