// The page can be installed, and opens without a signal with what it last saw.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { checkPage, stopClock } from '../../support/browser/real_browser.mjs';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import {
  ask,
  cacheNames,
  cachesOf,
  front,
  listedFiles,
  makeAccount,
  makeLeague,
  newPhone,
  signal,
  signIn,
  useOfflineSite,
  waitUntilCached
} from './offline_site.mjs';

useOfflineSite();

const offlineBanner = 'text=Offline copy, as of';
const ownCaches = async page => (await cacheNames(page)).filter(x => /reads-\d/u.test(x));

/** A visitor who has seen a league's table, and closed the page. */
async function visitor(league) {
  const phone = await newPhone();
  const page = await phone.open(league.address + 'table');
  await waitUntilCached(page, ['/v1/leagues?pyramid=' + league.key, league.season + 'table']);
  await page.close();
  return phone;
}

test("the manifest has a public league's name and colour, and icons of the stated sizes", async () => {
  const league = await makeLeague();
  await ask('PATCH', `/v1/pyramids/${league.key}`, { settings: { name: 'The "Vale" League' } });
  await ask('PATCH', `/v1/leagues/${league.key}/site`, { colour: '#112288' });
  const page = await (await newPhone()).open(league.address + 'table');
  await page.waitForSelector(`link[href="/manifest/${league.key}"]`, { state: 'attached' });
  const { errors, data } = await (await page.context().newCDPSession(page)).send('Page.getAppManifest');
  assert.deepEqual(errors, []);
  const manifest = JSON.parse(data);
  assert.deepEqual([manifest.name, manifest.theme_color], ['The "Vale" League', '#112288']);
  assert.ok(manifest.icons.some(x => x.purpose === 'maskable'));
  const apple = { src: await page.getAttribute('link[rel=apple-touch-icon]', 'href'), sizes: '180x180' };
  for (const { src, sizes } of [...manifest.icons, apple]) {
    const reply = await fetch(front.base + src);
    assert.equal(reply.headers.get('Content-Type'), 'image/png');
    const png = Buffer.from(await reply.arrayBuffer());
    assert.equal(`${png.readUInt32BE(16)}x${png.readUInt32BE(20)}`, sizes);
  }

  await makeLeague();
  const installed = await (await newPhone()).open(manifest.start_url);
  await installed.waitForURL(`**/league/${league.key}**`);

  await ask('PATCH', `/v1/leagues/${league.key}/rules`, { disclosure: { audience: 'OWN_ACCOUNTS' } });
  const manifestOf = async key => (await fetch(`${front.base}/manifest/${key}`)).text();
  assert.equal(await manifestOf(league.key), await manifestOf('nothing'));
});

test('the account page explains installing, with the steps of an iPhone on one', async () => {
  const userAgent = 'Mozilla/5.0 (iPhone; CPU iPhone OS 17_0 like Mac OS X)';
  const page = await (await newPhone({ userAgent, hasTouch: true })).open('/#/account');
  await page.waitForSelector('text=tap Share');
  await checkPage(page, 'offline-install-phone', { whole: true });
});

test('the only Trusted Types policy is for the worker', async () => {
  const page = await (await newPhone()).open('/#/account');
  await waitUntilCached(page, []);
  const isRefused = name =>
    page.evaluate(async x => {
      try {
        return !window.trustedTypes.createPolicy(x, {});
      } catch {
        return true;
      }
    }, name);
  for (const name of ['service-worker', 'default', 'other']) assert.ok(await isRefused(name), name);
});

test('a visitor opens the table without a signal, and is told how old it is', async () => {
  const league = await makeLeague();
  const phone = await visitor(league);
  const signedInFiles = (await listedFiles()).filter(x => !x[2]).map(x => x[0]);
  assert.ok(signedInFiles.includes('/page/signed_in/matches.css'));
  assert.deepEqual(signal.log.filter(x => signedInFiles.includes(x.url)), []);

  await ask('POST', league.season + 'results', { number: 1, score: { home: 7, away: 0 } });
  signal.set('none');
  const seen = new Date();
  await phone.context.clock.install({ time: seen.getTime() + 3 * 86400000 });
  const page = await phone.open(league.address + 'table');
  await page.waitForSelector('.league-table >> text=Ash');
  assert.match(await page.innerText('.banner'), new RegExp(`as of \\w+,? ${seen.getUTCDate()} `, 'u'));
  assert.doesNotMatch(await page.innerText('.league-table'), /\+7/u);
  await checkPage(page, 'offline-table-phone');

  // Stop the clock, or an automatic retry could remove the button before it is clicked.
  await stopClock(page);
  signal.set('good');
  signal.log = [];
  await eventually(async () => {
    await page.click('text=Try now');
    return signal.log.some(x => x.url === league.season + 'table');
  }, 'the button requests the table');
  await page.clock.resume();
  await page.waitForSelector('.league-table >> text=+7');
  await page.waitForSelector(offlineBanner, { state: 'detached' });
});

test('the saved table also opens when the signal hangs, or a proxy reports the server down', async () => {
  const league = await makeLeague();
  const phone = await visitor(league);
  signal.maintenanceStatus = 502;
  for (const state of ['hanging', 'maintenance']) {
    signal.set(state);
    const page = await phone.open(league.address + 'table');
    await page.waitForSelector('.league-table >> text=Ash');
    await page.waitForSelector(offlineBanner);
    await page.close();
  }
});

