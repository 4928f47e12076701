// What the clubs should owe, from the tester's own record of charges, fines and payments.
import { addDays } from './dates.mjs';
import { differences, listDifferences, unless } from './values.mjs';

/** The default time for paying a fee or a fine. */
const paymentDays = 14;

export const pounds = units => ({ currency: 'GBP', minor_units: units });

export const sumOf = items => items.reduce((sum, x) => sum + Number(x.amount), 0);

export const entriesOf = statements => statements.flatMap(x => x.lines.map(line => line.entry));

export const isStanding = entry => !entry.reverses && !entry.reversed_by;

/**
 * The treasury works these out, so the tester does not book them: write-offs, credit that moves within a club, and credit
 * notes that go and come back with their charge. writeOffFaults and movedCreditFaults check them.
 */
export const isDerived = x =>
  ['WRITE_OFF', 'CREDIT_MOVED'].includes(x.kind) ||
  (Boolean(x.follows || x.reinstates) && x.parts[0].charges.length > 0);

/** Sums by team, without those that are 0. */
export function byTeam(parts) {
  const sums = {};
  for (const { team, amount } of parts) sums[team] = (sums[team] ?? 0) + Number(amount);
  return Object.fromEntries(Object.entries(sums).filter(([, sum]) => sum !== 0));
}

/**
 * @param {{team: string, amount: number}[]} booked Fees, payments and refunds.
 * @param {import('./fines.mjs').Fine[]} fines
 */
export function balanceFaults(statements, booked, fines) {
  const entries = entriesOf(statements);
  const derived = entries.filter(isDerived).flatMap(x => x.parts);
  const wanted = byTeam([...booked, ...fines.filter(x => x.state === 'ISSUED'), ...derived]);
  return [
    ...differences(wanted, byTeam(entries.flatMap(x => x.parts))),
    ...statements.flatMap(x => {
      const sum = sumOf(entriesOf([x]).flatMap(entry => entry.parts));
      return unless(
        [x.listed, x.club].every(y => Number(y.balance) === sum),
        `${x.club.name} should owe ${sum}`
      );
    })
  ];
}

/** How much of a charge some entries settle by naming it. */
const writtenOff = (entries, { entry }) =>
  -sumOf(entries.flatMap(x => x.parts.flatMap(part => part.charges.filter(y => y.entry === entry))));

export function writeOffFaults(statements) {
  return statements.flatMap(statement => {
    const entries = entriesOf([statement]).filter(x => x.kind !== 'PAYMENT');
    if (!entries.some(x => x.kind === 'WRITE_OFF' || x.applies_to)) return [];
    const isWrong = x =>
      writtenOff(entries, x) < 0 || writtenOff(entries, x) > (isStanding(x) ? Math.max(0, sumOf(x.parts)) : 0);
    return entries.filter(isWrong).map(x => `${writtenOff(entries, x)} of ${x.document} is written off or credited`);
  });
}

/** Credit moves between teams without changing what the league is owed, and only while its charge is in force. */
export function movedCreditFaults(statements) {
  return [...Map.groupBy(statements, x => x.pyramid).values()].flatMap(ofLeague => {
    const entries = entriesOf(ofLeague);
    const moved = entries.filter(x => x.kind === 'CREDIT_MOVED');
    const isStale = x => isStanding(x) && entries.some(y => y.entry === x.applies_to && y.reversed_by);
    return [
      ...differences(0, sumOf(moved.flatMap(x => x.parts)), [], 'the moved credit'),
      ...moved.filter(isStale).map(x => `entry ${x.entry} outlives its charge`)
    ];
  });
}

/** Describes a fine, so that one of the tester's and its entry in a statement are described alike. */
export function describeFine({ state, team, amount, offence, reason, key, season, number }) {
  const cause = offence === 'MANUAL' ? `"${reason}"` : `${offence} in match ${number} of ${key} ${season}`;
  return `${state} fine of ${amount} for ${team}: ${cause}`;
}

