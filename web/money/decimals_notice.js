// Asks the treasurer to check entries from when browsers disagreed about a currency's decimals.
import { div, el, p, strong } from '../components/elements.js';
import { Form } from '../signed_in/forms.js';
import { send } from '../signed_in/outbox.js';
import { moneyPath } from './money_data.js';
import { texts as all } from './texts/treasury.js';

const texts = all.decimals;

/**
 * @param {import('../shared/route.js').Where} where
 * @param {Api.ClubBalances} balances
 */
export function decimalsNotice(where, { currencies_to_check: currencies }) {
  const body = { settings: { amounts_checked: true } };
  const save = () => send({ method: 'PATCH', path: `${moneyPath(where)}/settings`, body, label: texts.checked });
  return (
    currencies?.length > 0 &&
    div(
      { class: 'card screen-only' },
      el(Form, { submit: texts.checked, save }, strong({}, texts.title(currencies)), p({}, texts.help))
    )
  );
}
