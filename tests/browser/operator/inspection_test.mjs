// An operator follows an open workflow to its steps, its history and an earlier state.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { checkPage, RealBrowser, sizes } from '../../support/browser/real_browser.mjs';
import { ShopCluster } from '../../support/cluster/shop_cluster.mjs';

const shop = new ShopCluster();
const browser = new RealBrowser();
let page = null;

const press = name => page.getByRole('button', { name, exact: true }).click();
const follow = name => page.getByRole('link', { name, exact: true }).click();
const see = text => page.locator('main', { hasText: text }).waitFor();

async function checkBothSizes(name) {
  for (const [size, viewport] of Object.entries({ desktop: { width: 1280, height: 800 }, phone: sizes.phone })) {
    await page.setViewportSize(viewport);
    await checkPage(page, `inspection-${name}-${size}`, { whole: true });
  }
}

before(async () => {
  await Promise.all([shop.launch(1), browser.start()]);
  shop.answerTo = () => 'ok';
  for (let i = 10; i <= 30; ++i) await shop.place(`o${i}`);
  for (let i = 10; i <= 30; ++i) await shop.untilStage(`o${i}`, 'accepted');
  page = await browser.open({ viewport: sizes.phone });
  await page.addInitScript(
    token => sessionStorage.setItem('touchline.token', JSON.stringify({ account: 'olga', token })),
    shop.token
  );
});

after(async () => {
  await browser.stop();
  await shop.stop();
});

test('a workflow is listed with its steps until it ends', async () => {
  await page.goto(`${shop.base(1)}/#/cluster/views`);
  await see(/touchline\.workflows\s*unused/u);
  await follow('Workflows');
  await see('21 open workflows');
  await press('Next page');
  await see(/order\/o30.*2\. Wait for \S+ waiting/u);
  assert.equal(await page.locator('.letter').count(), 1);
  await checkBothSizes('workflows');
  await follow('order/o30');
  await see('1. Call shop.pay done');
  await page.click('summary:has-text("1. ")');
  await checkBothSizes('entity');
  await follow('Show state after record 1');
  await see('1. Call shop.pay waiting');
  await follow('Show current state');
  await see('1. Call shop.pay done');
  await shop.succeed('POST', '/v1/orders/o30/shipment', {});
  await shop.untilStage('o30', 'shipped');
  await press('Refresh');
  await see(/Stage: completed.*3\. Call shop\.notify done/u);
  await follow('Workflows');
  await see('20 open workflows');
  await follow('Views');
  await see(/touchline\.workflows\s*ready\s*Rows\s*20/u);
  await checkBothSizes('views');
  // The page asks again if the list is still being built.
  const isRetried = x => /status of 503 .*\/v1\/cluster\/workflows/u.test(x);
  assert.deepEqual(
    browser.watched.complaints.filter(x => !isRetried(x)),
    []
  );
});

test('the shell lists the same workflows and steps', async () => {
  const listed = JSON.parse(await shop.shell('workflows order/o1 --limit 3', 'json'));
  assert.deepEqual(listed, await shop.until('/v1/cluster/workflows?prefix=order/o1&limit=3', Boolean));
  assert.equal(listed.total, 10);
  assert.match(
    await shop.shell(`workflows order/o1 --after '${listed.next}'`),
    /Problem\norder\/o13 +running .* signal /u
  );
  assert.match(await shop.shell('inspect order/o10'), /1 +call shop\.pay +done .*\n +2 +signal \S+ +waiting/u);
});

test('a long history has pages, and a record can be chosen by its number', async () => {
  // Each of these adds a record to the audit log.
  for (let i = 0; i < 21; ++i) await shop.succeed('GET', '/v1/cluster/state?address=identity/olga');
  await page.goto(`${shop.base(1)}/#/cluster/actors`);
  await follow('audit/cluster');
  await press('Show older records');
  await see('Records 1 to');
  await press('Show newer records');
  await see(/Records \d+ to (\d+) of \1/u);
  page.expectsRefusals = true;
  for (const [position, text] of Object.entries({
    3: 'After record 3 ·',
    999: 'has no position 999',
    x: 'must be a whole number'
  })) {
    await page.fill('input[name=position]', position);
    await press('Show state');
    await see(text);
  }
});
