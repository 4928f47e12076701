// A team's balances and its latest payments.
import { caption, classes, div, p, span, strong, table, tbody, td, th, thead, tr } from '../components/elements.js';
import { read } from '../components/data.js';
import { empty } from '../components/pieces.js';
import { money } from '../shared/money_words.js';
import { texts } from './texts/team.js';
import { transfersOf } from './transfers.js';
import { tile } from '../components/figures.js';

/** The server keeps this many entries. */
const mostEntries = 64;

/**
 * What a payment was for. The reference of a sponsor's payment or a transfer fee is a key.
 * @param {any} where
 * @param {string} team
 * @param {Api.LedgerEntry} entry
 */
function purposeOf(where, team, { kind, reference }) {
  if (kind === 'transfer') return transfersOf(where, team).find(x => x.transfer === reference)?.player?.name;
  if (kind !== 'sponsor') return reference;
  const [sponsor, season] = reference.split(' ').reverse();
  const all = read(`/v1/leagues/${encodeURIComponent(where.league)}/sponsors`).data?.sponsors;
  return [season, all?.find(x => x.sponsor === sponsor)?.name].filter(Boolean).join(' ');
}

/** @param {Api.Money} amount */
const isDebt = amount => Number(amount?.minor_units) < 0;

/** @param {{where: import('../shared/route.js').Competition, team: Api.TeamDetails}} properties */
export function Ledger({ where, team }) {
  if (!team.ledger.length) return empty(texts.emptyLedger, texts.emptyLedgerHelp);
  /** @param {Api.LedgerEntry} x */
  const entryRow = (x, i) =>
    tr(
      { key: i },
      th(
        { scope: 'row' },
        strong({}, texts.kinds[x.kind]),
        span({ class: 'reference' }, purposeOf(where, team.team, x))
      ),
      td({ class: classes('n', isDebt(x.amount) ? 'minus' : 'plus') }, money(x.amount))
    );
  return div(
    {},
    div(
      { class: 'tiles' },
      ...team.balances.map(x => tile(texts.balance, money(x), texts.now, isDebt(x) ? 'bad' : 'good')),
      ...team.totals.map(x => tile(texts.kinds[x.kind], money(x.amount), texts.ever, ''))
    ),
    div(
      { class: 'card flush' },
      table(
        { class: 'ledger' },
        caption({ class: 'unseen' }, texts.entries),
        thead({}, tr({}, th({ scope: 'col' }, texts.entry), th({ scope: 'col', class: 'n' }, texts.amount))),
        tbody({}, ...team.ledger.map(entryRow).reverse())
      )
    ),
    team.ledger.length === mostEntries && p({ class: 'quiet' }, texts.newest)
  );
}
