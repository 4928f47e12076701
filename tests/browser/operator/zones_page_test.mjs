// The operator's page of a cluster with two zones.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { checkInBothColours, RealBrowser, sizes } from '../../support/browser/real_browser.mjs';
import { ZonedCluster } from '../../support/cluster/zoned_cluster.mjs';

const cluster = Object.assign(new ZonedCluster({ name: 'zones' }), {
  zones: 'aab',
  leaderZone: 'a'
});
const browser = new RealBrowser();

before(() => Promise.all([cluster.start(3), browser.start()]));

after(async () => {
  await browser.stop();
  await cluster.stop();
});

test('the overview shows the zones, and warns about the one that cannot be lost', async () => {
  const page = await browser.open({ viewport: sizes.phone });
  await page.goto(`${cluster.base(1)}/#/first/${await cluster.firstCode()}`);
  await page.fill('input[name=name]', 'Olga');
  await page.fill('input[name=account]', 'olga');
  await page.fill('input[name=password]', 'a long enough password');
  await page.keyboard.press('Enter');
  await page.waitForSelector('input[name=code]', { state: 'detached' });
  await page.goto(`${cluster.base(1)}/#/cluster`);
  await page.waitForSelector('.notice:has-text("The loss of zone a would stop all partitions")');
  const card = id => page.locator(`[aria-label="Node ${id}"]`);
  assert.match(await card(1).innerText(), /Zone\s+a \(preferred for leaders\)/u);
  cluster.kill(3);
  await card(3).getByText('unreachable').waitFor();
  assert.match(await card(3).innerText(), /Zone\s+b$/u);
  cluster.leaderZone = 'b';
  cluster.startNode(3);
  await card(3).getByText('Node 3 has leader-zone "b", but the cluster keeps').waitFor();
  await checkInBothColours(page, 'operator-zones', { whole: true });
});
