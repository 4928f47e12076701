// Clubs and grounds during set-up. Both are groups of teams that are proposed from the pasted text.
// The user's changes are kept apart from the proposal, so that they survive a change of the text.
import { clubIdOf, clubNameOf, comparable } from '../signed_in/team_names.js';
import { texts } from './texts/setup.js';

/**
 * @typedef {object} Group
 * @property {string} id
 * @property {string} name
 * @property {string[]} teams Their names.
 * @property {number} [pitches]
 * @property {boolean} [isEdited]
 *
 * @typedef {object} GroupEdits
 * @property {Record<string, {name?: string, pitches?: number}>} groups By id; also new groups.
 * @property {[string, string][]} members A team's name and its group's id, or '' for none.
 */

/** @type {GroupEdits} */
export const noEdits = { groups: {}, members: [] };

/**
 * @param {{team: string, id: string, name: string}[]} proposed The id is empty for no group.
 * @param {GroupEdits} edits
 * @returns {Group[]}
 */
function grouped(proposed, edits) {
  const chosen = new Map(edits.members);
  const ids = new Set([...proposed.map(x => x.id), ...Object.keys(edits.groups)].filter(Boolean));
  return [...ids]
    .map(id => ({
      id,
      name: proposed.find(x => x.id === id)?.name ?? '',
      teams: proposed.filter(x => (chosen.get(x.team) ?? x.id) === id).map(x => x.team),
      isEdited: Object.hasOwn(edits.groups, id),
      ...edits.groups[id]
    }))
    .filter(x => x.teams.length > 0 || x.isEdited);
}

/**
 * Every team's club. A team that the user takes out of a club is a club of its own.
 * @param {{name: string}[]} teams
 * @param {GroupEdits} edits
 */
export function clubsOf(teams, edits) {
  const ids = teams.map(x => clubIdOf(x.name));
  const proposed = teams.map(({ name }, i) => ({
    team: name,
    id: `club ${ids[i]}`,
    name: ids.indexOf(ids[i]) === ids.lastIndexOf(ids[i]) ? name : clubNameOf(name)
  }));
  const clubs = grouped(proposed, edits);
  const alone = teams.filter(x => !clubs.some(y => y.teams.includes(x.name)));
  return [...clubs, ...alone.map(({ name }) => ({ id: `team ${name}`, name, teams: [name] }))];
}

/**
 * The pasted grounds, and one for each club with several teams. Half of a ground's teams are at
 * home on a match day, so that many pitches are proposed.
 * @param {{name: string, ground: string}[]} teams
 * @param {Group[]} clubs
 * @param {GroupEdits} edits
 */
export function groundsOf(teams, clubs, edits) {
  const proposed = teams.map(team => {
    const club = clubs.find(x => x.teams.includes(team.name) && x.teams.length > 1);
    const name = team.ground || teams.find(x => x.ground && club?.teams.includes(x.name))?.ground;
    if (name) return { team: team.name, id: `ground ${comparable(name)}`, name };
    return {
      team: team.name,
      id: club?.id ?? '',
      name: club ? texts.groups.groundOf(club.name) : ''
    };
  });
  return grouped(proposed, edits).map(x => ({
    pitches: Math.max(1, Math.ceil(x.teams.length / 2)),
    ...x
  }));
}

/** @returns {GroupEdits} */
export const withGroup = (edits, id, change) => ({
  ...edits,
  groups: { ...edits.groups, [id]: { ...edits.groups[id], ...change } }
});

/** @returns {GroupEdits} */
export const withMembers = (edits, teams, id) => ({
  ...edits,
  members: [...edits.members.filter(([x]) => !teams.includes(x)), ...teams.map(x => [x, id])]
});

/** @returns {GroupEdits} */
export function withoutGroup(edits, group) {
  const groups = Object.entries(edits.groups).filter(([id]) => id !== group.id);
  return { ...withMembers(edits, group.teams, ''), groups: Object.fromEntries(groups) };
}

/** Names that two groups with teams have. */
export function repeatedNames(groups) {
  const names = groups.filter(x => x.teams.length > 0 && x.name).map(x => x.name);
  return names.filter((x, i) => names.findIndex(y => comparable(y) === comparable(x)) !== i);
}

/** Keeps the names that a ground's pitches have. A ground with one pitch need not name it. */
export function pitchNames(count, present = []) {
  const names = present.slice(0, count);
  if (count === 1) return names;
  for (let i = 1; names.length < count; ++i)
    if (!names.includes(texts.groups.pitch(i))) names.push(texts.groups.pitch(i));
  return names;
}
