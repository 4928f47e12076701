// The accessibility check that the other tests use finds faults.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { RealBrowser, violationsOf } from '../../support/browser/real_browser.mjs';

const browser = new RealBrowser();
before(() => browser.start());
after(() => browser.stop());

const link =
  '<p>See the <a href="/" style="color: #222; text-decoration: none">table</a> for the points of all teams.</p>';

// #767676 is the lightest grey that passes on white.
test('the tests’ check reports text that is just too pale, and a link that looks like text', async () => {
  const page = await browser.open();
  await page.setContent(
    `<!doctype html><html lang="en"><title>Pale</title><p style="color: #767676">Ash</p><p style="color: #777">Bay</p>${link}`
  );
  assert.deepEqual(await violationsOf(page), [
    'color-contrast: <p style="color: #777">Bay</p>',
    'link-in-text-block: <a href="/" style="color: #222; text-decoration: none">table</a>'
  ]);
});
