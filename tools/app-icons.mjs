#!/usr/bin/env node
// Draws the home screen icons in web/offline/icons from web/icon.svg. Needs what ./test fetches.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('..', import.meta.url));
process.env.TOUCHLINE_BINARY_DIR ??= path.join(root, 'build');
const { RealBrowser } = await import('../tests/support/browser/real_browser.mjs');

const drawing = readFileSync(path.join(root, 'web/icon.svg'), 'utf8');
const colour = /fill="(#\w+)"/u.exec(drawing)[1];

/** Phones cut their own shape out of the last two, so the drawing is smaller and the colour fills them. */
const icons = [
  { name: '192', pixels: 192, scale: 1 },
  { name: '512', pixels: 512, scale: 1 },
  { name: 'maskable', pixels: 512, scale: 0.62 },
  { name: 'apple', pixels: 180, scale: 0.8 }
];

const browser = new RealBrowser();
await browser.start();
for (const { name, pixels, scale } of icons) {
  const page = await browser.open({ viewport: { width: pixels, height: pixels } });
  await page.setContent(
    `<body style="margin: 0; background: ${scale < 1 ? colour : 'none'}">
     <div style="display: grid; scale: ${scale}">${drawing}</div>`
  );
  await page.screenshot({ path: path.join(root, `web/offline/icons/${name}.png`), omitBackground: true });
}
await browser.stop();
