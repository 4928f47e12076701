// An operator sees, pauses, retries and fails effects in the browser.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { checkInBothColours, checkPage, RealBrowser, sizes } from '../../support/browser/real_browser.mjs';
import { ShopCluster } from '../../support/cluster/shop_cluster.mjs';

const shop = new ShopCluster();
const browser = new RealBrowser();
let page = null;

const press = name => page.getByRole('button', { name, exact: true }).click();

before(async () => {
  await Promise.all([shop.launch(1), browser.start()]);
  page = await browser.open({ viewport: sizes.phone });
  await page.addInitScript(
    token => sessionStorage.setItem('touchline.token', JSON.stringify({ account: 'olga', token })),
    shop.token
  );
  await page.goto(`${shop.base(1)}/#/cluster/effects`);
});

after(async () => {
  await browser.stop();
  await shop.stop();
});

test('failing calls appear with their errors', async () => {
  await page.waitForSelector('main :text("No pending calls")');
  shop.answerTo = () => `The bank answered 503 to request ${'0123456789'.repeat(6)}.`;
  for (const order of ['a', 'b']) await shop.place(order);
  await page.waitForSelector('.letter:has-text("order/b#1"):has-text("The bank answered 503")');
  await checkInBothColours(page, 'effects-phone', { whole: true });
});

test("a failing call is its workflow's problem", async () => {
  await page.click('.tabs a:text-is("Workflows")');
  await page.waitForSelector('.letter:has-text("order/b") .bad-words:has-text("shop.pay is failing"):has-text("503")');
  await page.click('.tabs a:text-is("Effects")');
});

test('a call is retried, and another is failed after a confirmation', async () => {
  shop.answerTo = () => 'ok';
  await press('Retry call order/a#1');
  await shop.untilStage('a', 'accepted');
  await press('Fail call order/b#1');
  await page.fill('input[name=reason]', 'Paid in cash');
  await page.setViewportSize({ width: 1280, height: 800 });
  await checkPage(page, 'effects-desktop', { whole: true });
  await press('Confirm failure');
  assert.match((await shop.untilStage('b', 'failed')).failure, /Paid in cash/);
  await page.waitForSelector('main :text("No pending calls")');
});

test('the calls of a paused effect are listed in pages until it is resumed', async () => {
  shop.answerTo = () => undefined;
  await press('Pause effect shop.pay');
  await page.waitForSelector('.tag:text-is("paused")');
  for (let i = 10; i <= 30; ++i) await shop.place(`p${i}`);
  await press('Next page');
  await page.waitForSelector('.letter:has-text("order/p30#1")');
  assert.equal(await page.locator('.letter').count(), 1);
  shop.answerTo = () => 'ok';
  for (const attempt of shop.attempts) attempt.answer('ok');
  await press('Resume effect shop.pay');
  await shop.untilStage('p30', 'accepted');
  await press('Previous page');
  await page.waitForSelector('main :text("No pending calls")');
  assert.deepEqual(browser.watched.complaints, []);
});

test('every action is in the audit log, without the reason', async () => {
  const entries = JSON.parse(await shop.shell('history audit/cluster', 'json')).map(x => x.facts?.[0].acted);
  assert.deepEqual(
    entries.filter(x => x?.what.startsWith('POST')).map(x => `${x.who} ${x.what} ${x.result}`),
    [
      'olga POST /v1/cluster/effects/retry id=order/a#1 ok',
      'olga POST /v1/cluster/effects/fail kind=order key=b call=1 ok',
      'olga POST /v1/cluster/effects/pause effect=shop.pay ok',
      'olga POST /v1/cluster/effects/resume effect=shop.pay ok'
    ]
  );
});
