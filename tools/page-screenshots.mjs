// Takes a screenshot of every page, and joins them into contact sheets. `tools/screenshots --all` runs it.
// Arguments, if any, choose the sites: full, empty or bare.
import { mkdirSync, rmSync } from 'node:fs';
import path from 'node:path';
import { pictures, RealBrowser } from '../tests/support/browser/real_browser.mjs';
import { laptop, largePhone, smallPhone } from '../tests/support/browser/layout_faults.mjs';
import { everyPage, redrawn } from '../tests/browser/site/every_page.mjs';
import { sampleSites } from '../tests/browser/site/sample_sites.mjs';

/** A contact sheet shows each page's top, down to `height`, scaled to `width`. */
const screens = {
  320: { viewport: smallPhone, columns: 6, rows: 2, width: 320, height: 900 },
  390: { viewport: largePhone, columns: 6, rows: 2, width: 320, height: 900 },
  1366: { viewport: laptop, columns: 3, rows: 4, width: 640, height: 440 }
};

const browser = new RealBrowser();

/** @param {{name: string, picture: Buffer}[]} shots */
async function writeSheets(prefix, shots, { columns, rows, width, height }) {
  const page = await browser.open({ viewport: { width: columns * (width + 10), height: 100 } });
  const figure = ({ name, picture }) =>
    `<div>${name}<div style="max-height: ${height}px; overflow: hidden">` +
    `<img width="${width}" src="data:image/png;base64,${picture.toString('base64')}"></div></div>`;
  const style = `margin: 0; background: #999; font: 14px sans-serif; display: grid; gap: 10px;
    grid-template-columns: repeat(${columns}, ${width}px)`;
  for (let sheet = 0; sheet * columns * rows < shots.length; ++sheet) {
    const shown = shots.slice(sheet * columns * rows, (sheet + 1) * columns * rows);
    await page.setContent(`<body style="${style}">${shown.map(figure).join('')}`);
    await page.screenshot({ path: `${prefix}-${sheet + 1}.png`, fullPage: true });
  }
  await page.context().close();
}

async function photograph(kind, locale) {
  const folder = path.join(pictures, `${kind}-${locale}`);
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder);
  const shots = Object.fromEntries(Object.keys(screens).map(x => [x, []]));
  let stop;
  try {
    const site = await sampleSites[kind](x => (stop = x));
    for await (const { page, name } of everyPage(browser, site, { locale }))
      for (const [screen, { viewport }] of Object.entries(screens)) {
        await page.setViewportSize(viewport);
        await redrawn(page);
        // A window as high as the page keeps the bottom menu from covering the content.
        const height = await page.evaluate(() => document.documentElement.scrollHeight);
        await page.setViewportSize({ ...viewport, height });
        const picture = await page.screenshot({ path: path.join(folder, `${name}-${screen}.png`) });
        shots[screen].push({ name, picture });
      }
  } finally {
    await stop?.();
  }
  for (const [screen, layout] of Object.entries(screens))
    await writeSheets(path.join(folder, `0-sheet-${screen}`), shots[screen], layout);
}

await browser.start();
try {
  const chosen = process.argv.slice(2);
  for (const kind of chosen.length ? chosen : Object.keys(sampleSites))
    for (const locale of ['en-GB', 'de']) await photograph(kind, locale);
} finally {
  await browser.stop();
}
