// A test case finds nothing of the one that used its tab before.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { after, before, test } from 'node:test';
import { RealBrowser, sizes } from '../../support/browser/real_browser.mjs';
import { closeServer } from '../../support/front/close_server.mjs';

const browser = new RealBrowser();

async function startServer(t) {
  const paths = [];
  const server = createServer((request, response) => {
    paths.push(request.url);
    response.setHeader('content-type', 'text/html').end('<p>Served</p>');
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.after(() => closeServer(server));
  return { server, paths, base: `http://127.0.0.1:${server.address().port}` };
}

/** Runs in the browser. */
const traces = async () => ({
  stored: [localStorage.length, sessionStorage.length, document.cookie, (await indexedDB.databases()).length],
  script: window.added,
  text: document.body.innerText,
  history: history.length,
  width: innerWidth,
  media: ['print', '(prefers-color-scheme: dark)'].map(x => matchMedia(x).matches),
  location: (await navigator.permissions.query({ name: 'geolocation' })).state
});

before(() => browser.start());
after(() => browser.stop());

test('a released tab is used again, and is like a new one', async t => {
  const { base, paths } = await startServer(t);
  const page = await browser.open();
  await page.goto(base);
  const fresh = await page.evaluate(traces);

  let heard = 0;
  page.on('request', () => ++heard);
  page.expectsRefusals = true;
  await page.addInitScript(() => (window.added = true));
  await page.route('**/*', x => x.fulfill({ body: 'Routed' }));
  await page.goto(`${base}/other`);
  await page.evaluate(async () => {
    localStorage.a = sessionStorage.a = document.cookie = 'a=1';
    await new Promise(done => (indexedDB.open('a').onsuccess = done));
    addEventListener('pagehide', () => navigator.sendBeacon('/late'));
  });
  await page.setViewportSize(sizes.phone);
  await page.emulateMedia({ media: 'print', colorScheme: 'dark' });
  await page.context().grantPermissions(['geolocation']);
  await page.context().setOffline(true);
  for (const [name, value] of Object.entries(await page.evaluate(traces)))
    assert.notDeepEqual(value, fresh[name], name);

  await browser.release(page);
  heard = 0;
  assert.equal(await browser.open(), page);
  await page.goto(base);
  assert.deepEqual(await page.evaluate(traces), fresh);
  assert.deepEqual([heard, page.expectsRefusals, paths.includes('/late')], [0, undefined, false]);

  await page.evaluate(() => console.error('Wrong'));
  assert.equal(browser.watched.complaints.splice(0).length, 1);
});

test('a tab is only used again with the same options', async t => {
  const page = await browser.open({ locale: 'de' });
  await page.goto((await startServer(t)).base);
  await browser.release(page);
  assert.notEqual(await browser.open({ locale: 'fr' }), page);
  assert.equal(await browser.open({ locale: 'de', viewport: sizes.phone }), page);
  assert.deepEqual(page.viewportSize(), sizes.phone);
});

for (const [what, change] of Object.entries({
  'has a changed clock': page => page.clock.setFixedTime(0),
  'has opened a second tab': page => page.context().newPage(),
  'has visited two servers': async (page, _, t) => page.goto((await startServer(t)).base),
  'has lost its server': (_, server) => closeServer(server)
}))
  test(`a tab that ${what} is closed`, async t => {
    const { base, server } = await startServer(t);
    const page = await browser.open();
    await page.goto(base);
    await change(page, server, t);
    await browser.release(page);
    assert.ok(page.isClosed());
  });
