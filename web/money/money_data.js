// What the pages about club accounts share: addresses, amounts and the choice of currency.
import { selectField } from '../components/controls.js';
import { div, p, strong } from '../components/elements.js';
import { language } from '../components/language.js';
import { loadStyle } from '../components/load_style.js';
import { leagueEntry, refreshLeague } from '../shared/league_data.js';
import { exactMoney } from '../shared/money_words.js';
import { go, pyramidOf, toLeague } from '../shared/route.js';
import { toMinorUnits } from '../signed_in/amounts.js';
import { teamPath } from '../signed_in/catalogue.js';
import { send } from '../signed_in/outbox.js';
import { texts } from './texts/treasury.js';

/** @import { Where } from '../shared/route.js' */

loadStyle('/page/money/money.css');

export const commonCurrencies = ['GBP', 'EUR', 'USD', 'CHF', 'AUD', 'CAD', 'NZD', 'SEK', 'NOK', 'DKK', 'PLN'];

/** @param {{currency: string}} reply The league's currency, or a guess if it has none yet. */
export const currencyOf = reply => reply.currency || (language === 'en' ? 'GBP' : 'EUR');

/**
 * A joined league has its own accounts until a rollover moves its teams.
 * @param {{league: string}} where
 */
export const moneyPath = where =>
  /** @type {const} */ (`/v1/pyramids/${encodeURIComponent(pyramidOf(where.league))}/money`);

/**
 * @param {Where} where
 * @returns {Api.Query}
 */
export const currencyQuery = ({ query }) =>
  query.has('currency') ? `?currency=${encodeURIComponent(query.get('currency') ?? '')}` : '';

/**
 * @param {Where} where
 * @param {string} team
 */
export const statementPath = (where, team) =>
  /** @type {const} */ (`${teamPath(where, team)}/statement${currencyQuery(where)}`);

/**
 * The address of another page, in the same currency.
 * @param {Where} where
 * @param {(string | number)[]} names
 */
export const toMoney = (where, ...names) => toLeague(where, ...names) + currencyQuery(where);

/**
 * @param {string | number} units Minor units.
 * @param {{currency: string}} reply
 */
export const amountText = (units, reply) => exactMoney({ minor_units: units, currency: currencyOf(reply) });

/**
 * @param {string} text As it was typed.
 * @param {string} currency
 */
export const typedAmount = (text, currency) => ({ minor_units: toMinorUnits(text, currency), currency });

/**
 * Sends a command with fields that a server refuses until its upgrade is finished, and then without them.
 * @param {any} command As for `send`.
 * @param {object} olderBody
 * @returns {Promise<import('../signed_in/outbox.js').Outcome>}
 */
export async function sendOrFallBack(command, olderBody) {
  const outcome = await send(command);
  return outcome.body.phrase?.code === 'revision.upgrade-unfinished' ? send({ ...command, body: olderBody }) : outcome;
}

/** A fine reaches the accounts a moment after its command is accepted. */
export const refreshSoon = () => setTimeout(refreshLeague, 800);

/**
 * Connects a field to the state of the same name.
 * @param {{state: any, setState: (change: any) => void}} form
 * @param {string} name
 * @param {string} label
 */
export const bound = (form, name, label) => ({
  name,
  label,
  value: form.state[name] ?? '',
  change: value => form.setState({ [name]: value })
});

/** @param {{state: any, setState: (change: any) => void}} form */
export const currencyField = form =>
  selectField({
    ...bound(form, 'currency', texts.currency),
    options: [...new Set([...commonCurrencies, form.state.currency, ...Intl.supportedValuesOf('currency')])].map(x => [
      x,
      x
    ])
  });

/** @param {{currency: string, currencies: string[]}} reply */
export const currencyChooser = ({ currency, currencies }) =>
  currencies.length > 1 &&
  div(
    { class: 'card screen-only' },
    selectField({
      label: texts.showCurrency,
      name: 'shown-currency',
      value: currency,
      options: currencies.map(x => [x, x]),
      change: x => go(`${location.pathname}?currency=${x}`)
    })
  );

/**
 * On paper, the league's name replaces the division's.
 * @param {{league: string}} where
 * @param {string} [issuedName] The name that the league had when it issued a document.
 */
export function letterhead({ league }, issuedName) {
  const entry = leagueEntry(league);
  return p({ class: 'letterhead' }, strong({}, issuedName || entry?.pyramid_name || entry?.name));
}
