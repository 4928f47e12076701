// The parts of a statement, an invoice and a receipt, on screen and on paper.
import { dataTable } from '../components/data_table.js';
import { a, dd, div, dl, dt, h2, p, section, span, strong } from '../components/elements.js';
import { phraseText } from '../components/phrases.js';
import { empty } from '../components/pieces.js';
import { birthday } from '../shared/words.js';
import { amountText } from './money_data.js';
import { texts } from './texts/treasury.js';
import { tile } from '../components/figures.js';

/** @typedef {Api.ClubStatement_Line} Line */

/** @param {Line} line */
function documentKind({ entry, amount }) {
  if (entry.reinstates) return 'adjustment';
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
  if (statement.lines.length === 0) return empty(texts.noEntries, texts.noEntriesHelp);
  /** @param {Line} line */
  const describe = ({ entry, phrase, text }) => {
    const teams = statement.club.teams.length > 1 && entry.due && entry.parts.map(x => x.name).join(', ');
    const details = [birthday(entry.date), entry.document, teams, entry.reversed_by > 0 && texts.reversed];
    return [
      a({ href: addressOf(entry) }, phraseText(phrase, text)),
      span({ class: 'reference' }, details.filter(Boolean).join(' · '))
    ];
  };
  return div(
    { class: 'card flush' },
    dataTable({
      name: texts.statement,
      class: 'money-table',
      rows: [...statement.lines].reverse(),
      keyOf: x => x.entry.entry,
      columns: [
        { title: texts.description, cell: describe },
        { title: texts.amount, class: 'n', cell: x => amountText(x.amount, statement) },
        { title: texts.balance, class: 'n', cell: x => amountText(x.balance, statement) }
      ]
    })
  );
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

/**
 * @param {Api.ClubStatement} statement
 * @param {Line} line
 */
export function documentBody(statement, line) {
  const { entry } = line;
  const reversal = statement.lines.find(x => x.entry.entry === entry.reversed_by);
  const facts = [
    [texts.club, statement.club.name],
    [texts.description, phraseText(line.phrase, line.text)],
    [texts.date, birthday(entry.date)],
    [texts.dueDate, entry.due && birthday(entry.due)],
    [texts.stillToPay, entry.due && !reversal && amountText(line.unpaid, statement)],
    [texts.reversed, reversal && `${birthday(reversal.entry.date)}, ${reversal.entry.document}`]
  ];
  const parts = [...entry.parts, { name: texts.total, amount: line.amount }];
  return section(
    { class: 'card stack' },
    dl(
      { class: 'money-facts' },
      ...facts.flatMap(([name, value]) => (value ? div({}, dt({}, name), dd({}, value)) : []))
    ),
    sumTable(
      texts.team,
      parts.map(x => [x.name, Math.abs(Number(x.amount))]),
      statement
    )
  );
}
