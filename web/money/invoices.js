// Finds the invoices of a statement that can be paid or reduced.

/** @typedef {Api.ClubStatement_Line} Line */

/** @param {Api.ClubStatement} statement With those of closed years that can still be paid or corrected. */
export const allLines = statement => [...statement.earlier, ...statement.lines];

/** @param {Api.MoneyEntry} entry */
export const isInForce = entry => !entry.reverses && !entry.reversed_by;

/** @param {Api.ClubStatement} statement */
const invoicesOf = statement =>
  allLines(statement).filter(x => ['FEE', 'FINE'].includes(x.entry.kind) && Number(x.amount) > 0 && isInForce(x.entry));

/** @param {Api.ClubStatement} statement The invoice that is due first comes first. */
export const unpaidInvoices = statement =>
  invoicesOf(statement)
    .filter(x => Number(x.unpaid) > 0)
    .sort((x, y) => x.entry.due.localeCompare(y.entry.due));

/**
 * @typedef {object} Share One team's share of an invoice.
 * @property {string} id
 * @property {Line} line
 * @property {string} team
 * @property {string} name The team's present name.
 * @property {number} left What credit notes have left of it, in minor units.
 */

/**
 * The shares that can be reduced, newest first.
 * @param {Api.ClubStatement} statement
 * @param {Api.MoneyEntry} [invoice] Only those of this invoice.
 * @returns {Share[]}
 */
export function reducibleShares(statement, invoice) {
  const credited = new Map();
  for (const { entry } of allLines(statement))
    if (entry.applies_to && entry.kind !== 'CREDIT_MOVED' && isInForce(entry)) {
      const id = `${entry.applies_to}/${entry.parts[0].team}`;
      credited.set(id, (credited.get(id) ?? 0) - Number(entry.parts[0].amount));
    }
  return invoicesOf(statement)
    .filter(x => !invoice || x.entry.entry === invoice.entry)
    .reverse()
    .flatMap(line =>
      line.entry.parts.map(({ team, name, amount }) => {
        const id = `${line.entry.entry}/${team}`;
        const present = statement.club.teams.find(x => x.team === team)?.name ?? name;
        return { id, line, team, name: present, left: Number(amount) - (credited.get(id) ?? 0) };
      })
    )
    .filter(x => x.left > 0);
}
