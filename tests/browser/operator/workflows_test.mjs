// An operator finds failed and cancelling workflows, and follows a parent to its child.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { checkPage, RealBrowser, sizes } from '../../support/browser/real_browser.mjs';
import { RealNode } from '../../support/cluster/real_node.mjs';
import { TripsServer } from '../../support/front/trips_server.mjs';

const trips = new TripsServer(RealNode);
const browser = new RealBrowser();
let page = null;

const follow = name => page.getByRole('link', { name, exact: true }).first().click();
const see = text => page.locator('main', { hasText: text }).waitFor();

async function checkBothSizes(name) {
  for (const [size, viewport] of Object.entries({ desktop: { width: 1280, height: 800 }, phone: sizes.phone })) {
    await page.setViewportSize(viewport);
    await checkPage(page, `workflows-${name}-${size}`, { whole: true });
  }
}

before(async () => {
  await Promise.all([trips.start(), browser.start()]);
  await trips.book(['week'], 7);
  await trips.book(['night'], 1);
  await trips.shell('send trip.plan trip=offline');
  await trips.untilTotal('--problem "card reader"', 1);
  await trips.shell('cancel stay/offline-out');
  await trips.untilTotal('--stage failed', 1);
  await trips.signIn();
  page = await browser.open({ viewport: sizes.phone });
  await page.addInitScript(
    token => sessionStorage.setItem('touchline.token', JSON.stringify({ account: 'olga', token })),
    trips.token
  );
  await page.goto(`${trips.server.base}/#/cluster/workflows`);
});

after(async () => {
  await browser.stop();
  await trips.stop();
});

test('a child that is cancelling links to its parent', async () => {
  await see(/stay\/offline-out\s*cancelling.*Child of trip\/offline/u);
  await checkBothSizes('open');
  await follow('trip/offline');
  await see('2. Wait for child stay/offline-out waiting');
});

test('a failed workflow is found by its stage, and shows its compensation', async () => {
  await follow('Workflows');
  await page.selectOption('select[name=stage]', 'failed');
  await see(/1 failed workflow.*stay\/week.*The price is negative/u);
  await checkBothSizes('failed');
  await follow('stay/week');
  await see(/Stage: failed.*3\. Call hotel\.pay refused.*4\. Compensate with hotel\.release done/u);
  await checkBothSizes('steps');
});

test('a flow names the workflow that it waits for', async () => {
  await follow('Flows');
  await page.click('tr:has-text("the workflow stay/night") a');
  await see('Waiting for the workflow stay/night to end.');
  await checkBothSizes('flow');
  assert.deepEqual(browser.watched.complaints, []);
});
