// What an undo must restore, in a form in which each difference names one report, suspension, debt or other item.
import { tariffOf } from './fines.mjs';
import { listedProposals } from './money.mjs';
import { indexed, only } from './values.mjs';

const keyed = (items, keyOf) => Object.fromEntries((items ?? []).map(x => [keyOf(x), x]));

export const suspensionKey = x => `${x.player} ${x.league} ${x.number}`;

/** The debts and proposed fines in answers of money.balances. An undo adds entries, so the statements may differ. */
export function debtsOf(money) {
  const books = Object.entries(money);
  const clubs = books.flatMap(([pyramid, x]) => x.clubs.map(club => ({ ...club, id: `${pyramid} ${club.team}` })));
  const proposed = {};
  for (const x of listedProposals(Object.values(money))) proposed[x] = (proposed[x] ?? 0) + 1;
  const owing = clubs.filter(x => Number(x.balance) !== 0);
  return { clubs: indexed(owing, 'id', x => only(x, ['balance', 'overdue', 'due'])), proposed };
}

/** An undo may turn a default into the same value, set explicitly. */
const settingsOf = (rules = {}) => ({
  conceded_walkovers_serve: false,
  suspension_scope: 'ALL_COMPETITIONS',
  ...rules,
  ...tariffOf(rules)
});

function deskOf(desk) {
  return {
    ...desk,
    rules: settingsOf(desk.rules),
    reports: keyed(desk.reports, x => x.number),
    appointments: keyed(desk.appointments, x => x.number),
    declined: keyed(desk.declined, x => x.number),
    suspensions: keyed(desk.suspensions, suspensionKey),
    line_ups: keyed(desk.line_ups, x => `${x.team} ${x.number}`),
    cup_tied: keyed(desk.cup_tied, x => x.player)
  };
}

export function restorable(now, competitions) {
  const withDesk = key => [key, { ...now[key], desk: deskOf(now[key].desk) }];
  return { ...now, ...Object.fromEntries(competitions.map(withDesk)), money: debtsOf(now.money) };
}

/**
 * The reads without what a division's split has added since `before`. A split cannot be undone, so it stays even if
 * the change that completed the regular season is undone. The table is left to the invariant about tables.
 */
export function withoutSplit(now, before, key) {
  const [list, old] = [now[key].fixtures, before[key].fixtures];
  const isAdded = match => list.rules.groups.some(x => match.round.startsWith(x.name));
  const added = list.fixtures.filter(isAdded).map(x => x.number);
  const adjustments = list.rules.adjustments.filter(x => x.cause !== 'SPLIT_HALVING');
  const rules = { ...list.rules, groups: old.rules.groups, adjustments };
  const fixtures = { ...list, rules, fixtures: list.fixtures.filter(x => !isAdded(x)) };
  const pageOf = x => (x.league === key ? { ...x, fixtures: x.fixtures.filter(y => !added.includes(y.number)) } : x);
  return {
    ...now,
    [key]: { ...now[key], fixtures, table: before[key].table },
    clashes: now.clashes.filter(x => !x.matches.some(y => y.league === key && added.includes(y.number))),
    teams: indexed(Object.values(now.teams), 'team', pageOf)
  };
}
