// An open page follows the server through an upgrade and a rollback, and loses nothing on the way.
import assert from 'node:assert/strict';
import path from 'node:path';
import { test } from 'node:test';
import { eventually } from '../../support/cluster/real_cluster.mjs';
import {
  ask,
  cacheNames,
  front,
  makeLeague,
  newPhone,
  signal,
  signIn,
  useOfflineSite,
  waitUntilCached
} from './offline_site.mjs';
import { buildPage, serveBuild } from './page_builds.mjs';

/** The `intercept` of each version. `own` is the one in the program. */
const versions = { own: async () => undefined };

/** Changes the code, and a style sheet whose name has no hash. Both then say `name`. */
const marked = name => ({
  'app.js': x => `${x}\ndocument.documentElement.dataset.build = '${name}';`,
  'pages.css': x => `${x}\n:root { --build: ${name}; }`
});

useOfflineSite(async () => {
  const build = async (name, edits, options) => {
    const folder = buildPage(path.join(front.folder, name), { ...marked(name), ...edits }, options);
    versions[name] = await serveBuild(folder, front);
  };
  await build('next');
  await build('unpacked', {}, { isPacked: false });
  const withoutOfflineCode = { 'app.js': x => marked('released')['app.js'](x.replace('prepareForOffline();', '')) };
  await build('released', withoutOfflineCode, { isPacked: false, hasWorker: false });
});

/** Restarting a server breaks its connections. */
function deploy(name) {
  signal.intercept = versions[name];
  signal.set('good');
}

const buildOf = page =>
  page
    .evaluate(() => {
      const root = document.documentElement;
      return `${root.dataset.build ?? 'own'} ${getComputedStyle(root).getPropertyValue('--build').trim() || 'own'}`;
    })
    .catch(() => 'loading');

const waitForBuild = (page, name) =>
  eventually(async () => (await buildOf(page)) === `${name} ${name}`, `the code and styles of "${name}"`);

const pageCaches = async page => (await cacheNames(page)).filter(x => x.includes('-page-'));

async function waitForOnlyCache(page) {
  const version = await page.getAttribute('meta[name=version]', 'content');
  const isOnly = async () => String(await pageCaches(page)) === 'touchline-page-' + version;
  await eventually(isOnly, 'the old cache is deleted');
}

/** Resolves once the page has learnt of the new version, and has downloaded its worker. */
const waitForWaitingWorker = page =>
  eventually(
    () => page.evaluate(async () => Boolean((await navigator.serviceWorker.getRegistration()).waiting)),
    'the new worker'
  );

async function openFixtures(league, phone) {
  const page = await phone.open(league.address + 'fixtures');
  await page.waitForSelector('main >> text=Ash');
  return page;
}

test('an open page follows upgrades and a rollback, and each version then opens offline', async () => {
  const league = await makeLeague();
  const page = await openFixtures(league, await newPhone());
  await waitUntilCached(page, [league.season + 'fixtures']);
  for (const name of ['next', 'unpacked', 'own']) {
    deploy(name);
    await waitForBuild(page, name);
    await waitForOnlyCache(page);
    signal.set('none');
    await page.reload();
    await page.waitForSelector('main >> text=Ash');
    await waitForBuild(page, name);
    signal.set('good');
    await page.reload();
    await page.waitForSelector('.live.live');
  }
});

test('a page that never stops reading is updated all the same', async () => {
  const league = await makeLeague();
  const page = await openFixtures(league, await newPhone());
  await waitUntilCached(page, [league.season + 'fixtures']);
  await page.evaluate(() => {
    const read = async () => (await fetch('/v1/busy', { cache: 'no-store' })).text();
    const keepReading = () => read().then(keepReading, keepReading);
    keepReading();
  });
  signal.intercept = request => (request.url === '/v1/busy' ? { status: 200, body: '{}' } : versions.next(request));
  signal.set('good');
  await waitForBuild(page, 'next');
});

