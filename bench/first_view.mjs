// How long a slow phone waits for its first view of a league: a round trip of 150 ms, 1.6 Mbit/s, a
// quarter of this processor, an empty cache. Needs what ./test fetches.
//
//   node bench/first_view.mjs [PROGRAM]...   several programs are measured in turns
import path from 'node:path';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('..', import.meta.url));
process.env.TOUCHLINE_SOURCE_DIR = root;
process.env.TOUCHLINE_BINARY_DIR ??= path.join(root, 'build');
const { RealBrowser, sizes } = await import('../tests/page/real_browser.mjs');
const { RealFront } = await import('../tests/page/real_front.mjs');

const rounds = 7;
const line = { offline: false, latency: 150, downloadThroughput: 200000, uploadThroughput: 93750 };

/** Milliseconds until the table is in the page, and what was loaded for it. */
async function firstView(browser, front) {
  const page = await browser.open({ viewport: sizes.phone });
  const tools = await page.context().newCDPSession(page);
  await tools.send('Network.enable');
  await tools.send('Network.emulateNetworkConditions', line);
  await tools.send('Emulation.setCPUThrottlingRate', { rate: 4 });
  await page.addInitScript(() => {
    window.shown = new Promise((done, fail) => {
      setTimeout(fail, 30000, new Error('There is no table.'));
      new MutationObserver(() => {
        if (!document.querySelector('.league-table tbody tr')) return;
        const bytes = performance.getEntries().reduce((x, y) => x + (y.encodedBodySize ?? 0), 0);
        done({ ms: performance.now(), bytes });
      }).observe(document, { childList: true, subtree: true });
    });
  });
  const { leagues } = await (await fetch(front.base + '/v1/leagues')).json();
  await page.goto(`${front.base}/league/${leagues[0].league}/2022-23/table`);
  const found = await page.evaluate(() => window.shown);
  await page.context().close();
  return found;
}

const programs = process.argv.slice(2).map(x => path.resolve(x));
const fronts = (programs.length ? programs : [undefined]).map(x => new RealFront('view', x));
const browser = new RealBrowser();
try {
  await browser.start();
  for (const front of fronts) {
    await front.run('', 'season', 'replay', path.join(root, 'data/2022-23/en.1.json'));
    await front.start('--public-reads');
  }
  const views = fronts.map(() => []);
  for (let round = 0; round < rounds; ++round)
    for (const [i, front] of fronts.entries()) views[i].push(await firstView(browser, front));
  for (const [i, front] of fronts.entries()) {
    const { ms, bytes } = views[i].sort((x, y) => x.ms - y.ms)[rounds >> 1];
    console.log(`${front.program}: ${ms.toFixed()} ms, ${(bytes / 1000).toFixed()} kB (median)`);
  }
} finally {
  await browser.stop();
  for (const front of fronts) await front.stop();
}
