// The parts of a statement, an invoice and a receipt, on screen and on paper.
import { dataTable } from '../components/data_table.js';
import { a, dd, div, dl, dt, h2, p, section, span, strong } from '../components/elements.js';
import { phraseText } from '../components/phrases.js';
import { empty } from '../components/pieces.js';
import { birthday } from '../shared/words.js';
import { allLines, isInForce } from './invoices.js';
import { amountText } from './money_data.js';
import { texts } from './texts/treasury.js';
import { tile } from '../components/figures.js';

/** @typedef {Api.ClubStatement_Line} Line */

/** @param {Line} line */
function documentKind({ entry, amount }) {
  if (entry.reinstates || entry.kind === 'CREDIT_MOVED') return 'adjustment';
  if (entry.reverses) return 'reversal';
  if (entry.kind === 'PAYMENT') return 'receipt';
  if (Number(amount) < 0) return 'credit';
  return { FEE: 'invoice', FINE: 'invoice', REFUND: 'refund' }[entry.kind] ?? 'adjustment';
}

/** @param {Line} line */
export const documentTitle = line => `${texts.documents[documentKind(line)]} ${line.entry.document}`;

/** @param {Api.ClubStatement} statement */
export function statementTotals(statement) {
  const [balance, overdue] = [Number(statement.club.balance), Number(statement.club.overdue)];
  const name = balance < 0 ? texts.inCredit : texts.totals.balance;
  return div(
    { class: 'tiles' },
    tile(name, amountText(Math.abs(balance), statement), birthday(statement.date), ''),
    overdue > 0 &&
      tile(texts.totals.overdue, amountText(overdue, statement), texts.dueOn(birthday(statement.club.due)), 'bad')
  );
}

/** @param {Api.ClubStatement} statement */
export const howToPay = ({ club, bank_details: details, payment_link: link }) =>
  section(
    { class: 'card stack' },
    h2({}, texts.howToPay),
    (details || !link) && p({ class: 'bank-details' }, details || texts.askTreasurer),
    club.reference && p({}, texts.reference, ' ', strong({}, club.reference)),
    link &&
      p(
        {},
        a({ class: 'button main screen-only', href: link, target: '_blank', rel: 'noreferrer' }, texts.payOnline),
        span({ class: 'reference' }, link)
      )
  );

/**
 * The newest entry comes first.
 * @param {Api.ClubStatement} statement
 * @param {(entry: Api.MoneyEntry) => string} addressOf
 */
export function statementLines(statement, addressOf) {
  if (statement.lines.length === 0 && !statement.closed_until) return empty(texts.noEntries, texts.noEntriesHelp);
  /** @param {Line} line */
  const describe = ({ entry, phrase, text }) => {
    const teams = statement.club.teams.length > 1 && entry.due && entry.parts.map(x => x.name).join(', ');
    const details = [birthday(entry.date), entry.document, teams, entry.reversed_by > 0 && texts.reversed];
    return [
      a({ href: addressOf(entry) }, phraseText(phrase, text)),
      span({ class: 'reference' }, details.filter(Boolean).join(' · '))
    ];
  };
  const table = (name, rows, last) =>
    div(
      { class: 'card flush' },
      dataTable({
        name,
        class: 'money-table',
        rows,
        keyOf: x => x.entry?.entry ?? 0,
        columns: [
          { title: name === texts.statement ? texts.description : name, cell: x => (x.entry ? describe(x) : x.text) },
          { title: texts.amount, class: 'n', cell: x => x.entry && amountText(x.amount, statement) },
          { title: last.title, class: 'n', cell: x => amountText(x[last.field], statement) }
        ]
      })
    );
  const { closed_until: closed, earlier, opening } = statement;
  // Credit that has moved between the club's own teams changes nothing for the club.
  const lines = statement.lines.filter(x => x.entry.kind !== 'CREDIT_MOVED' || Number(x.amount) !== 0);
  const isCut = closed && !lines.some(x => x.entry.date <= closed);
  const forward = isCut ? [{ text: texts.broughtForward(birthday(closed)), balance: opening }] : [];
  const unpaid = earlier.filter(x => Number(x.unpaid) > 0);
  return [
    table(texts.statement, [...forward, ...lines].reverse(), { title: texts.balance, field: 'balance' }),
    unpaid.length > 0 && table(texts.unpaidEarlier, unpaid, { title: texts.stillToPay, field: 'unpaid' })
  ];
}

