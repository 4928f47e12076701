// The Money page and its tabs.
import { hint } from '../components/controls.js';
import { read } from '../components/data.js';
import { a, Component, div, el } from '../components/elements.js';
import { heading, instead, tabs } from '../components/pieces.js';
import { competitionEntries } from '../shared/league_data.js';
import { pyramidOf, to } from '../shared/route.js';
import { administers } from '../signed_in/committee.js';
import { ask } from '../signed_in/outbox.js';
import { BalancesTab } from './balances_tab.js';
import { BankTab } from './bank_tab.js';
import { decimalsNotice } from './decimals_notice.js';
import { accountWarnings } from './document_settings.js';
import { FinesTab } from './fines_tab.js';
import { currencyChooser, currencyQuery, moneyPath, refreshSoon, toMoney } from './money_data.js';
import { SettingsTab } from './settings_tab.js';
import { SponsorsTab, usesSponsorsTab } from './sponsors_tab.js';
import { SummaryTab } from './summary_tab.js';
import { texts } from './texts/treasury.js';

/** @import { Where } from '../shared/route.js' */

const parts = { clubs: BalancesTab, bank: BankTab, fines: FinesTab, summary: SummaryTab, details: SettingsTab };

/** @typedef {{where: Where}} OpeningProperties */

/**
 * Gives new teams their references, and brings their earlier fines forward.
 * @extends {Component<OpeningProperties>}
 */
class Opening extends Component {
  async componentDidMount() {
    const { ok, body } = await ask({ method: 'POST', path: `${moneyPath(this.props.where)}/opening`, body: {} });
    if (ok) refreshSoon();
    else this.setState({ refused: body.detail });
  }

  render(_, { refused }) {
    return refused && hint(`${texts.notOpened} ${refused}`);
  }
}

/** @param {Where} where */
function joinedLeagues(where) {
  const others = competitionEntries(where).filter(
    x => !x.cup && pyramidOf(x.league) !== pyramidOf(where.league) && x.seasons.includes(where.season)
  );
  const links = others.map((x, i) => [
    i ? ', ' : ' ',
    a({ href: to('league', x.league, where.season, 'money') }, x.name)
  ]);
  return others.length > 0 && hint(texts.joined, ...links);
}

/** @param {{where: Where}} properties */
export function MoneyPage({ where }) {
  const source = read(`${moneyPath(where)}${currencyQuery(where)}`);
  const balances = source.data;
  const [named] = where.rest;
  const hasSponsors = administers(where) && (named === 'sponsors' || source.problem || usesSponsorsTab(where));
  const names = [...Object.keys(parts), ...(hasSponsors ? ['sponsors'] : [])];
  const tab = names.includes(named) ? named : 'clubs';
  const links = names.map(x => ({
    words: texts.tabs[x],
    href: x === 'clubs' ? toMoney(where, 'money') : toMoney(where, 'money', x),
    isCurrent: x === tab
  }));
  return div(
    { class: 'middle money' },
    div({ class: 'screen-only' }, heading(texts.title)),
    tabs(texts.title, links),
    balances?.needs_opening && el(Opening, { where }),
    tab === 'sponsors'
      ? el(SponsorsTab, { where })
      : (instead(source, texts.theAccounts, 6) ?? [
          joinedLeagues(where),
          decimalsNotice(where, balances),
          accountWarnings(where),
          currencyChooser(balances),
          el(parts[tab], { where, balances, key: tab + currencyQuery(where) })
        ])
  );
}
