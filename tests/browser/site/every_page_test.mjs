// Every page is accessible and readable: at three widths, with enlarged text, and in German.
import assert from 'node:assert/strict';
import path from 'node:path';
import { after, before, test } from 'node:test';
import { pictures, RealBrowser, violationsOf } from '../../support/browser/real_browser.mjs';
import { everyPage, redrawn } from './every_page.mjs';
import { laptop, largePhone, layoutFaults, setTextSize, smallPhone } from '../../support/browser/layout_faults.mjs';
import { textFaults } from '../../support/browser/text_faults.mjs';
import { sampleSites } from './sample_sites.mjs';

const faultsShown = 3;
const allRules = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'];
const browser = new RealBrowser();

before(() => browser.start());
after(() => browser.stop());

/** The bottom menu is unpinned first, because axe takes a button that it half covers for a small one. */
async function violations(page) {
  await page.evaluate(() => document.querySelector('.bottom')?.style.setProperty('position', 'static'));
  return violationsOf(page, allRules);
}

/** Runs in the browser. Taking a row out of a form that is not saved yet destroys nothing. */
const harmlessLookingButtons = () =>
  [...document.querySelectorAll('main .button:not(.danger, form [type=button])')]
    .filter(x => /^(?:Delete|Erase|Remove|Revoke|Release|Withdraw|End) /u.test(x.textContent))
    .map(x => `"${x.textContent}" does not look destructive`);

/** The page's faults at each size. It starts and ends on a small phone with normal text. */
async function faultsOf(page, name, withAxe) {
  const faults = [];
  const note = async (size, found) => {
    if (found.length === 0) return;
    faults.push(`${name}, ${size} (${found.length}): ${found.slice(0, faultsShown).join('; ')}`);
    await page.screenshot({ path: path.join(pictures, `${name}-${size}.png`), fullPage: true });
  };
  const check = async size => {
    await redrawn(page);
    await note(size, await page.evaluate(layoutFaults));
  };
  await note('phone', [...(await page.evaluate(layoutFaults)), ...(withAxe ? await violations(page) : [])]);
  await setTextSize(page, '200%');
  await check('large-text');
  await setTextSize(page, '');
  await page.setViewportSize(largePhone);
  await check('large-phone');
  await page.setViewportSize(laptop);
  await check('desktop');
  await note('text', [...(await page.evaluate(textFaults)), ...(await page.evaluate(harmlessLookingButtons))]);
  await page.setViewportSize(smallPhone);
  return faults;
}

/** `runs` has a browser's locale for each visit of the site, and whether axe checks that visit. */
async function checkSite(t, kind, fewestPages, runs) {
  const site = await sampleSites[kind](stop => t.after(stop));
  const faults = [];
  for (const [locale, withAxe] of Object.entries(runs)) {
    let count = 0;
    for await (const { page, name } of everyPage(browser, site, { locale, viewport: smallPhone })) {
      assert.equal(await page.getAttribute('html', 'lang').then(x => x.slice(0, 2)), locale.slice(0, 2));
      faults.push(...(await faultsOf(page, `${kind}-${locale}-${name}`, withAxe)));
      ++count;
    }
    assert.ok(count >= fewestPages, `only ${count} pages were found`);
  }
  faults.push(...browser.watched.complaints.splice(0));
  assert.ok(faults.length === 0, faults.join('\n'));
}

test('the pages of a full league', t => checkSite(t, 'full', 60, { 'en-GB': true, de: false }));

test('the pages of an empty league', t => checkSite(t, 'empty', 55, { de: true }));

test('the pages of a league with only a tournament', t => checkSite(t, 'tournament', 20, { de: true }));

test('the pages of a server without a league', t => checkSite(t, 'bare', 12, { 'en-GB': true }));

test('text that cannot be read is recognised', async () => {
  const page = await browser.open({ viewport: smallPhone });
  const long = 'white-space: nowrap; width: 40px';
  for (const [html, fault] of [
    ['<p style="width: 400px">Wide</p>', /too wide/u],
    [`<p style="${long}; overflow: hidden">Northgate Rovers</p>`, /cut off/u],
    ['<p style="height: 5px; overflow: hidden">Northgate Rovers</p>', /cut off/u],
    [`<p style="${long}; border: 1px solid">Northgate Rovers</p>`, /sticks out/u],
    [`<div style="display: flex"><p style="${long}">Northgate Rovers</p><p>12</p></div>`, /overlaps/u],
    ['<p style="width: 40px; overflow-wrap: anywhere">Northgate</p>', /broken/u],
    ['<p style="width: 20px; overflow-wrap: anywhere">10:15</p>', /broken/u],
    ['<main><p>12</p><p class="button" style="margin-top: -34px; padding-left: 50px">Save</p></main>', /overlaps/u],
    ['<nav class="bottom"><a>Table</a><br><a>Fixtures</a></nav>', /two rows/u],
    [`<p style="${long}; overflow: auto">Northgate Rovers</p>`, /^$/u]
  ]) {
    await page.setContent(html);
    assert.match((await page.evaluate(layoutFaults)).join(), fault, html);
  }
});

test('text with a missing part is recognised', async () => {
  const page = await browser.open();
  const faultsIn = html => page.setContent(`<p>${html}</p>`).then(() => page.evaluate(textFaults));
  const faulty = [
    'Arrows show movement in .',
    'Won by <b></b>.',
    'Remove  from Premier',
    'Ash ()',
    'Ash · ',
    'Won by {team}',
    'NaN points'
  ];
  for (const html of faulty) assert.equal((await faultsIn(html)).length, 1, html);
  for (const html of ['Won by <b>Ash</b>.', 'Ash<i> · Premier</i>', 'A .csv file'])
    assert.deepEqual(await faultsIn(html), [], html);
});