/**
 * Names with amounts. The last row is their total.
 * @param {string} title
 * @param {(string | number)[][]} rows
 * @param {{currency: string}} reply
 */
export const sumTable = (title, rows, reply) =>
  dataTable({
    name: title,
    class: 'money-table with-total',
    rows: rows.map(([name, units], key) => ({ name, units, key })),
    keyOf: x => x.key,
    columns: [
      { title, cell: x => x.name },
      { title: texts.amount, class: 'n', cell: x => amountText(x.units, reply) }
    ]
  });

/** @param {any[][]} facts Names and values. Those without a value are left out. */
const factList = facts =>
  dl(
    { class: 'money-facts' },
    ...facts.flatMap(([name, value]) => (value ? div({}, dt({}, name), dd({}, value)) : []))
  );

/**
 * The league's details when a document was issued.
 * @param {Api.ClubStatement} statement
 * @param {Line} [line]
 */
export const letterheadOf = (statement, line) =>
  statement.letterheads.find(x => x.letterhead === line?.entry.heading?.letterhead);

/**
 * A document as it was issued.
 * @param {Api.ClubStatement} statement
 * @param {Line} line
 */
export function documentBody(statement, line) {
  const { entry } = line;
  const issuer = letterheadOf(statement, line);
  const parts = [...entry.parts, ...line.other_parts].sort((x, y) => x.name.localeCompare(y.name));
  const total = { name: texts.total, amount: parts.reduce((sum, x) => sum + Number(x.amount), 0) };
  return section(
    { class: 'card stack money-document' },
    factList([
      [texts.issuedBy, issuer?.address && [issuer.league_name, issuer.address].filter(Boolean).join('\n')],
      [texts.club, entry.heading?.club_name ?? statement.club.name],
      [texts.description, phraseText(line.phrase, line.text)],
      [texts.date, birthday(entry.date)],
      [texts.dueDate, entry.due && birthday(entry.due)]
    ]),
    sumTable(
      texts.team,
      [...parts, total].map(x => [x.name, Math.abs(Number(x.amount))]),
      statement
    ),
    issuer?.tax_note && p({ class: 'bank-details quiet' }, issuer.tax_note),
    line.is_extract && p({ class: 'quiet' }, texts.extract)
  );
}

/**
 * What has happened to a document since.
 * @param {Api.ClubStatement} statement
 * @param {Line} line
 */
export function documentStatus(statement, line) {
  const { entry } = line;
  const lines = allLines(statement);
  const reversal = lines.find(x => x.entry.entry === entry.reversed_by);
  const notes = lines.filter(x => x.entry.applies_to === entry.entry && x.entry.document && isInForce(x.entry));
  const named = entry.kind === 'PAYMENT' && lines.find(x => x.entry.entry === entry.parts[0].charges[0]?.entry);
  const facts = [
    [texts.creditNotes, notes.map(x => `${x.entry.document}: ${amountText(-x.amount, statement)}`).join('\n')],
    [texts.forInvoice, named && named.entry.document],
    [texts.stillToPay, entry.due && !reversal && amountText(line.unpaid, statement)],
    [texts.reversed, reversal && `${birthday(reversal.entry.date)}, ${reversal.entry.document}`]
  ];
  return facts.some(([, value]) => value) && section({ class: 'card' }, factList(facts));
}
