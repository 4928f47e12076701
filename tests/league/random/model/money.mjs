// What the clubs should owe, from the tester's own record of charges, fines and payments.
import { addDays } from './dates.mjs';
import { differences, listDifferences, unless } from './values.mjs';

/** The default time for paying a fee or a fine. */
const paymentDays = 14;

export const pounds = units => ({ currency: 'GBP', minor_units: units });

export const sumOf = items => items.reduce((sum, x) => sum + Number(x.amount), 0);

export const entriesOf = statements => statements.flatMap(x => x.lines.map(line => line.entry));

const isStanding = entry => !entry.reverses && !entry.reversed_by;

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
  // Write-offs are checked when they are recorded, and by writeOffFaults.
  const writeOffs = entries.filter(x => x.kind === 'WRITE_OFF').flatMap(x => x.parts);
  const wanted = byTeam([...booked, ...fines.filter(x => x.state === 'ISSUED'), ...writeOffs]);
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

/** How much of a charge is written off. */
const writtenOff = (entries, { entry }) =>
  -sumOf(entries.flatMap(x => x.parts.flatMap(part => part.charges.filter(y => y.entry === entry))));

export function writeOffFaults(statements) {
  return statements.flatMap(statement => {
    const entries = entriesOf([statement]);
    if (!entries.some(x => x.kind === 'WRITE_OFF')) return [];
    const isWrong = x =>
      writtenOff(entries, x) < 0 || writtenOff(entries, x) > (isStanding(x) ? Math.max(0, sumOf(x.parts)) : 0);
    return entries.filter(isWrong).map(x => `${writtenOff(entries, x)} of ${x.document} is written off`);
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
export const fineEntries = statements =>
  entriesOf(statements).filter(x => x.kind === 'FINE' && !x.reverses && !(x.withdrawn && x.reversed_by));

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

export function describeListed(books, { name, amount }) {
  return proposalText(
    amount.minor_units,
    listedTeams(books).find(x => x.name === name)
  );
}

export const listedProposals = books => books.flatMap(x => x.proposed).map(x => describeListed(books, x));

export function proposalFaults(books, fines) {
  return listDifferences(
    fines.filter(x => x.state === 'PROPOSED').map(x => describeProposal(books, x)),
    listedProposals(books)
  );
}

/** Payments settle what is due first, so a club's balance consists of its latest charges, and then of its refunds. */
function overdueOf({ lines, club }, today) {
  const entries = lines.map(x => x.entry);
  const charges = lines
    .filter(x => x.amount > 0 && isStanding(x.entry))
    .map(({ entry, amount }) => ({ entry, amount: amount - writtenOff(entries, entry) }));
  let rest = Math.max(0, Number(club.balance));
  const unpaid = (isRefund, isOverdue) => {
    const fits = ({ kind, due, date }) => (kind === 'REFUND') === isRefund && (due || date) < today === isOverdue;
    const part = Math.min(rest, sumOf(charges.filter(x => fits(x.entry))));
    rest -= part;
    return isOverdue ? part : 0;
  };
  return unpaid(false, false) + unpaid(false, true) + unpaid(true, false) + unpaid(true, true);
}

export function overdueFaults(statements, today) {
  const invoices = entriesOf(statements).filter(x => ['FEE', 'FINE'].includes(x.kind) && !x.reverses);
  return [
    ...invoices.flatMap(x => differences(addDays(x.date, paymentDays), x.due, [], `${x.document} is due`)),
    ...statements.flatMap(x => differences(overdueOf(x, today), Number(x.listed.overdue), [], x.club.name))
  ];
}