test("a proxy's errors neither delete the saved copies nor make the page ask without pause", async () => {
  const league = await makeLeague();
  const phone = await visitor(league);
  const page = await phone.open(league.address + 'table');
  await page.waitForSelector('.live.live');
  signal.maintenanceStatus = 404;
  signal.set('maintenance');
  await page.waitForSelector(offlineBanner);
  await page.close();
  signal.maintenanceStatus = 502;
  // The forecast was never saved, unlike the rest of its page.
  const reopened = await phone.open(league.address + 'forecast');
  await reopened.waitForSelector('text=Could not load');
  await reopened.waitForSelector(offlineBanner);
  signal.missed = [];
  await reopened.waitForSelector('.retry >> text=/ [1-9]\\d s/');
  await reopened.click('nav.bottom >> text=Table');
  await reopened.waitForSelector('.league-table >> text=Ash');
  assert.ok(signal.missed.filter(x => x.url.startsWith('/v1/leagues?pyramid=')).length < 5);
});

test('a table that has become private, or is over 30 days old, is not shown offline', async () => {
  const league = await makeLeague();
  const [late, refused] = [await visitor(league), await visitor(league)];
  await ask('PATCH', `/v1/leagues/${league.key}/rules`, { disclosure: { audience: 'OWN_ACCOUNTS' } });
  const online = await refused.open(league.address + 'table');
  const isGone = async () => !Object.values(await cachesOf(online)).flat().includes(league.season + 'table');
  await eventually(isGone, 'the saved table is deleted');
  await late.context.clock.install({ time: Date.now() + 31 * 86400000 });
  signal.set('none');
  for (const phone of [late, refused]) {
    const page = await phone.open(league.address + 'table');
    await page.waitForSelector('text=The server cannot be reached');
    assert.doesNotMatch(await page.innerText('body'), /Ash/u);
  }
});

test("an account's data is unreadable without its token, and is deleted on signing out", async () => {
  const league = await makeLeague();
  await ask('PATCH', `/v1/leagues/${league.key}/rules`, { disclosure: { audience: 'OWN_ACCOUNTS' } });
  const account = await makeAccount(league, 'Olga', 'TEAM_OWNER', { teams: ['ash'] });
  const phone = await newPhone();
  let requestsToPersist = 0;
  await phone.context.exposeFunction('notePersist', () => ++requestsToPersist);
  await phone.context.addInitScript(() => navigator.storage && (navigator.storage.persist = () => window.notePersist()));
  const openSignedIn = async stays => {
    const page = await phone.open(league.address + 'table');
    await signIn(page, account, { stays });
    await waitUntilCached(page, [league.season + 'table'], { isSignedIn: true });
    return page;
  };
  const assertNothingShown = async () => {
    const page = await phone.open(league.address + 'table');
    await page.waitForSelector('text=The server cannot be reached');
    assert.doesNotMatch(await page.innerText('body'), /Ash|Olga/u);
    return page;
  };

  const temporary = await openSignedIn(false);
  signal.set('none');
  await temporary.goto(signal.base + league.address + 'table');
  await temporary.waitForSelector('.league-table >> text=Ash');
  await temporary.close();
  const stranger = await assertNothingShown();
  const [left] = await ownCaches(stranger);
  const saved = await stranger.evaluate(
    async ([cacheName, path]) => (await caches.match(path, { cacheName })).text(),
    [left, league.season + 'table']
  );
  assert.doesNotMatch(saved, /Ash/u);
  await stranger.evaluate(name => caches.delete(name), left);

  signal.set('good');
  assert.equal(requestsToPersist, 0);
  const page = await openSignedIn(true);
  assert.ok(requestsToPersist > 0, 'a lasting sign-in asks for persistent storage');
  const otherTab = await phone.open(league.address + 'table');
  await otherTab.waitForSelector('.league-table >> text=Ash');
  signal.set('none');
  await page.click('header a[href="#/account"]');
  await page.click('text=Sign out');
  await otherTab.waitForSelector('.league-table', { state: 'detached' });
  await eventually(async () => !(await ownCaches(page)).length, 'the cache is deleted');
  await assertNothingShown();
});

test('exports, events and embedded tables pass the worker by, and the saved reads are limited', async () => {
  const league = await makeLeague();
  const page = await (await visitor(league)).open(league.address + 'table');
  const fromWorker = [];
  page.on('response', x => x.fromServiceWorker() && fromWorker.push(new URL(x.url()).pathname));
  await page.evaluate(async () => {
    const cache = await caches.open('touchline-reads-public');
    const headers = { 'Saved-At': Date.now() };
    for (let i = 0; i < 300; ++i) await cache.put('/v1/old/' + i, new Response('{}', { headers }));
  });
  await page.reload();
  await page.evaluate(path => fetch(path), league.season + 'results.csv');
  const saved = await eventually(async () => {
    const paths = (await cachesOf(page))['touchline-reads-public'];
    return paths.length <= 256 && paths;
  }, 'the oldest reads are deleted');
  assert.ok(saved.includes(league.season + 'table') && !saved.includes('/v1/old/0'));
  assert.deepEqual(saved.filter(x => /csv|events/u.test(x)), []);
  await page.goto(`${signal.base}/embed/${league.key}/table`);
  assert.deepEqual(fromWorker.filter(x => !x.startsWith('/page/')), [league.address + 'table']);
});

test("a visitor's files import none that only signed-in people download", async () => {
  const files = new Map((await listedFiles()).map(([path, , isPublic]) => [path, isPublic]));
  for (const [path, isPublic] of files) {
    const reply = await fetch(front.base + path);
    assert.ok(reply.ok, path);
    if (!isPublic || !path.startsWith('/page/packed/')) continue;
    for (const [, name] of (await reply.text()).matchAll(/(?:from|import)"\.\/([^"]+)"/gu))
      assert.ok(files.get('/page/packed/' + name), `${path} imports ${name}`);
  }
});
