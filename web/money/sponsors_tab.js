// One division's sponsors, its teams' ledgers, and wages and transfers if the league has them.
import { selectField } from '../components/controls.js';
import { a, div, el, h2, li, p, section, table, tbody, td, th, thead, tr, ul } from '../components/elements.js';
import { read } from '../components/data.js';
import { number } from '../components/formats.js';
import { instead } from '../components/pieces.js';
import { leagueOf, teamPath, usesTransfers, usesWages } from '../signed_in/catalogue.js';
import { Offers, withoutWindows } from './transfers.js';
import { go, toLeague } from '../shared/route.js';
import { dayOfYear } from '../shared/words.js';
import { money } from '../shared/money_words.js';
import { fromMinorUnits } from '../signed_in/amounts.js';
import { divisionsOf, readLeagueSeason } from '../signed_in/league_season.js';
import { PartNotice } from '../signed_in/large_league.js';
import { divisionEntries } from '../shared/league_data.js';
import '../signed_in/people_style.js';
import { Sponsors } from './sponsors.js';
import { texts } from './texts/money.js';
import { scroller } from '../components/figures.js';

/** @import { DivisionView } from '../signed_in/league_season.js' */

/**
 * Amounts added up by currency, as text.
 * @param {Api.Money[]} amounts
 */
function sumOf(amounts) {
  const sums = new Map();
  for (const x of amounts) sums.set(x.currency, (sums.get(x.currency) ?? 0) + Number(x.minor_units));
  return (
    [...sums]
      .filter(([, sum]) => sum !== 0)
      .map(([currency, sum]) => money({ currency, minor_units: sum }))
      .join(', ') || '–'
  );
}

/** What each column shows for some teams. Wages have no currency. */
const columns = {
  wages: teams =>
    number(
      Number(fromMinorUnits(teams.flatMap(x => x.squad).reduce((sum, x) => sum + Number(x.wage_minor_units ?? 0), 0)))
    ),
  balance: teams => sumOf(teams.flatMap(x => x.balances))
};

/** @param {DivisionView} view */
function balances({ where, teams: members }) {
  const sources = members.map(x => read(teamPath(where, x.team)));
  // A fixture list may name a team that has no ledger.
  const missing = sources.find(x => !x.data && x.problem?.status !== 404);
  if (missing) return instead(missing, texts.theBalances, 6);
  const teams = sources.flatMap(x => x.data ?? []).sort((x, y) => x.name.localeCompare(y.name));
  const hasWages = usesWages(
    where,
    teams.flatMap(x => x.squad)
  );
  const shown = Object.keys(columns).filter(x => x !== 'wages' || hasWages);
  /**
   * @param {string} title
   * @param {Api.TeamDetails[]} some
   */
  const row = (title, some) =>
    tr({}, th({ scope: 'row' }, title), ...shown.map(x => td({ class: 'n' }, columns[x](some))));
  return section(
    { class: 'card stack' },
    h2({}, texts.balances),
    p({ class: 'quiet' }, texts.balancesHelp),
    scroller(
      texts.balances,
      table(
        { class: 'small-table balances' },
        thead(
          {},
          tr(
            {},
            th({ scope: 'col' }, texts.columns.team),
            ...shown.map(x => th({ scope: 'col', class: 'n' }, texts.columns[x]))
          )
        ),
        tbody(
          {},
          ...teams.map(x => row(a({ href: toLeague(where, 'team', x.team, 'ledger') }, x.name), [x])),
          row(texts.total, teams)
        )
      )
    )
  );
}

/** @param {DivisionView} view */
const transfers = ({ where }) =>
  div(
    {},
    el(Offers, { where }),
    section(
      { class: 'card stack' },
      h2({}, texts.transfers),
      withoutWindows(where) ?? [
        ul(
          { class: 'plain', key: 'windows' },
          ...read(`${leagueOf(where)}rules`).data.windows.map(x =>
            li({}, texts.window(x.name, dayOfYear(x.from), dayOfYear(x.to)))
          )
        ),
        p({ class: 'quiet', key: 'help' }, texts.transfersHelp),
        a({ href: toLeague(where, 'do', 'league.update'), key: 'change' }, texts.changeWindows)
      ]
    )
  );

/** In a league with more divisions, only the one in the address is checked for sponsors. */
const mostChecked = 8;

/**
 * Whether the league has sponsors, wages or transfers.
 * @param {import('../signed_in/league_season.js').Where} where
 */
export function usesSponsorsTab(where) {
  const divisions = divisionEntries(where);
  const checked = divisions.length > mostChecked ? [where] : divisions;
  return (
    usesWages(where, []) ||
    usesTransfers(where) ||
    checked.some(x => read(`${leagueOf(x)}sponsors`).data?.sponsors.length > 0)
  );
}

/** @param {{where: import('../signed_in/league_season.js').Where}} properties */
export function SponsorsTab({ where }) {
  const season = readLeagueSeason(where);
  const divisions = season.data ? divisionsOf(season.data) : [];
  const division = divisions.find(x => x.where.league === where.league) ?? divisions[0];
  if (!division) return instead(season, texts.theLeague, 6);
  return div(
    {},
    el(PartNotice, { where }),
    divisions.length > 1 &&
      div(
        { class: 'people-chooser' },
        selectField({
          label: texts.division,
          name: 'money-division',
          value: toLeague(division.where, 'money', 'sponsors'),
          options: divisions.map(x => [toLeague(x.where, 'money', 'sponsors'), x.name]),
          change: go
        })
      ),
    balances(division),
    el(Sponsors, { key: division.where.league, division }),
    usesTransfers(division.where) && transfers(division)
  );
}