export function fineOf({ parts: [{ team, amount }], cause, title, reversed_by }) {
  const about = cause ? { ...cause, key: cause.league } : { offence: 'MANUAL', reason: title };
  return { ...about, team, amount: Number(amount), state: reversed_by ? 'WAIVED' : 'ISSUED' };
}

/** The entries for fines, apart from those that were reversed because their cause was undone. */
export function fineEntries(statements) {
  const all = entriesOf(statements).filter(x => x.kind === 'FINE' && !x.reverses && !x.applies_to);
  const fines = all.filter(x => sumOf(x.parts) > 0 && !(x.withdrawn && x.reversed_by));
  // A fine of a closed year is undone with a credit. One that matches no fine stays in the list, as a fault.
  for (const credit of all.filter(x => sumOf(x.parts) < 0 && !x.reversed_by)) {
    const wanted = describeFine({ ...fineOf(credit), amount: -sumOf(credit.parts) });
    const at = fines.findIndex(x => describeFine(fineOf(x)) === wanted);
    if (at < 0) fines.push(credit);
    else fines.splice(at, 1);
  }
  return fines;
}

export function fineFaults(statements, fines) {
  return listDifferences(
    fines.filter(x => ['ISSUED', 'WAIVED'].includes(x.state)).map(describeFine),
    fineEntries(statements).map(fineOf).map(describeFine)
  );
}

const listedTeams = books => books.flatMap(x => x.clubs.flatMap(club => club.teams));

/** A team that has left without any entries is no longer listed, so its key cannot be matched to its name. */
const proposalText = (amount, team) => `${amount} for ${team?.name ?? 'a former team'}`;

/** A list of proposals names a fine only by its team's name and its amount. `books` are answers of money.balances. */
export function describeProposal(books, { team, amount }) {
  return proposalText(
    amount,
    listedTeams(books).find(x => x.team === team)
  );
}

/** A joined league lists a team under the name that it had there. `keys` has the teams' keys by all names so far. */
export function describeListed(books, { name, amount }, keys = {}) {
  return proposalText(
    amount.minor_units,
    listedTeams(books).find(x => x.name === name) ?? listedTeams(books).find(x => x.team === keys[name])
  );
}

export const listedProposals = (books, keys) => books.flatMap(x => x.proposed).map(x => describeListed(books, x, keys));

export function proposalFaults(books, fines, keys) {
  return listDifferences(
    fines.filter(x => x.state === 'PROPOSED').map(x => describeProposal(books, x)),
    listedProposals(books, keys)
  );
}

/** Payments settle what is due first, so a club's balance consists of its latest charges, and then of its refunds. */
function overdueOf({ openLines: lines, club, closed_until: closed }, today) {
  const entries = lines.map(x => x.entry);
  const charges = lines
    .filter(x => x.amount > 0 && isStanding(x.entry))
    .map(({ entry, amount }) => ({ entry, amount: Math.max(0, amount - writtenOff(entries, entry)) }));
  let rest = Math.max(0, Number(club.balance));
  const unpaid = (isRefund, isOverdue) => {
    const fits = ({ kind, due, date }) =>
      ['REFUND', 'CREDIT_MOVED'].includes(kind) === isRefund && (due || date) < today === isOverdue;
    const part = Math.min(rest, sumOf(charges.filter(x => fits(x.entry))));
    rest -= part;
    return isOverdue ? part : 0;
  };
  const overdue = unpaid(false, false) + unpaid(false, true) + unpaid(true, false) + unpaid(true, true);
  // The rest is owed for closed years.
  return overdue + (closed && closed < today ? rest : 0);
}

export function overdueFaults(statements, today) {
  const invoices = entriesOf(statements).filter(
    x => ['FEE', 'FINE'].includes(x.kind) && !x.reverses && sumOf(x.parts) > 0
  );
  return [
    ...invoices.flatMap(x => differences(addDays(x.date, paymentDays), x.due, [], `${x.document} is due`)),
    ...statements.flatMap(x => differences(overdueOf(x, today), Number(x.listed.overdue), [], x.club.name))
  ];
}
