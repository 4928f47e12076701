// How long a slow phone waits for its first view of a league: a round trip of 150 ms, 1.6 Mbit/s, a
// quarter of this processor, an empty cache. Needs what ./test fetches.
//
//   node bench/first_view.mjs [PROGRAM]...   several programs are measured in turns
import path from 'node:path';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('..', import.meta.url));
process.env.TOUCHLINE_SOURCE_DIR = root;
process.env.TOUCHLINE_BINARY_DIR ??= path.join(root, 'build');
const { RealBrowser, sizes } = await import('../tests/support/browser/real_browser.mjs');
const { RealFront } = await import('../tests/support/front/real_front.mjs');

const rounds = 7;
const line = { offline: false, latency: 150, downloadThroughput: 200000, uploadThroughput: 93750 };

/**
 * Milliseconds until the table is painted, milliseconds until the page's script has drawn its own,
 * and the bytes that were loaded once the table has its form and results too.
 */
async function firstView(browser, front) {
  const page = await browser.open({ viewport: sizes.phone });
  const tools = await page.context().newCDPSession(page);
  await tools.send('Network.enable');
  await tools.send('Network.emulateNetworkConditions', line);
  await tools.send('Emulation.setCPUThrottlingRate', { rate: 4 });
  await page.addInitScript(() => {
    // A frame is drawn only after the style sheet has arrived. The timer ends after its paint.
    const painted = selector =>
      new Promise((done, fail) => {
        setTimeout(fail, 30000, new Error(`There is no ${selector}.`));
        const look = () =>
          document.querySelector(selector)?.checkVisibility({ visibilityProperty: true })
            ? setTimeout(() => done(performance.now()))
            : requestAnimationFrame(look);
        requestAnimationFrame(look);
      });
    const wanted = ['.league-table tbody tr', '.league-table [data-team]', '.match', '.legend'];
    window.shown = Promise.all(wanted.map(painted));
  });
  const { leagues } = await (await fetch(front.base + '/v1/leagues')).json();
  await page.gotoServed(`${front.base}/league/${leagues[0].league}/2022-23/table`);
  const [ms, liveMs] = await page.evaluate(() => window.shown);
  await page.waitForTimeout(1000);
  const bytes = await page.evaluate(() =>
    performance.getEntries().reduce((x, y) => x + (y.encodedBodySize ?? 0), 0)
  );
  await page.context().close();
  return { ms, liveMs, bytes };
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
    const median = name => views[i].map(x => x[name]).sort((x, y) => x - y)[rounds >> 1];
    console.log(
      `${front.program}: visible after ${median('ms').toFixed()} ms, live after ` +
        `${median('liveMs').toFixed()} ms, ${(median('bytes') / 1000).toFixed(1)} kB (medians)`
    );
  }
} finally {
  await browser.stop();
  for (const front of fronts) await front.stop();
}
