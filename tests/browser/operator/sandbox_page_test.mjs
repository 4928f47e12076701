// A sandbox's pages cannot be mistaken for the real ones, and they follow the sandbox's clock.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { after, before, test } from 'node:test';
import { leavePicture, RealBrowser, sizes, violationsOf } from '../../support/browser/real_browser.mjs';
import { builtProgram } from '../../support/built_program.mjs';
import { backUpDemo, Sandbox, skip } from '../../system/sandbox/sandbox.mjs';

const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'touchline-sandbox-page-'));
const browser = new RealBrowser();
/** @type {Sandbox} */
let sandbox;

const bannerOf = page => page.getByRole('complementary', { name: 'Sandbox' });

before(async () => {
  if (skip) return;
  const program = builtProgram('touchline');
  await backUpDemo(program, folder, ['backups']);
  sandbox = new Sandbox(program, folder, ['backups', '--nodes', '1']);
  await Promise.all([sandbox.opened(), browser.start()]);
});

after(async () => {
  await browser.stop();
  await sandbox?.stop();
  fs.rmSync(folder, { recursive: true, force: true });
});

/** Checks that the banner stays at the top of the window, and does not cover the page's header. */
async function checkBanner(page, name) {
  for (const [size, viewport] of Object.entries(sizes)) {
    await page.setViewportSize(viewport);
    assert.match(await bannerOf(page).innerText(), /Sandbox\W+Nothing is saved or sent.*\d{4}, \d\d:\d\d UTC/su);
    for (const scrolled of [0, 200]) {
      await page.evaluate(y => scrollTo(0, y), scrolled);
      const banner = await bannerOf(page).boundingBox();
      const header = await page.locator('header.top').boundingBox();
      // A phone's header scrolls with the page.
      const expected = banner.height - (size === 'phone' ? await page.evaluate(() => scrollY) : 0);
      assert.deepEqual([banner.y, header.y], [0, expected], `${name} on a ${size}`);
    }
    await leavePicture(page, `sandbox-${name}-${size}`);
  }
}

test('every page has the banner, and leaves no copy in the browser', { skip }, async () => {
  const page = await browser.open({ hasWorkers: true });
  await page.goto(`${sandbox.page}/league/millbrook.1`);
  await page.getByRole('link', { name: 'Red Lion' }).first().waitFor();
  await checkBanner(page, 'league');
  assert.deepEqual(await violationsOf(page), []);

  await page.goto(`${sandbox.page}/#/account`);
  const account = page.getByRole('textbox', { name: 'Email address or user name' });
  await account.fill(sandbox.account);
  await page.locator('input[autocomplete=current-password]').fill(sandbox.password);
  await page.keyboard.press('Enter');
  await account.waitFor({ state: 'detached' });
  await page.goto(`${sandbox.page}/#/cluster/nodes`);
  await page.getByText('127.0.1.1').first().waitFor();
  await checkBanner(page, 'cluster');
  assert.deepEqual(await page.evaluate(async () => ['serviceWorker' in navigator, await caches.keys()]), [false, []]);
  assert.deepEqual(browser.watched.complaints, []);

  // The page of an email's link allows neither scripts nor styles of its own.
  page.expectsRefusals = true;
  await page.goto(`${sandbox.page}/v1/mail/expired`);
  assert.equal(await bannerOf(page).evaluate(x => getComputedStyle(x).position), 'sticky');
  await page.context().close();
});

test("an open page takes today's date from the sandbox after time has moved forward", { skip }, async () => {
  const page = await browser.open({ locale: 'en-GB' });
  await page.goto(`${sandbox.page}/league/millbrook.1`);
  const year = new Date().getUTCFullYear() + 1;
  await sandbox.must(`sandbox skip ${year}-03-14T12:00`);
  await bannerOf(page).getByText(`14 March ${year}`).waitFor();
  // The header of a printed page has the date that the app takes for today.
  await page.locator('main').getByText(`14 March ${year}`).waitFor({ state: 'attached' });
  await page.waitForFunction(date => new Date().toISOString().startsWith(date), `${year}-03-14`);
});
