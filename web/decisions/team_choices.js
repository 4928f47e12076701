// The teams and clubs that a decision can be about.
import { el, label, option, select, span } from '../components/elements.js';
import { pyramidOf } from '../shared/route.js';
import { cupTeamsOf, teamsOf } from '../signed_in/league_teams.js';
import { texts } from './texts/decisions.js';

/**
 * @typedef {object} Party A team or a club.
 * @property {string} id Unique among both.
 * @property {string} name
 * @property {string} group The heading that it is listed under.
 * @property {string} pyramid The league that it is registered in.
 * @property {string} [team] A team's key.
 * @property {string} [club] A club's key.
 * @property {Party[]} teams A club's teams.
 */

/**
 * The teams that have not withdrawn, with the guests of cups, and then the clubs.
 * @param {Api.LeagueSeason} season
 * @returns {Party[]}
 */
export function partiesOf(season) {
  const members = teamsOf(season);
  const guests = cupTeamsOf(season).filter(x => !members.some(y => y.id === x.id));
  const teams = [...members, ...guests]
    .filter(x => !x.isWithdrawn)
    .map(({ team, name, division, club }) => ({
      id: `${division.where.league}/${team}`,
      name,
      group: division.name,
      pyramid: pyramidOf(division.where.league),
      team,
      teams: [],
      of: club?.club
    }));
  const clubs = season.clubs.map(({ club, name }) => ({
    id: `club ${club}`,
    name,
    group: texts.clubs,
    pyramid: season.league.pyramid,
    club,
    teams: teams.filter(x => x.of === club)
  }));
  return [...teams, ...clubs.sort((x, y) => x.name.localeCompare(y.name))];
}

/**
 * A required list, in groups.
 * @param {{label: string, name: string, value: string, parties: Party[], change: (id: string) => void}} field
 */
export const partyField = ({ label: words, name, value, parties, change }) =>
  label(
    { class: 'field', key: name },
    span({}, words),
    select(
      { name, required: true, value, onChange: event => change(event.currentTarget.value) },
      option({ value: '' }, texts.choose),
      ...[...new Set(parties.map(x => x.group))].map(group =>
        el(
          'optgroup',
          { label: group, key: group },
          ...parties.filter(x => x.group === group).map(x => option({ key: x.id, value: x.id }, x.name))
        )
      )
    )
  );
