// One line of a bank statement, and the clubs that it is recorded for.
import { action, checkField, hint, pair, problem, selectField } from '../components/controls.js';
import { div, span, strong } from '../components/elements.js';
import { exactMoney } from '../shared/money_words.js';
import { birthday } from '../shared/words.js';
import { amountField, fromMinorUnits, toMinorUnits } from '../signed_in/amounts.js';
import { texts as all } from './texts/treasury.js';

/** @typedef {{team: string, amount: string}} Share The amount is as it was typed. */
/** @typedef {Api.BankMatches_Line & {isTicked: boolean, shares?: Share[]}} Line It has shares once it is split. */

const texts = all.bank;

/** @param {Line} line */
const openAmount = line => line.unrecorded ?? line.amount;

/**
 * Gives each club what it owes, until the line is used up.
 * @param {Line} line
 * @param {string[]} teams
 * @param {Api.ClubBalance[]} clubs
 * @returns {Share[]}
 */
function proposedShares(line, teams, clubs) {
  let rest = Number(openAmount(line).minor_units);
  return teams.map(team => {
    const units = Math.min(rest, Math.max(0, Number(clubs.find(x => x.team === team)?.balance ?? 0)));
    rest -= units;
    return { team, amount: fromMinorUnits(units, line.amount.currency) };
  });
}

/**
 * Only a match by reference or name is ticked. A line that names several clubs starts split.
 * @param {Api.BankMatches_Line} matched
 * @param {Api.ClubBalance[]} clubs
 * @returns {Line}
 */
export function proposedLine(matched, clubs) {
  const line = { ...matched, isTicked: ['BY_REFERENCE', 'BY_NAME'].includes(matched.outcome) };
  return !line.team && line.teams?.length > 1 ? { ...line, shares: proposedShares(line, line.teams, clubs) } : line;
}

/** @param {Line} line Its items for payment.record. */
export function paymentsOf(line) {
  const { team, date, bank_line, shares } = line;
  if (!shares) return [{ team, amount: openAmount(line), date, bank_line }];
  const { currency } = line.amount;
  // The treasury accepts a line only once for each club.
  const sums = new Map();
  for (const x of shares) {
    const units = Number(toMinorUnits(x.amount, currency));
    if (x.team && units > 0) sums.set(x.team, (sums.get(x.team) ?? 0) + units);
  }
  return [...sums].map(([key, units]) => ({ team: key, amount: { currency, minor_units: units }, date, bank_line }));
}

/** @param {Line} line The minor units that no club gets. Negative if the shares are too large. */
const unassigned = line =>
  paymentsOf(line).reduce((rest, x) => rest - Number(x.amount.minor_units), Number(openAmount(line).minor_units));

/** @param {Line} line */
function explanation(line) {
  const { outcome, document, reversal } = line;
  if (outcome === 'REVERSED') return texts.reversed(document, reversal);
  if (outcome === 'PARTLY_RECORDED') return texts.partlyRecorded(exactMoney(openAmount(line)));
  if (document) return texts.possiblyRecorded(document);
  return line.shares ? texts.chooseShares(line.isTicked) : texts.outcomes[outcome];
}

/** @typedef {{options: string[][], clubs: Api.ClubBalance[], change: (changes: Partial<Line>) => void}} Context */

/**
 * @param {Line} line
 * @param {Share[]} shares
 * @param {Context} context
 */
function shareFields(line, shares, { options, change }) {
  const { currency } = line.amount;
  const rest = unassigned(line);
  const restText = exactMoney({ currency, minor_units: Math.abs(rest) });
  const excess = rest < 0 ? texts.tooMuch(restText) : '';
  const edit = (share, changes) =>
    change({ shares: shares.map(x => (x === share ? { ...x, ...changes } : x)), isTicked: true });
  return [
    span({ class: 'quiet' }, explanation(line)),
    ...shares.map((x, i) =>
      pair(
        selectField({
          label: texts.club(i + 1),
          name: `club-${line.line}-${i + 1}`,
          value: x.team,
          required: line.isTicked && i === 0,
          options,
          change: team => edit(x, { team })
        }),
        amountField({
          label: texts.share(i + 1),
          name: `share-${line.line}-${i + 1}`,
          value: x.amount,
          currency,
          required: line.isTicked && Boolean(x.team),
          ref: field => field?.setCustomValidity(line.isTicked ? excess : ''),
          change: amount => edit(x, { amount })
        })
      )
    ),
    rest > 0 && hint(texts.unassigned(restText)),
    problem(excess),
    action(texts.addClub, () => change({ shares: [...shares, { team: '', amount: '' }] }), 'small')
  ];
}

/**
 * @param {Line} line
 * @param {Context} context
 */
function clubFields(line, { options, clubs, change }) {
  const split = () =>
    change({ shares: proposedShares(line, line.teams?.length > 1 ? line.teams : [line.team, ''], clubs) });
  return [
    selectField({
      label: explanation(line),
      name: `club-${line.line}`,
      value: line.team,
      required: line.isTicked,
      options,
      change: team => change({ team, isTicked: Boolean(team) })
    }),
    action(texts.split, split, 'small', { 'aria-label': texts.splitLine(line.line) })
  ];
}

/**
 * @param {Line} line
 * @param {Context} context
 */
export function lineFields(line, context) {
  const words = span(
    {},
    strong({}, exactMoney(line.amount)),
    ` · ${birthday(line.date)}`,
    span({ class: 'reference' }, line.text)
  );
  return div(
    { class: 'bank-line' },
    checkField({
      label: words,
      name: `line-${line.line}`,
      value: line.isTicked,
      change: isTicked => context.change({ isTicked })
    }),
    line.shares
      ? div({ class: 'bank-shares' }, ...shareFields(line, line.shares, context))
      : div({ class: 'bank-club' }, ...clubFields(line, context))
  );
}
