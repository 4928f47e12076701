// The year-end summary, for any period, and the spreadsheet.
import { action, buttonRow, pair, problem, textField } from '../components/controls.js';
import { read } from '../components/data.js';
import { dataTable } from '../components/data_table.js';
import { Component, div, el, h2, section } from '../components/elements.js';
import { language } from '../components/language.js';
import { instead } from '../components/pieces.js';
import { pyramidOf } from '../shared/route.js';
import { birthday } from '../shared/words.js';
import { saveFile, transfer } from '../signed_in/save_file.js';
import { later } from '../signed_in/weeks.js';
import { sumTable } from './documents.js';
import { dateAfter, FinancialYears } from './financial_years.js';
import { amountText, bound, letterhead, moneyPath } from './money_data.js';
import { texts as all } from './texts/treasury.js';

const texts = all.summary;

/** @param {Api.MoneySummary} summary */
function tables(summary) {
  const { total, clubs, fees } = summary;
  const fields = Object.keys(texts.fields).filter(
    x => ['opening', 'closing'].includes(x) || clubs.some(club => Number(club[x]))
  );
  const rows = fields.flatMap(x =>
    x === 'fees' ? fees.map(fee => [fee.name, fee.fees]) : [[texts.fields[x], total[x]]]
  );
  return [
    div({ class: 'card flush' }, sumTable(texts.league, rows, summary)),
    clubs.length > 0 &&
      div(
        { class: 'card flush' },
        dataTable({
          name: texts.byClub,
          class: 'money-table',
          rows: clubs,
          keyOf: x => x.name,
          columns: [
            { title: all.club, cell: x => x.name },
            // What a club owes comes first, because a phone shows only the first columns.
            ...['closing', ...fields.filter(x => x !== 'closing')].map(field => ({
              title: texts.fields[field],
              class: 'n',
              cell: x => amountText(x[field], summary)
            }))
          ]
        })
      )
  ];
}

/** @typedef {{where: import('../shared/route.js').Where, balances: Api.ClubBalances}} SummaryTabProperties */

/** @extends {Component<SummaryTabProperties>} */
export class SummaryTab extends Component {
  constructor(properties) {
    super(properties);
    const { date, closed_years: closed } = this.props.balances;
    const from = dateAfter(closed) || later(date, -364);
    this.state = { from, to: from > date ? from : date, failed: '' };
  }

  /** @param {string} query */
  async download(query) {
    const { where } = this.props;
    try {
      const file = await transfer(`${moneyPath(where)}/accounts.xlsx?${query}&language=${language}`, {}, x => x.blob());
      saveFile(`${pyramidOf(where.league)}-accounts.xlsx`, file);
      this.setState({ failed: '' });
    } catch (/** @type {any} */ why) {
      this.setState({ failed: why.message });
    }
  }

  /** @param {this['props']} properties */
  render({ where, balances }, { from, to, failed }) {
    const query = new URLSearchParams({ from, to, currency: balances.currency }).toString();
    const source = read(`${moneyPath(where)}/summary?${query}`);
    const show = period => {
      this.setState(period);
      scrollTo(0, 0);
    };
    return [
      letterhead(where),
      section(
        { class: 'card stack' },
        h2({}, texts.title(from && birthday(from), birthday(to || balances.date))),
        div(
          { class: 'stack screen-only' },
          pair(...['from', 'to'].map(x => textField({ ...bound(this, x, texts[x]), type: 'date' }))),
          buttonRow(
            action(texts.download, () => this.download(query)),
            action(all.print, () => print())
          ),
          problem(failed)
        )
      ),
      instead(source, all.theAccounts, 6) ?? tables(source.data),
      el(FinancialYears, { where, balances, show })
    ];
  }
}
