// /league/LEAGUE/SEASON/statement/TEAM: a club's statement, and with /ENTRY one invoice or receipt.
// With /all, the statement includes the closed years.
import { action, buttonRow, confirmation } from '../components/controls.js';
import { read } from '../components/data.js';
import { a, Component, div, el, h2, p, section } from '../components/elements.js';
import { empty, heading, instead, linkButton } from '../components/pieces.js';
import { to } from '../shared/route.js';
import { me, sendsMail, teamPath } from '../signed_in/catalogue.js';
import { mayOpen } from '../signed_in/committee.js';
import { ClubFineForm, PaymentForm, ReminderForm, ReversalForm } from './club_forms.js';
import {
  documentBody,
  documentStatus,
  documentTitle,
  howToPay,
  letterheadOf,
  statementLines,
  statementTotals
} from './documents.js';
import { allLines, isInForce, reducibleShares, unpaidInvoices } from './invoices.js';
import { currencyChooser, letterhead, statementPath, toMoney } from './money_data.js';
import { ReduceForm } from './reduce_form.js';
import { texts } from './texts/treasury.js';

/** @import { Where } from '../shared/route.js' */

/** @param {Where} where */
const keepsAccounts = where => mayOpen({ ...where, page: 'money' });

/** @typedef {{title: string, form: any, kind?: string}} Task */

/** @param {string} kind */
const paymentTask = kind => ({ title: texts.record[kind], form: PaymentForm, kind });

/**
 * The forms that the treasurer can open.
 * @param {Api.ClubStatement} statement
 * @param {Api.ClubStatement_Line} [line]
 * @returns {Task[]}
 */
function tasksFor(statement, line) {
  const reduce =
    reducibleShares(statement, line?.entry).length > 0 ? [{ title: texts.reduce.title, form: ReduceForm }] : [];
  if (line) {
    // An entry that has left with a closed year can only be read.
    const isCurrent = allLines(statement).some(x => x.entry.entry === line.entry.entry);
    if (!isCurrent || !isInForce(line.entry) || ['CARRIED', 'CREDIT_MOVED'].includes(line.entry.kind)) return [];
    const isUnpaid = unpaidInvoices(statement).some(x => x.entry.entry === line.entry.entry);
    return [...(isUnpaid ? [paymentTask('PAYMENT')] : []), ...reduce, { title: texts.reverse, form: ReversalForm }];
  }
  const owes = Number(statement.club.balance) > 0;
  return [
    paymentTask('PAYMENT'),
    ...reduce,
    ...['REFUND', ...(owes ? ['WRITE_OFF'] : [])].map(paymentTask),
    { title: texts.issueFine, form: ClubFineForm },
    ...(owes && sendsMail() ? [{ title: texts.remindOne, form: ReminderForm }] : [])
  ];
}

/** @typedef {{where: Where, statement: Api.ClubStatement, line?: Api.ClubStatement_Line}} TasksProperties */

/** @extends {Component<TasksProperties>} */
class Tasks extends Component {
  /** @param {this['props']} properties */
  render({ where, statement, line }, { open, saved = '' }) {
    const { club } = statement;
    const tasks = keepsAccounts(where) ? tasksFor(statement, line) : [];
    const done = (text = '') => this.setState({ open: null, saved: text });
    const opener = task => task && (() => this.setState({ open: task, saved: '' }));
    const properties = {
      ...{ where, statement, balances: statement, club, debtors: [club], done, cancel: done },
      ...{ entry: line?.entry, invoice: line, batchSize: line?.batch_size },
      reduce: opener(tasks.find(x => x.form === ReduceForm))
    };
    return div(
      { class: 'screen-only' },
      confirmation(saved),
      open
        ? section({ class: 'card stack' }, h2({}, open.title), el(open.form, { ...properties, kind: open.kind }))
        : buttonRow(
            ...tasks.map(x => action(x.title, opener(x), 'small')),
            action(texts.print, () => print(), 'small')
          )
    );
  }
}

const withoutStatement = body => div({ class: 'middle' }, heading(texts.statement), body);

/**
 * Without a team in the address, it shows the account's own club.
 * @param {{where: Where}} properties
 */
export function StatementPage({ where }) {
  const [team = me()?.teams[0], number] = where.rest;
  const home = keepsAccounts(where) ? toMoney(where, 'money') : to('due');
  if (!team) return withoutStatement(empty(texts.noClub, texts.noClubHelp, linkButton(texts.back, home)));
  const source = read(statementPath(where, team));
  const current = source.data;
  if (!current) return withoutStatement(instead(source, texts.theAccounts, 6));
  /** @param {Api.ClubStatement} from */
  const lineIn = from => allLines(from).find(x => String(x.entry.entry) === number);
  const showsAllYears = current.closed_until && number !== undefined && !lineIn(current);
  const query = new URLSearchParams({ currency: current.currency, all_years: 'true' }).toString();
  const shown = showsAllYears ? read(`${teamPath(where, team)}/statement?${query}`) : source;
  const statement = shown.data;
  if (!statement) return withoutStatement(instead(shown, texts.theAccounts, 6));
  const line = lineIn(statement);
  const tasks = el(Tasks, { where, statement: current, line, key: where.rest.join('/') });
  return div(
    { class: 'middle money' },
    letterhead(where, letterheadOf(statement, line)?.league_name),
    heading(line ? documentTitle(line) : `${texts.statement}: ${statement.club.name}`),
    line
      ? [
          documentBody(statement, line),
          documentStatus(statement, line),
          Number(line.unpaid) > 0 && howToPay(statement),
          tasks
        ]
      : [
          currencyChooser(statement),
          statementTotals(statement),
          tasks,
          howToPay(statement),
          statementLines(statement, x => toMoney(where, 'statement', team, x.entry)),
          statement.closed_until &&
            !showsAllYears &&
            p({ class: 'screen-only' }, a({ href: toMoney(where, 'statement', team, 'all') }, texts.showClosedYears))
        ],
    p(
      {},
      a({ class: 'more', href: line ? toMoney(where, 'statement', team) : home }, line ? texts.toStatement : texts.back)
    )
  );
}
