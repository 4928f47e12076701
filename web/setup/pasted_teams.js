// Reads a league's divisions and teams from text that was typed or pasted.
import { namesInList, readLines, teamAndGround } from './pasted_lines.js';
import { ageGroupOf, comparable } from '../signed_in/team_names.js';
import { texts } from './texts/setup.js';

/** The server's limits. */
const fewestTeams = 2;
const mostTeams = 64;
export const longestName = 80;

/** Longer text is not a list of teams, and is not read. */
const mostLines = 2000;

/**
 * @typedef {import('./pasted_lines.js').Line} Line
 * @typedef {{name: string, ground: string}} PastedTeam
 * @typedef {{name: string, ageGroup: string, teams: PastedTeam[]}} PastedDivision
 *
 * @typedef {object} Reading
 * @property {Line[]} lines
 * @property {PastedDivision[]} divisions The name is empty for the only one, without a heading.
 * @property {string[]} notes What was changed or left out.
 * @property {string[]} problems What has to be corrected.
 */

/** @param {Line} line */
function teamsOn({ kind, text, ground }) {
  if (kind === 'list') return namesInList(text).map(name => ({ name, ground: '' }));
  if (kind === 'whole') return [{ name: text, ground: '' }];
  return [ground ? { name: text, ground } : teamAndGround(text)];
}

/** @param {Line[]} lines */
function divisionsOf(lines) {
  /** @type {PastedDivision[]} */
  const divisions = [];
  /** @type {(name: string) => PastedDivision} */
  const open = name => {
    const division = (name && divisions.find(x => comparable(x.name) === comparable(name))) || {
      name,
      ageGroup: ageGroupOf(name),
      teams: []
    };
    if (!divisions.includes(division)) divisions.push(division);
    return division;
  };
  /** @type {PastedDivision | undefined} */
  let current;
  // "U12" directly above "Division 1" also applies to the "Division 2" that follows.
  let parent = '';
  for (const line of lines.filter(x => x.kind !== 'skip')) {
    if (line.kind === 'heading') {
      const hasOwnAge = ageGroupOf(line.text) !== '';
      if (hasOwnAge) parent = '';
      else if (current?.ageGroup && !current.teams.length && !parent) {
        parent = current.name;
        divisions.splice(divisions.indexOf(current), 1);
      }
      current = open(parent ? `${parent} ${line.text}` : line.text);
      continue;
    }
    if (!current || line.kind === 'starts') current = open('');
    current.teams.push(...teamsOn(line));
  }
  return divisions;
}

/** Names are unique in a league, so a name in several age groups gets the age group added. */
function separateAgeGroups(divisions) {
  const all = divisions.flatMap(({ ageGroup, teams }) =>
    teams.map(team => ({ team, ageGroup, id: comparable(team.name) }))
  );
  const renamed = all.filter(x => x.ageGroup && all.some(y => y.id === x.id && y.ageGroup !== x.ageGroup));
  for (const { team, ageGroup } of renamed) team.name += ` ${ageGroup}`;
  return renamed.map(x => x.team.name);
}

/**
 * @param {PastedDivision[]} divisions
 * @param {boolean} isAddition
 */
function problemsOf(divisions, isAddition) {
  const names = divisions.flatMap(x => x.teams.map(y => y.name));
  const ids = names.map(comparable);
  const twice = new Set(names.filter((_, i) => ids.indexOf(ids[i]) !== i));
  return [
    ...[...twice].map(texts.paste.twice),
    ...[...divisions.map(x => x.name), ...names]
      .filter(x => x.length > longestName)
      .map(x => texts.paste.tooLong(x.slice(0, 30), longestName)),
    ...divisions
      .filter(x => (x.teams.length < fewestTeams && !isAddition) || x.teams.length > mostTeams)
      .map(x => texts.paste.wrongSize(x.name, x.teams.length, fewestTeams, mostTeams)),
    ...(isAddition && divisions.length > 1 ? [texts.paste.oneDivision] : []),
    ...(divisions.length ? [] : [texts.paste.noTeams])
  ];
}

/**
 * @param {string} text
 * @param {Record<string, import('./pasted_lines.js').Kind>} corrections
 * @param {{isAddition?: boolean}} options `isAddition`: the teams join one existing division.
 * @returns {Reading}
 */
export function readTeams(text, corrections = {}, { isAddition = false } = {}) {
  if (text.split('\n').length > mostLines)
    return { lines: [], divisions: [], notes: [], problems: [texts.paste.tooManyLines(mostLines)] };
  const lines = readLines(text, corrections);
  const all = divisionsOf(lines);
  const divisions = all.filter(x => x.teams.length > 0);
  const taken = new Set(divisions.map(x => comparable(x.name)));
  divisions.forEach((division, i) => {
    if (division.name || divisions.length === 1) return;
    let number = i + 1;
    while (taken.has(comparable(texts.paste.unnamed(number)))) ++number;
    division.name = texts.paste.unnamed(number);
    taken.add(comparable(division.name));
  });
  const renamed = separateAgeGroups(divisions);
  const notes = [
    ...all.filter(x => !x.teams.length).map(x => texts.paste.emptyHeading(x.name)),
    ...(renamed.length ? [texts.paste.renamed(renamed)] : [])
  ];
  return { lines, divisions, notes, problems: problemsOf(divisions, isAddition) };
}
