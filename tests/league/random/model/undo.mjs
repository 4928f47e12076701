// What an undo must restore, in a form in which each difference names one report, suspension, debt or other item.
import { listedProposals } from './money.mjs';
import { cached, indexed, omitting, only } from './values.mjs';

/** Revision counters only ever increase. */
export const counters = ['revision'];

/** Repeated keys are numbered, so that no item is lost. */
function keyed(items = [], keyOf) {
  const all = {};
  for (const [i, x] of items.entries()) all[keyOf(x) in all ? `${keyOf(x)} #${i}` : keyOf(x)] = x;
  return all;
}

/** The debts and proposed fines in answers of money.balances, without the numbers that depend on their history. */
export function debtsOf(money) {
  const books = Object.entries(money);
  const clubs = books.flatMap(([pyramid, x]) => x.clubs.map(club => ({ ...club, id: `${pyramid} ${club.team}` })));
  const proposed = {};
  for (const x of listedProposals(Object.values(money))) proposed[x] = (proposed[x] ?? 0) + 1;
  const owing = clubs.filter(x => Number(x.balance) !== 0);
  return { clubs: indexed(owing, 'id', x => only(x, ['balance', 'overdue', 'due'])), proposed };
}

/** Each charge that is not fully paid, by its league and invoice number. */
export function openInvoices(statements) {
  const lines = statements.flatMap(({ pyramid, club, lines }) =>
    lines
      .filter(x => Number(x.unpaid) !== 0)
      .map(x => ({
        id: `${pyramid} ${club.team} ${x.entry.document}`,
        due: x.entry.due,
        ...only(x, ['amount', 'unpaid'])
      }))
  );
  return keyed(lines, x => x.id);
}

const deskOf = cached(desk => ({
  ...desk,
  reports: keyed(desk.reports, x => x.number),
  sheets: keyed(desk.sheets, x => x.number),
  appointments: keyed(desk.appointments, x => x.number),
  declined: keyed(desk.declined, x => x.number),
  suspensions: keyed(desk.suspensions, x => `${x.player} ${x.league} ${x.number}`),
  line_ups: keyed(desk.line_ups, x => `${x.team} ${x.number}`),
  cup_tied: keyed(desk.cup_tied, x => x.player)
}));

const bookOf = cached(book => ({
  ...book,
  clubs: keyed(book.clubs, x => x.team),
  proposed: keyed(book.proposed, x => x.fine)
}));

/** The reads, apart from live scores: one that has been withdrawn stays withdrawn. */
export function restorable(now, competitions) {
  return {
    ...omitting(now, ['live']),
    ...Object.fromEntries(competitions.map(key => [key, { ...now[key], desk: deskOf(now[key].desk) }])),
    money: Object.fromEntries(Object.entries(now.money).map(([pyramid, x]) => [pyramid, bookOf(x)]))
  };
}

/** Match numbers are never reused, so a match that was added since `old` stays listed as REMOVED. */
function withoutAddedNumbers(list, old) {
  const last = Math.max(0, ...[...old.fixtures, ...old.removed].map(x => x.number));
  return { ...list, removed: list.removed.filter(x => x.number <= last) };
}

/** Entries stay in the ledger. A league's first one sets its currency, and a team's its payment reference. */
function withoutFirstEntries(book, old) {
  const clubOf = x => (old.clubs[x.team]?.reference === '' ? { ...x, reference: '' } : x);
  return {
    ...book,
    ...(old.currencies.length === 0 && only(old, ['currency', 'currencies'])),
    ...(old.needs_opening && { needs_opening: true }),
    clubs: indexed(Object.values(book.clubs), 'team', clubOf)
  };
}

/** The reads without the identifiers that have been assigned since `before`. Both come from `restorable`. */
export function withoutNewIdentifiers(reads, before, competitions) {
  const trimmed = key => ({ ...reads[key], fixtures: withoutAddedNumbers(reads[key].fixtures, before[key].fixtures) });
  const books = Object.entries(reads.money).map(([pyramid, x]) => [
    pyramid,
    withoutFirstEntries(x, before.money[pyramid])
  ]);
  return {
    ...reads,
    ...Object.fromEntries(competitions.map(key => [key, trimmed(key)])),
    money: Object.fromEntries(books)
  };
}
