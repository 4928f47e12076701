// The server and the page agree on every currency's decimals, and older entries are pointed out.
import '../../support/simulator/on_simulator.mjs';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { load } from '../../browser/modules/prepared_page.mjs';
import { RealFront } from '../../support/front/real_front.mjs';
import { MoneyLeague } from '../../support/league/money_league.mjs';
import { Server } from '../../support/league/privacy_league.mjs';
import { unpack } from '../../support/league/stored_files.mjs';
import { startServer } from '../../support/league/town_league.mjs';

/** What ICU 72 gives, which stored amounts depend on. */
const frozen = {
  0:
    'ADP AFN ALL BIF BYR CLP DJF ESP GNF IQD IRR ISK ITL JPY KMF KPW KRW LAK LBP LUF MGA MGF MMK MRO PYG ' +
    'RSD RWF SLL SOS STD SYP TMM TRL UGX UYI VND VUV XAF XOF XPF YER ZMK ZWD ',
  2: 'COP EUR GBP HUF IDR PKR QQQ',
  3: 'BHD JOD KWD LYD OMR TND',
  4: 'CLF UYW'
};
const currencies = Object.entries(frozen).flatMap(([decimals, codes]) =>
  codes.match(/\w+/gu).map(currency => ({ currency, decimals: Number(decimals) }))
);

test('an amount has the same minor units on the server and on the page', async t => {
  const { front, server } = await startServer('decimals');
  t.after(() => front.stop());
  const { toMinorUnits, fromMinorUnits } = await load('signed_in/amounts.js');
  const { exactMoney } = await load('shared/money_words.js');
  const x = await MoneyLeague.open(server);
  const file = btoa('Date,Amount\n2026-09-14,20000');
  for (const { currency, decimals } of currencies) {
    const zeros = '0'.repeat(decimals);
    const { amount } = (await x.send('POST', `${x.money}/bank-statement`, { currency, file })).lines[0];
    assert.deepEqual(
      [amount.minor_units, toMinorUnits('20000', currency), fromMinorUnits(amount.minor_units, currency)],
      [`20000${zeros}`, `20000${zeros}`, '20000'],
      currency
    );
    assert.equal(/[\d,.]+$/u.exec(exactMoney(amount))[0], decimals ? `20,000.${zeros}` : '20,000', currency);
  }
});

test("a field accepts its currency's decimals, and no thousands separator", async () => {
  const { amountField, toMinorUnits } = await load('signed_in/amounts.js');
  const accepted = currency => {
    const input = amountField({ label: '', name: 'amount', currency }).props.children.find(x => x?.type === 'input');
    const pattern = new RegExp(`^(?:${input.props.pattern})$`, 'v');
    return ['12', '12.50', '12,50', '12.345', '1,000', '1.2345'].filter(x => pattern.test(x)).join(' ');
  };
  assert.deepEqual(['JPY', 'HUF', 'KWD'].map(accepted), ['12', '12 12.50 12,50', '12 12.50 12,50 12.345']);
  assert.equal(toMinorUnits('12.345', 'KWD'), '12345');
});

test('only entries from an earlier release are to be checked, until the treasurer has done so', async t => {
  const old = new RealFront('old-decimals');
  t.after(() => old.stop());
  unpack('89018977-demo', old.folder);
  await old.start();
  const server = new Server(old.base);
  const account = 'millbrook/secretary';
  const credentials = { user: account, password: 'millbrook demo' };
  server.tokens[account] = (await server.must(undefined, 'POST', '/v1/tokens', credentials)).token;
  const send = (method, path, body) => server.must(account, method, `/v1/pyramids/millbrook/money${path}`, body);
  const toCheck = async () => (await send('GET', '')).currencies_to_check;
  const charge = currency =>
    send('POST', '/charges', { all_teams: true, title: 'Fee', amount: { currency, minor_units: 20000 } });
  assert.deepEqual(await toCheck(), []);
  // Until the upgrade is finished, entries are stored as release 0.4.0 stores them.
  for (const currency of ['HUF', 'JPY', 'RSD']) await charge(currency);
  await old.mustRun('upgrade', 'finish');
  await charge('COP');
  assert.deepEqual(await toCheck(), ['HUF', 'RSD']);
  await send('PATCH', '/settings', { settings: { amounts_checked: true } });
  await send('PATCH', '/settings', { settings: { payment_days: 7 } });
  assert.deepEqual(await toCheck(), []);
});