test('an app that was closed during the upgrade opens the new version, with no old file', async () => {
  const league = await makeLeague();
  const phone = await newPhone();
  const old = await openFixtures(league, phone);
  await waitUntilCached(old, []);
  await old.close();
  deploy('next');
  const page = await openFixtures(league, phone);
  assert.equal(await buildOf(page), 'next next');
  await waitForOnlyCache(page);
});

test('typed input holds the update back, and a waiting entry survives it', async () => {
  const league = await makeLeague();
  const page = await (await newPhone()).open(league.address + 'do/team.create');
  await signIn(page, 'erika');
  await waitUntilCached(page, [], { isSignedIn: true });
  await page.clock.install();
  await page.fill('main input[name=name]', 'Oak');
  deploy('next');
  await waitForWaitingWorker(page);
  await page.clock.fastForward('20:00');
  await page.clock.runFor(5000);
  assert.equal(await page.inputValue('main input[name=name]'), 'Oak');
  assert.equal(await buildOf(page), 'own own');

  signal.intercept = request => (request.method === 'POST' ? { status: 503 } : versions.next(request));
  await page.click('main button[type=submit]');
  await page.waitForSelector('text=1 change is waiting to be sent');
  await page.click('nav.bottom a >> nth=1');
  await waitForBuild(page, 'next');
  await page.waitForSelector('text=1 change is waiting to be sent');
  await waitForOnlyCache(page);
  await waitUntilCached(page, [], { isSignedIn: true });
  deploy('next');
  await page.waitForSelector('.waiting', { state: 'detached' });
  assert.deepEqual(signal.effects(), ['tokens', 'teams']);
  assert.ok((await ask('GET', `/v1/leagues/${league.key}/teams`)).teams.some(x => x.name === 'Oak'));
});

test('a rollback to a release without a worker removes the worker and its caches', async () => {
  const league = await makeLeague();
  const page = await openFixtures(league, await newPhone());
  await waitUntilCached(page, [league.season + 'fixtures']);

  // A proxy's 404 is no rollback.
  signal.maintenanceStatus = 404;
  signal.set('maintenance');
  await page.reload();
  await eventually(() => signal.missed.some(x => x.url === '/page/version.txt'), 'the check');
  signal.set('none');
  await page.reload();
  await page.waitForSelector('main >> text=Ash');

  deploy('released');
  await waitForBuild(page, 'released');
  const isClean = () =>
    page.evaluate(async () => !(await navigator.serviceWorker.getRegistration()) && !(await caches.keys()).length);
  await eventually(isClean, 'the worker is removed');
});

test('files of another version are not cached, and the page does not reload in a loop', async () => {
  const league = await makeLeague();
  const page = await openFixtures(league, await newPhone());
  await waitUntilCached(page, [league.season + 'fixtures']);
  const [cache] = await pageCaches(page);
  let loads = 0;
  page.on('load', () => ++loads);
  // As behind a load balancer, one of whose servers has been upgraded.
  const isUpgraded = url => /version\.txt|service_worker|packed/u.test(url);
  signal.intercept = async request => {
    const reply = isUpgraded(request.url) && (await versions.next(request));
    return reply?.status === 200 ? reply : undefined;
  };
  const checks = () => signal.log.filter(x => x.url === '/page/version.txt').length;
  signal.set('good');
  await eventually(() => loads === 1, 'the first attempt');
  const wanted = checks() + 3;
  await eventually(async () => {
    await page.evaluate(() => dispatchEvent(new Event('touchline-connected')));
    return checks() >= wanted;
  }, 'further checks');
  assert.equal(loads, 1);
  assert.equal((await pageCaches(page))[0], cache);
  signal.set('none');
  await page.reload();
  await waitForBuild(page, 'own');
});

test('the page updates itself without service workers too', async () => {
  const league = await makeLeague();
  const page = await openFixtures(league, await newPhone({ hasWorkers: false }));
  await eventually(() => signal.log.some(x => x.url === '/page/version.txt'), 'the first check');
  deploy('next');
  await waitForBuild(page, 'next');
  assert.deepEqual(await cacheNames(page), []);
});
