// The faster accessibility checker that the other tests use gives the same results as the published one.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { fasterAxe, publishedAxe } from '../../support/browser/axe_source.mjs';
import { RealBrowser, violationsOf } from '../../support/browser/real_browser.mjs';

const browser = new RealBrowser();
before(() => browser.start());
after(() => browser.stop());

// #767676 is the lightest grey that passes on white.
const colours = ['#767676', '#777', '#000', '#fff', 'rgb(0 0 200 / 50%)', 'hsl(120 60% 30%)', 'oklch(70% 0.1 30)'];
const effects = ['', 'opacity: 0.6', 'mix-blend-mode: hue', 'text-shadow: 0 0 2px #000'];
const paragraphs = colours.flatMap(text =>
  ['transparent', ...colours].flatMap(background =>
    effects.map(effect => `<p style="color: ${text}; background: ${background}; ${effect}">Northgate Rovers</p>`)
  )
);
const link =
  '<p>See the <a href="/" style="color: #222; text-decoration: none">table</a> for the points of all teams.</p>';
const html = `<!doctype html><html lang="en"><title>Colours</title><main>${link}${paragraphs.join('')}</main>`;

/** Every element's result under every rule, with the colours and ratios that axe calculated. */
async function resultsOf(script) {
  const page = await browser.open();
  await page.setContent(html);
  await page.evaluate(script);
  const json = await page.evaluate(async () => {
    const { passes, violations, incomplete } = await window.axe.run();
    return JSON.stringify({ passes, violations, incomplete });
  });
  return JSON.parse(json);
}

test('both scripts give the same result for every element', async () => {
  const published = await resultsOf(publishedAxe);
  for (const kind of ['passes', 'violations'])
    assert.ok(published[kind].find(x => x.id === 'color-contrast').nodes.length > 20, kind);
  assert.deepEqual(await resultsOf(fasterAxe), published);
});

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
