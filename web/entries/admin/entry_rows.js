// The rows of a form's list: its applications, and its approved teams with their fees.
import { span } from '../../components/elements.js';
import { badge } from '../../components/pieces.js';
import { money } from '../../shared/money_words.js';
import { texts } from '../texts/entries.js';

/**
 * An approved team outlives its application, so either can be absent.
 * @typedef {{id: string, name: string, stage: string, entry?: Api.EntryApplication, team?: Api.EnteredTeam}} EntryRow
 */

const stageColours = { PENDING: 'under-way', UNFINISHED: 'bad', APPROVED: 'good' };
const stageOrder = ['UNFINISHED', 'PENDING', 'APPROVED', 'WAITING', 'CANCELLED', 'REJECTED', 'WITHDRAWN'];
const paymentColours = { UNPAID: 'bad', PART_PAID: 'under-way', PAID: 'good' };
const paymentOrder = ['UNPAID', 'PART_PAID', 'PAID', 'NO_FEE'];

/**
 * The register knows of a cancellation or reinstatement a moment before the application does.
 * @param {Api.EntryApplication} [entry]
 * @param {Api.EnteredTeam} [team]
 */
function stageOf(entry, team) {
  if (team?.cancelled) return 'CANCELLED';
  return !entry || (team && entry.stage === 'CANCELLED') ? 'APPROVED' : entry.stage;
}

/**
 * Those that need a decision come first, then those that have not paid.
 * @param {Api.EntryOverview} overview
 * @param {number} form
 * @returns {EntryRow[]}
 */
export function entryRows({ applications, teams }, form) {
  const entered = new Map(teams.filter(x => x.form === form).map(x => [x.application, x]));
  const applied = new Map(applications.filter(x => x.form === form).map(x => [x.application, x]));
  const rows = [...new Set([...applied.keys(), ...entered.keys()])].map(id => {
    const [entry, team] = [applied.get(id), entered.get(id)];
    return { id, name: team?.name ?? entry?.team_name ?? '', stage: stageOf(entry, team), entry, team };
  });
  /** @param {EntryRow} x */
  const paymentRank = x => paymentOrder.indexOf(x.team?.payment ?? 'NO_FEE');
  return rows.sort(
    (x, y) => stageOrder.indexOf(x.stage) - stageOrder.indexOf(y.stage) || paymentRank(x) - paymentRank(y)
  );
}

/** @param {EntryRow} row */
const hasFee = ({ team }) => Boolean(team && team.payment !== 'NO_FEE');

/** @param {EntryRow} row */
export const entryBadges = row =>
  span(
    { class: 'entry-badges' },
    badge(texts.stages[row.stage], stageColours[row.stage]),
    row.team && hasFee(row) && badge(texts.payments[row.team.payment], paymentColours[row.team.payment])
  );

/** @param {EntryRow} row */
export const stillToPay = ({ team }) => Number(team?.unpaid?.minor_units) > 0 && texts.stillToPay(money(team?.unpaid));

/**
 * How many of the approved teams that have a fee have paid it. Nothing if none has a fee.
 * @param {EntryRow[]} rows
 */
export function paidCount(rows) {
  const charged = rows.filter(x => x.stage === 'APPROVED' && hasFee(x));
  return charged.length > 0 && texts.paid(charged.filter(x => x.team?.payment === 'PAID').length, charged.length);
}
