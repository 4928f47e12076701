// Keys never appear on screen: not in a page's text, labels or title, and not while it is loading.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { startServer } from '../../support/league/town_league.mjs';
import { RealBrowser, sizes } from '../../support/browser/real_browser.mjs';
import {
  addBusiness,
  ash,
  bay,
  createKeyedLeague,
  cup,
  elm,
  fir,
  guest,
  league,
  openAs,
  pagePath,
  premier,
  second
} from '../../support/league/keyed_league.mjs';
import { restingPath } from '../../support/browser/reusable_tab.mjs';

const browser = new RealBrowser();
let front;
let server;
let business;

before(
  async () => {
    ({ front, server } = await startServer('keys'));
    await createKeyedLeague(server);
    business = await addBusiness(server);
    await server.must('op', 'PATCH', `/v1/leagues/${league}/site`, { shown_elsewhere: true });
    await browser.start();
  },
  { timeout: 120000 }
);

after(async () => {
  await browser.stop();
  await front.stop();
});

/** Runs in the page, and notes every key that it draws, however briefly. */
function watchForKeys() {
  const found = (window.keysSeen = new Set());
  // Addresses and user names contain keys, and people have to read or type them.
  const allowed = /\S*\/(league|team|embed|v1)\/\S*|zqleague\/(pat|rex)/gu;
  const note = (text, element) => {
    if (/zq/iu.test(text?.replace(allowed, '') ?? '') && !element?.closest('script, style'))
      found.add(`<${element?.localName} class="${element?.getAttribute('class') ?? ''}"> ${text}`);
  };
  const look = () => {
    const walker = document.createTreeWalker(document, NodeFilter.SHOW_TEXT | NodeFilter.SHOW_ELEMENT);
    for (let node = walker.nextNode(); node; node = walker.nextNode())
      if (node instanceof Element)
        for (const name of ['aria-label', 'title', 'alt', 'placeholder']) note(node.getAttribute(name), node);
      else note(node.textContent, node.parentElement);
  };
  const everything = { subtree: true, childList: true, characterData: true, attributes: true };
  new MutationObserver(look).observe(document, everything);
}

/**
 * Answers a page's requests for data one at a time, so that it is drawn with each part missing.
 * Returns a function that resolves once nothing is waiting.
 */
async function answerSingly(page, order) {
  const waiting = [];
  const isData = url => url.pathname.startsWith('/v1/') && url.pathname !== '/v1/events';
  await page.route(isData, route => waiting.push(route));
  const isLoading = () =>
    page.evaluate(async () => {
      await new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)));
      return !document.querySelector('h1, .embedded-title') || Boolean(document.querySelector('#app.served, .loading'));
    });
  return async () => {
    const deadline = Date.now() + 60000;
    // Pages ask again every few seconds, and those requests change nothing.
    const answered = new Set();
    while ((await isLoading()) || waiting.some(x => !answered.has(x.request().url()))) {
      assert.ok(Date.now() < deadline, `${page.url()} does not finish loading`);
      const route = order === 'oldest' ? waiting.shift() : waiting.pop();
      if (!route) continue;
      answered.add(route.request().url());
      await route.fulfill({ response: await route.fetch() }).catch(() => {});
    }
    waiting.length = 0;
  };
}

/** The keys that these pages show, each loaded from scratch. */
async function keysOn(targets, account, order) {
  const page = await openAs(browser, server, account, { viewport: sizes.phone, serviceWorkers: 'block' });
  await page.addInitScript(watchForKeys);
  const finishLoading = await answerSingly(page, order);
  const found = [];
  for (const target of targets) {
    await page.mainFrame().goto(front.base + restingPath);
    await page.mainFrame().goto(front.base + target, { waitUntil: 'commit' });
    await finishLoading();
    const text = await page.locator('body').innerText();
    // A page that shows an error in place of its content would pass for the wrong reason.
    assert.equal(await page.locator('.notice.sign, .notice.bad').count(), 0, `${target}: ${text}`);
    if (text.includes(business.transfer)) found.push(`${target}: the transfer’s id`);
    found.push(...(await page.evaluate(() => [...window.keysSeen])).map(x => `${target}: ${x}`));
  }
  await browser.release(page);
  return found;
}

const shared = ['table', 'fixtures', 'scorers', 'seasons', 'forecast', 'match/1', `team/${ash}`];
const publicPages = [
  ...['/', '/search?q=ash', `/team/${league}/${elm}`, `/team/${league}/zqnobody`],
  ...['league', 'notices', 'privacy', 'legal'].map(x => `/${x}/${league}`),
  ...[premier, cup].flatMap(key => shared.map(x => pagePath(key, x))),
  ...['positions', 'match/3', `fixtures?team=${ash}`, `player/${ash}/Ada%20Ash`].map(x => pagePath(premier, x)),
  ...[`${ash}/squad`, `${ash}/transfers`, 'zqnobody'].map(x => pagePath(premier, `team/${x}`)),
  pagePath(cup, `team/${guest.team}`),
  ...[`${premier}/table`, `${premier}/fixtures?team=${bay}`, `${cup}/bracket`, `${cup}/fixtures`].map(x => `/embed/${x}`)
];

test('the watcher finds a key that is drawn only while a page loads', async () => {
  const page = await browser.open();
  await page.addInitScript(watchForKeys);
  await page.goto(front.base + pagePath(premier, 'table'));
  const seen = await page.evaluate(async () => {
    const flash = document.body.appendChild(new Text('zqteam0'));
    await Promise.resolve();
    flash.remove();
    return [...window.keysSeen];
  });
  assert.match(seen.join(), /zqteam0/u);
  await browser.release(page);
});

test('public pages show no key', async () => {
  // The list of leagues, with their names, is requested first and so comes last.
  assert.deepEqual(await keysOn(publicPages, '', 'newest'), []);
});

test('pages that combine several answers show no key when those come in the other order', async () => {
  const pages = ['scorers', 'forecast', 'match/1', `team/${ash}`, `team/${ash}/transfers`];
  assert.deepEqual(await keysOn(pages.map(x => pagePath(premier, x)), '', 'oldest'), []);
});

test('the pages of a club and of a referee show no key', async () => {
  const ofClub = [
    ...['/#/due', '/#/account', pagePath(second, `club/${fir}`), pagePath(cup, `club/${ash}`)],
    ...['', '?show=transfers', '?show=suspensions'].map(x => pagePath(premier, `club/${ash}${x}`)),
    pagePath(premier, `team/${ash}/ledger`)
  ];
  const found = [
    ...(await keysOn(ofClub, business.official, 'newest')),
    ...(await keysOn(['/#/due', pagePath(premier, 'referee')], business.referee, 'newest'))
  ];
  assert.deepEqual(found, []);
});
