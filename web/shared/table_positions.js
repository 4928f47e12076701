// What a position in a table means: which teams share it, and whether it wins or loses anything.

/**
 * The teams that share a row's position, including its own. Before the first result nobody is tied.
 * @param {Api.LeagueTable} table
 * @param {Api.Standing} row One of its rows.
 * @returns {Api.Standing[]}
 */
export const tiedWith = (table, row) =>
  table.results > 0 && row.place > 0 ? table.rows.filter(x => x.place === row.place && x.group === row.group) : [row];

/**
 * The position of a row as a number: the shared one if it is tied.
 * @param {Api.LeagueTable} table
 * @param {Api.Standing} row
 */
export const positionOf = (table, row) =>
  table.results > 0 ? row.place || row.position : ranking(table, row).indexOf(row) + 1;

/**
 * "1", or "1=" for a tied team.
 * @param {Api.LeagueTable} table
 * @param {Api.Standing} row
 */
export const positionText = (table, row) => positionOf(table, row) + (tiedWith(table, row).length > 1 ? '=' : '');

/**
 * Whether the groups of a table stand side by side, each with a winner of its own.
 * @param {Api.LeagueTable} table
 */
const hasParallelGroups = table => table.rows.some(x => x.group && x.place === 1 && x.group !== table.rows[0].group);

/**
 * The rows among which a row is ranked. The sections of a split are one ranking.
 * @param {Api.LeagueTable} table
 * @param {Api.Standing} row
 */
export const ranking = (table, row) =>
  hasParallelGroups(table) ? table.rows.filter(x => x.group === row.group) : table.rows;

/**
 * What a row's position leads to; it can be several things. The season names the teams that go up
 * where their positions do not say it.
 * @param {Api.Standing} row
 * @param {Api.Standing[]} all The rows among which it is ranked.
 * @param {Api.FixtureList} season
 * @returns {string[]} The one that the table marks comes first.
 */
function prizesAt(row, all, { rules: { promoted = 0, play_offs = 0, relegated = 0 }, promotion }) {
  const position = all.indexOf(row) + 1;
  const prizes = {
    promoted: promotion ? promotion.promoted.includes(row.team) : position <= promoted,
    'play-offs': promotion
      ? promotion.qualifiers.includes(row.team)
      : position > promoted && position <= promoted + play_offs,
    relegated: position > all.length - relegated,
    champion: position === 1
  };
  return Object.keys(prizes).filter(x => prizes[x]);
}

/**
 * What a row's position leads to.
 * @param {Api.LeagueTable} table
 * @param {Api.Standing} row
 * @param {Api.FixtureList | undefined} season Undefined while it is loading.
 * @returns {{certain: string[], undecided: string[]}} `undecided` is what only some of the tied
 *   teams will get.
 */
export function prizesOf(table, row, season) {
  if (!season?.rules || !table.results || season.rules.ending === 'WITHOUT_RESULT')
    return { certain: [], undecided: [] };
  const all = ranking(table, row);
  // A bar and a play-off decide about one team, whichever others are level with it.
  const { barred = [], promoted = [], qualifiers = [] } = season.promotion ?? {};
  const isSettled = ({ team }) => barred.includes(team) || (promoted.includes(team) && qualifiers.includes(team));
  const rivals = isSettled(row) ? [row] : tiedWith(table, row).filter(x => !isSettled(x));
  const each = rivals.map(x => prizesAt(x, all, season));
  const possible = [...new Set(each.flat())];
  const isCertain = prize => each.every(x => x.includes(prize));
  return { certain: possible.filter(isCertain), undecided: possible.filter(x => !isCertain(x)) };
}

/**
 * The ties that leave the title, promotion, a play-off place or relegation undecided.
 * @param {Api.LeagueTable} table
 * @param {Api.FixtureList | undefined} season
 * @returns {{rows: Api.Standing[], undecided: string[]}[]}
 */
export const decisiveTies = (table, season) =>
  table.rows
    .filter(x => tiedWith(table, x)[0] === x)
    .map(x => ({
      rows: tiedWith(table, x),
      undecided: [...new Set(tiedWith(table, x).flatMap(y => prizesOf(table, y, season).undecided))]
    }))
    .filter(x => x.undecided.length > 0);
