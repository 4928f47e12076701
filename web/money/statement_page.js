// /league/LEAGUE/SEASON/statement/TEAM: a club's statement, and with /ENTRY one invoice or receipt.
import { action, buttonRow, confirmation } from '../components/controls.js';
import { read } from '../components/data.js';
import { a, Component, div, el, h2, p, section } from '../components/elements.js';
import { empty, heading, instead, linkButton } from '../components/pieces.js';
import { to } from '../shared/route.js';
import { me, sendsMail, teamPath } from '../signed_in/catalogue.js';
import { mayOpen } from '../signed_in/committee.js';
import { ClubFineForm, PaymentForm, ReminderForm, ReversalForm } from './club_forms.js';
import { documentBody, documentTitle, howToPay, statementLines, statementTotals } from './documents.js';
import { currencyChooser, currencyQuery, letterhead, toMoney } from './money_data.js';
import { texts } from './texts/treasury.js';

/** @import { Where } from '../shared/route.js' */

/** @param {Where} where */
const keepsAccounts = where => mayOpen({ ...where, page: 'money' });

/**
 * The forms that the treasurer can open.
 * @param {Api.ClubBalance} club
 * @param {Api.MoneyEntry} [entry]
 * @returns {{title: string, form: any, kind?: string}[]}
 */
function tasksFor(club, entry) {
  if (entry)
    return entry.reverses || entry.reversed_by || entry.kind === 'CARRIED'
      ? []
      : [{ title: texts.reverse, form: ReversalForm }];
  const owes = Number(club.balance) > 0;
  const kinds = ['PAYMENT', 'REFUND', ...(owes ? ['WRITE_OFF'] : [])];
  return [
    ...kinds.map(kind => ({ title: texts.record[kind], form: PaymentForm, kind })),
    { title: texts.issueFine, form: ClubFineForm },
    ...(owes && sendsMail() ? [{ title: texts.remindOne, form: ReminderForm }] : [])
  ];
}

/** @typedef {{where: Where, statement: Api.ClubStatement, entry?: Api.MoneyEntry}} TasksProperties */

/** @extends {Component<TasksProperties>} */
class Tasks extends Component {
  /** @param {this['props']} properties */
  render({ where, statement, entry }, { open, saved = '' }) {
    const { club } = statement;
    const tasks = keepsAccounts(where) ? tasksFor(club, entry) : [];
    const done = (text = '') => this.setState({ open: null, saved: text });
    const properties = { where, balances: statement, club, debtors: [club], entry, done, cancel: done };
    return div(
      { class: 'screen-only' },
      confirmation(saved),
      open
        ? section({ class: 'card stack' }, h2({}, open.title), el(open.form, { ...properties, kind: open.kind }))
        : buttonRow(
            ...tasks.map(x => action(x.title, () => this.setState({ open: x, saved: '' }), 'small')),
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
  const source = read(`${teamPath(where, team)}/statement${currencyQuery(where)}`);
  const statement = source.data;
  if (!statement) return withoutStatement(instead(source, texts.theAccounts, 6));
  const line = statement.lines.find(x => String(x.entry.entry) === number);
  const tasks = el(Tasks, { where, statement, entry: line?.entry, key: where.rest.join('/') });
  return div(
    { class: 'middle money' },
    letterhead(where),
    heading(line ? documentTitle(line) : `${texts.statement}: ${statement.club.name}`),
    line
      ? [documentBody(statement, line), Number(line.unpaid) > 0 && howToPay(statement), tasks]
      : [
          currencyChooser(statement),
          statementTotals(statement),
          tasks,
          howToPay(statement),
          statementLines(statement, x => toMoney(where, 'statement', team, x.entry))
        ],
    p(
      {},
      a({ class: 'more', href: line ? toMoney(where, 'statement', team) : home }, line ? texts.toStatement : texts.back)
    )
  );
}
