// What the clubs should owe, from the tester's own record of charges and payments.
import { differences, listDifferences, unless } from './values.mjs';

export const walkoverFine = 2500;

export const sumOf = items => items.reduce((sum, x) => sum + Number(x.amount), 0);

export const entriesOf = statements => statements.flatMap(x => x.lines.map(line => line.entry));

/** Sums by team, without those that are 0. */
export function byTeam(parts) {
  const sums = {};
  for (const { team, amount } of parts) sums[team] = (sums[team] ?? 0) + Number(amount);
  return Object.fromEntries(Object.entries(sums).filter(([, sum]) => sum !== 0));
}

/** @param {{team: string, amount: number}[]} booked Fees, payments and refunds. */
export function balanceFaults(statements, booked) {
  const entries = entriesOf(statements);
  const fines = entries
    .filter(x => x.cause && !x.reversed_by)
    .map(x => ({ team: x.parts[0].team, amount: walkoverFine }));
  // Reversing a charge can reduce its write-off, so those are checked only when they are recorded.
  const writeOffs = entries.filter(x => x.kind === 'WRITE_OFF' && !x.reverses && !x.reversed_by).flatMap(x => x.parts);
  return [
    ...differences(byTeam([...booked, ...fines, ...writeOffs]), byTeam(entries.flatMap(x => x.parts))),
    ...statements.flatMap(x => {
      const sum = sumOf(entriesOf([x]).flatMap(entry => entry.parts));
      return unless(
        [x.listed, x.club].every(y => Number(y.balance) === sum),
        `${x.club.name} should owe ${sum}`
      );
    })
  ];
}

/** Every walkover that counts has one fine, and a match that is open or was played has none. */
export function fineFaults(statements, { league, season, fixtures, rules }) {
  const gone = [...rules.withdrawn.map(x => x.team), ...rules.moved, ...rules.mergers.map(x => x.duplicate)];
  const counting = fixtures.filter(x => x.state !== 'VOID' && !gone.includes(x.home) && !gone.includes(x.away));
  const losers = x => ({ TO_HOME: [x.away], TO_AWAY: [x.home], TO_NOBODY: [x.home, x.away] })[x.score?.award] ?? [];
  const fines = entriesOf(statements)
    .filter(({ cause }) => cause?.league === league && cause.season === season)
    .filter(x => !(x.withdrawn && x.reversed_by) && counting.some(y => y.number === x.cause.number));
  return listDifferences(
    counting.filter(x => x.cause !== 'TEAM_WITHDREW').flatMap(x => losers(x).map(team => `${x.number} ${team}`)),
    fines.map(({ cause, parts }) => {
      // A fine stays with its team when a merger puts another one in the match.
      const { home, away } = counting.find(x => x.number === cause.number);
      const isMerged = ![home, away].includes(parts[0].team);
      return `${cause.number} ${isMerged ? [home, away].find(x => x !== cause.other_team) : parts[0].team}`;
    })
  );
}
