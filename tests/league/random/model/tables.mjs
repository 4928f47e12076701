// A division's table, worked out from its fixture list.
import { activeTeams, isLeagueMatch, teamsOf } from './matches.mjs';
import { differences, indexed, only } from './values.mjs';

export const columns = ['played', 'won', 'drawn', 'lost', 'goals_for', 'goals_against', 'points'];

function outcomeFor(side, other, score) {
  if (score.award !== 'BY_GOALS') return score.award === `TO_${side.toUpperCase()}` ? 'won' : 'lost';
  return ['lost', 'drawn', 'won'][Math.sign(score[side] - score[other]) + 1];
}

const sectionOf = (rules, team) => rules.groups.findIndex(x => x.teams.includes(team));

const isDroppedAtSplit = (rules, match) =>
  rules.split?.section_results_only && sectionOf(rules, match.home) !== sectionOf(rules, match.away);

/** Each active team's record. */
export function recordsOf(list) {
  const { win, draw, loss } = list.rules.points ?? { win: 3, draw: 1, loss: 0 };
  const worth = { won: win, drawn: draw, lost: loss };
  const rows = Object.fromEntries(activeTeams(list).map(x => [x, Object.fromEntries(columns.map(y => [y, 0]))]));
  const add = (match, side, other) => {
    const [row, outcome] = [rows[match[side]], outcomeFor(side, other, match.score)];
    row.played += 1;
    row[outcome] += 1;
    row.points += worth[outcome];
    row.goals_for += match.score[side];
    row.goals_against += match.score[other];
  };
  const results = list.fixtures.filter(x => x.score && isLeagueMatch(x) && teamsOf(x).every(y => y in rows));
  for (const match of results.filter(x => !isDroppedAtSplit(list.rules, x))) {
    add(match, 'home', 'away');
    add(match, 'away', 'home');
  }
  for (const { team, points } of list.rules.adjustments) if (team in rows) rows[team].points += points;
  return rows;
}

/** The sort keys of `teams` must not increase. Earlier keys weigh more. */
function orderFaults(teams, keysOf) {
  const compare = (a, b) => a.map((x, i) => b[i] - x).find(x => x !== 0) ?? 0;
  return differences(teams.map(keysOf).sort(compare), teams.map(keysOf), [], 'order');
}

const meritOf = x => [x.points, x.goals_for - x.goals_against, x.goals_for];

/** Compares the answer of leaguetable.get with the division's own results. */
export function tableFaults(list, table) {
  const { rules, fixtures } = list;
  const records = recordsOf(list);
  const faults = differences(
    records,
    indexed(table.rows, 'team', x => only(x, columns))
  );
  if (!fixtures.some(x => x.play_off)) faults.push(...differences(list.complete, table.complete, [], 'complete'));
  if (rules.ending === 'ON_POINTS_PER_GAME' || fixtures.some(x => x.decider)) return faults;
  const ranked = table.rows.map(x => x.team).filter(x => x in records);
  return [...faults, ...orderFaults(ranked, team => [-sectionOf(rules, team), ...meritOf(records[team])])];
}

/** For a division that has only just split: the best teams are in the top section, and points were halved. */
export function splitFaults(list) {
  const { rules } = list;
  const isHalving = x => x.cause === 'SPLIT_HALVING';
  const regular = list.fixtures.filter(x => !rules.groups.some(group => x.round.startsWith(group.name)));
  const adjustments = rules.adjustments.filter(x => !isHalving(x));
  const records = recordsOf({ ...list, fixtures: regular, rules: { ...rules, adjustments, groups: [] } });
  const round = rules.split.rounded_up ? Math.ceil : Math.floor;
  const halved = Object.entries(records)
    .map(([team, { points }]) => ({ team, points: round(points / 2) - points }))
    .filter(x => rules.split.points_halved && x.points < 0);
  const pointsOf = entries => indexed(entries, 'team', x => x.points);
  const placed = rules.groups.flatMap(x => x.teams).filter(x => x in records);
  return [
    ...differences(Object.keys(records).sort(), [...placed].sort(), [], 'teams'),
    ...orderFaults(placed, team => meritOf(records[team])),
    ...differences(pointsOf(halved), pointsOf(rules.adjustments.filter(isHalving)), [], 'halved')
  ];
}
