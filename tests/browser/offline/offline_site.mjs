// A real server behind a weak signal, with leagues and phones for the tests of working offline.
import assert from 'node:assert/strict';
import { after, afterEach, before } from 'node:test';
import { RealBrowser, sizes } from '../../support/browser/real_browser.mjs';
import { eventually, longTokenMs } from '../../support/cluster/real_cluster.mjs';
import { RealFront } from '../../support/front/real_front.mjs';
import { WeakSignal } from './weak_signal.mjs';

export const front = new RealFront('offline');
export const signal = new WeakSignal(front);
export const browser = new RealBrowser();
export const password = 'a whole sentence';

const contexts = [];
let token = '';
let leagues = 0;

export const startServer = () => front.start('--public-reads');

/** Asks the server directly, as its operator. */
export async function ask(method, target, body) {
  const reply = await eventually(async () => {
    const attempt = await fetch(front.base + target, {
      method,
      headers: { 'Content-Type': 'application/json', ...(token && { Authorization: `Bearer ${token}` }) },
      body: body && JSON.stringify(body)
    });
    return attempt.status !== 429 && attempt;
  }, 'the rate limit');
  const answer = await reply.json();
  assert.ok(reply.ok, `${method} ${target}: ${JSON.stringify(answer)}`);
  return answer;
}

const dayFromNow = days => new Date(Date.now() + days * 86400000).toISOString().slice(0, 10);

/** A league in which Ash play Bay today, and Elm in a week. Ash and Bay have two players each. */
export async function makeLeague() {
  const key = `vale-${++leagues}`;
  const season = `/v1/leagues/${key}/seasons/now/`;
  const match = (number, home, away, days) => ({ number, home, away, date: dayFromNow(days), time: '00:00' });
  await ask('POST', season + 'fixtures', {
    league_name: 'Vale League',
    teams: ['Ash', 'Bay', 'Elm', 'Fir'].map(name => ({ team: name.toLowerCase(), name })),
    fixtures: [match(1, 'ash', 'bay', 0), match(2, 'elm', 'fir', 0), match(3, 'elm', 'ash', 7), match(4, 'fir', 'bay', 7)]
  });
  await eventually(async () => (await fetch(`${front.base}/v1/leagues/${key}/teams/bay`)).ok, 'its teams');
  for (const [team, names] of Object.entries({ ash: ['Ada Lane', 'Amy Hill'], bay: ['Bea Ford', 'Bo Marsh'] }))
    for (const [i, name] of names.entries())
      await ask('POST', `/v1/leagues/${key}/teams/${team}/players`, {
        player: { name, position: 'MF', shirt_number: i + 2 }
      });
  await ask('PATCH', season + 'desk', { rules: { cards: true, referees: true, line_ups: true } });
  return { key, season, address: `/league/${key}/now/` };
}

/** Creates an account with the usual password, and returns its name. */
export async function makeAccount(league, name, role, more = {}) {
  const account = `${league.key}/${name.toLowerCase()}`;
  const created = await ask('POST', '/v1/accounts', { account, name, role, ...more });
  const activation = `/v1/accounts/${encodeURIComponent(account)}/activation`;
  await ask('POST', activation, { invitation: created.invitation_code, password });
  return account;
}

/** A browser's storage, in which pages can be opened and closed. */
export async function newPhone(options = {}) {
  const first = await browser.open({ viewport: sizes.phone, timezoneId: 'UTC', hasWorkers: true, ...options });
  const context = first.context();
  contexts.push(context);
  await first.close();
  return {
    context,
    async open(address = '/') {
      const page = await context.newPage();
      page.setDefaultTimeout(Number(process.env.TOUCHLINE_PAGE_TIMEOUT_MS ?? 60000));
      page.on('pageerror', x => browser.watched.complaints.push(`${x.message}\n${x.stack}`));
      await page.goto(signal.base + address);
      return page;
    }
  };
}

export async function signIn(page, account, { stays = true } = {}) {
  await page.click('header a[href="#/account"]');
  await page.fill('input[name=account]', account);
  await page.fill('input[name=password]', password);
  await page.setChecked('input[name=stays]', stays);
  await page.press('input[name=password]', 'Enter');
  await page.waitForSelector('input[name=stays]', { state: 'detached' });
}

export const cacheNames = page => page.evaluate(() => caches.keys());

/**
 * The paths in each of the browser's caches, by the cache's name. Use `cacheNames` to wait for the deletion
 * of a cache: this opens each one, which creates it again if it has just been deleted.
 */
export const cachesOf = page =>
  page.evaluate(async () => {
    const pathsIn = async name => (await (await caches.open(name)).keys()).map(x => x.url.slice(location.origin.length));
    return Object.fromEntries(await Promise.all((await caches.keys()).map(async x => [x, await pathsIn(x)])));
  });

/** The files that the server's worker lists, as [path, hash, isPublic]. */
export const listedFiles = async () =>
  JSON.parse(/JSON\.parse\('(.*)'\)/u.exec(await (await fetch(signal.base + '/service_worker.js')).text())[1]);

/** Waits until a worker is in charge, and the code and these reads are cached. */
export async function waitUntilCached(page, reads, { isSignedIn = false } = {}) {
  const files = (await listedFiles()).filter(x => x[2] || isSignedIn).map(x => x[0]);
  let missing;
  const isCached = async () => {
    const all = Object.entries(await cachesOf(page))
      .filter(([name]) => !isSignedIn || !name.endsWith('-public'))
      .flatMap(([, paths]) => paths);
    missing = [...files, ...reads].filter(x => !all.includes(x));
    return !missing.length && page.evaluate(() => navigator.serviceWorker.controller !== null);
  };
  await eventually(isCached, 'the caches').catch(() => assert.fail(`not cached: ${missing}`));
}

export const waitingCount = (page, count) =>
  page.waitForSelector(`text=${count} ${count === 1 ? 'change is' : 'changes are'} waiting to be sent`);

/** Until the phone has nothing left to send, and nothing was refused. */
export const waitUntilSent = page =>
  eventually(() => page.evaluate(() => localStorage.getItem('touchline.outbox') === '[]'), 'an empty outbox');

/** Starts everything before a file's tests, and gives each test a good signal and new phones. */
export function useOfflineSite(prepare = async () => {}) {
  before(async () => {
    await startServer();
    await Promise.all([signal.start(), browser.start()]);
    const code = /first\/(\S+)/u.exec(await front.firstLink())[1];
    await ask('POST', '/v1/first-account', { code, account: 'erika', name: 'Erika', password });
    ({ token } = await ask('POST', '/v1/accounts/erika/tokens', { password, lifetime_ms: longTokenMs }));
    await prepare();
  });
  afterEach(async () => {
    await Promise.all(contexts.splice(0).map(x => x.close()));
    signal.set('good');
    Object.assign(signal, { log: [], missed: [], intercept: async () => undefined });
    assert.deepEqual(browser.watched.complaints.splice(0), []);
  });
  after(async () => {
    await browser.stop();
    signal.stop();
    await front.stop();
  });
}
