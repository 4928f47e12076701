// Amounts in currencies whose decimals are not two, or are disputed, in a league from release 0.4.0.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { checkPage, sizes } from '../../support/browser/real_browser.mjs';
import { Secretary } from '../../support/browser/secretary.mjs';
import { Taps } from '../../support/browser/taps.mjs';
import { unpack } from '../../support/league/stored_files.mjs';

test('older forints are to be checked once, and a fee has the decimals of its currency', async t => {
  const site = new Secretary();
  t.after(() => site.stop());
  unpack('89018977-demo', site.front.folder);
  await Promise.all([site.front.start(), site.browser.start()]);
  const account = 'millbrook/secretary';
  site.token = (await site.api('POST', '/v1/tokens', { user: account, password: 'millbrook demo' })).token;
  const money = '/v1/pyramids/millbrook/money';
  const amount = { currency: 'HUF', minor_units: 2000000 };
  await site.api('POST', `${money}/charges`, { all_teams: true, title: 'Fee', amount });
  await site.front.mustRun('upgrade', 'finish');
  const season = (await site.api('GET', '/v1/leagues')).leagues.find(x => x.league === 'millbrook.1').seasons.at(-1);
  const address = currency => `/league/millbrook.1/${season}/money?currency=${currency}`;
  const page = await site.phone(address('HUF'), { holder: { account, token: site.token } });
  const taps = new Taps(page);
  const text = words => page.locator('main').getByText(words).first();

  await text(/HUF\s20,000\.00/u).waitFor();
  for (const size of ['desktop', 'phone']) {
    await page.setViewportSize(sizes[size]);
    await checkPage(page, `decimals-${size}`);
  }
  await text('Check your amounts in HUF').waitFor();
  await taps.tap('Mark amounts as checked');
  await text('Check your amounts in HUF').waitFor({ state: 'detached' });

  for (const [currency, refused, accepted] of [
    ['JPY', '12.50', '12345'],
    ['KWD', '12,345', '12.345']
  ]) {
    await page.goto(site.front.base + address(currency));
    await taps.tap('Charge teams');
    await taps.fill('Description', `Fee in ${currency}`);
    await taps.fill('Amount per team', refused);
    assert.equal(await page.locator('input[name=amount]:invalid').count(), 1);
    await taps.fill('Amount per team', accepted);
    await taps.tap(/^Charge \d+ teams$/u);
    await text(/^Charged/u).waitFor();
    const { clubs } = await site.api('GET', `${money}?currency=${currency}`);
    assert.equal(clubs.find(x => x.teams.length === 1).balance, '12345');
  }
});
