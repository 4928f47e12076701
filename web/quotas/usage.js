// A league's usage against its quotas, and the page in Settings that shows it to its administrators.
import { hint } from '../components/controls.js';
import { read } from '../components/data.js';
import { div, el, p } from '../components/elements.js';
import { number } from '../components/formats.js';
import { loadStyle } from '../components/load_style.js';
import { instead } from '../components/pieces.js';
import { pyramidPath } from '../signed_in/league_season.js';
import { texts } from './texts/quotas.js';

loadStyle('/page/quotas/quotas.css');

/** From this share of a quota on, its bar shows a warning. */
const nearlyFull = 0.9;

/** @param {Api.LeagueUsage} usage Gives each quota's name, the amount used and the limit, or 0. */
export function amountsOf({ used, quotas }) {
  const { teams, competitions, players, accounts } = used;
  const storage_mb = Math.floor(Number(used.storage_bytes) / 1e4) / 100;
  return Object.entries({ teams, competitions, players, accounts, emails_per_day: used.emails_today, storage_mb }).map(
    ([name, amount]) => ({ name, amount, limit: quotas?.[name] ?? 0 })
  );
}

/** @param {ReturnType<typeof amountsOf>[0]} quota */
const figure = ({ name, amount, limit }) =>
  div(
    { key: name },
    el('dt', { class: 'quiet' }, texts.names[name]),
    el(
      'dd',
      {},
      limit ? texts.usedOf(number(amount), number(limit)) : texts.unlimited(number(amount)),
      limit > 0 && el('meter', { value: amount / limit, high: nearlyFull, 'aria-hidden': 'true' })
    )
  );

/** @param {Api.LeagueUsage} usage */
export const usageFigures = usage => [
  el('dl', { class: 'usage' }, amountsOf(usage).map(figure)),
  usage.incomplete && hint(texts.incomplete)
];

/** @param {{where: import('../signed_in/league_season.js').Where}} properties */
export function UsagePage({ where }) {
  const source = read(`${pyramidPath(where)}usage`);
  return (
    instead(source, texts.theUsage) ?? div({ class: 'card stack' }, usageFigures(source.data), p({}, texts.usageHelp))
  );
}
