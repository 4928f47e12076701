// The tables of a cup's group stage, with the teams that have qualified.
import { read } from '../components/data.js';
import { div, el, h2, h3, li, p, section, ul } from '../components/elements.js';
import { localeOf, texts } from '../components/language.js';
import { empty, linkButton } from '../components/pieces.js';
import { leagueTable } from '../tables/league_table.js';
import { leaguePath, toLeague } from '../shared/route.js';
import { sideName, stageName } from '../shared/cup_words.js';
import { isolated } from '../shared/text_direction.js';
import { hasGroups, roundOf } from './tree.js';
import './style.js';

/**
 * `zoneOf` gives the mark of a row, as a name in texts.table.zones.
 * @param {Api.Cup} cup
 * @param {{name: any, rows: Api.Standing[], matches: Api.Fixture[], zoneOf: Function}} given
 */
function tableOf(cup, { name, rows, matches, zoneOf }) {
  const results = matches.filter(x => x.score).length;
  // The points system decides whether there are columns for shoot-outs and bonuses.
  const points = results > 0 ? read(`${leaguePath(cup)}table`).data?.points : undefined;
  return leagueTable({
    where: cup,
    data: /** @type {Api.LeagueTable} */ ({
      league_name: name,
      rows: rows.map(x => ({ ...x, group: '' })),
      results,
      fixtures: matches.length,
      points
    }),
    correct: () => ({ zones: new Map(rows.map(x => [x.team, zoneOf(x)])), stayed: [] }),
    isPlain: true
  });
}

const card = (name, content) => div({ class: 'card flush cup-group', key: name }, h3({}, name), content);

/**
 * @param {Api.Cup} cup
 * @param {Api.CupStage} stage
 * @param {Api.CupGroup} group
 */
function groupCard(cup, stage, group) {
  const name = texts.cup.group(group.name);
  if (!group.table.length)
    return card(name, ul({ class: 'plain inset' }, ...group.teams.map(x => li({}, sideName(x)))));
  const { advance } = roundOf(cup, stage).groups;
  const isUnderWay = !group.complete && group.matches.some(x => x.score);
  const zoneOf = row =>
    group.qualified.includes(row.team) ? 'qualified' : isUnderWay && group.table.indexOf(row) < advance && 'qualifying';
  return card(name, tableOf(cup, { name, rows: group.table, matches: group.matches, zoneOf }));
}

/**
 * How teams from different groups are ranked. Fewer points can rank higher after fewer matches.
 * @param {Api.Standing[]} rows
 */
function rankingNote(rows) {
  if (rows.every(x => x.played === rows[0].played)) return texts.cup.rankedByPoints;
  const format = new Intl.NumberFormat(localeOf(), { minimumFractionDigits: 2, maximumFractionDigits: 2 });
  const averages = rows.map(x => `${isolated(x.name)} ${format.format(x.points / (x.played || 1))}`);
  return texts.cup.rankedPerMatch(averages.join(' · '));
}

/**
 * @param {Api.Cup} cup
 * @param {Api.CupStage} stage
 */
function bestPlacedCard(cup, stage) {
  const { advance, best_placed } = roundOf(cup, stage).groups;
  const name = texts.cup.bestPlaced(advance + 1);
  const rows = stage.best_placed.map((x, i) => ({ ...x, position: i + 1, place: i + 1 }));
  const matches = stage.groups.flatMap(x => x.matches);
  const zoneOf = row =>
    stage.groups.some(x => x.qualified.includes(row.team))
      ? 'qualified'
      : !stage.complete && row.position <= best_placed && 'qualifying';
  const note = p({ class: 'group-note', key: 'note' }, rankingNote(rows));
  return matches.some(x => x.score) && card(name, [note, tableOf(cup, { name, rows, matches, zoneOf })]);
}

/**
 * The table of each group, and the ranking of the best-placed teams.
 * @param {Api.Cup} cup
 * @param {Api.CupStage} stage
 */
export const groupCards = (cup, stage) => [
  ...stage.groups.map(x => groupCard(cup, stage, x)),
  stage.best_placed.length > 0 && bestPlacedCard(cup, stage)
];

/** @param {{cup: Api.Cup, stage: Api.CupStage}} properties `stage` is one of the cup's group stages. */
export function Groups({ cup, stage }) {
  const words = texts.cup;
  const { count, advance, best_placed } = roundOf(cup, stage).groups;
  return section(
    { class: 'cup-groups' },
    h2({}, stageName(stage)),
    p(
      { class: 'quiet' },
      [
        !stage.drawn && words.notDrawn,
        count * advance + best_placed > 1 && words.whoQualifies(count, advance, best_placed, advance + 1),
        stage.seed !== undefined && words.drawnWith(stage.seed)
      ]
        .filter(Boolean)
        .join(' ')
    ),
    div({ class: 'group-tables' }, ...groupCards(cup, stage))
  );
}

/**
 * Every group stage of a cup.
 * @param {{cup: Api.Cup}} properties
 */
export function AllGroups({ cup }) {
  const stages = cup.stages.filter(x => hasGroups(cup, x));
  const bracket = linkButton(texts.frame.bracket, toLeague(cup, 'table'));
  if (!stages.length) return empty(texts.cup.noGroups, texts.cup.noGroupsHelp, bracket);
  return stages.map(stage => el(Groups, { key: stage.stage, cup, stage }));
}
